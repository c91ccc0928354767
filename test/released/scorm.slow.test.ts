import { afterEach, describe, expect, it } from 'vitest';
import { lmsStatusStore } from '../../src/app/lms/lms-status.ts';
import { MockBrowser } from '../support/lms/mock-browser.ts';
import { earlierVersions, latestVersion } from './fixtures.ts';
import { isRecordedVersion } from './saved-runs.ts';
import { checkScormData, loadScormFixture, restoreGlobals, resumeScormRun } from './scorm-checks.ts';

/** The rules version of release 8a3d0fce, which shared one browser store among all attempts. */
const SHARED_STORE_RELEASE = '10';

afterEach(restoreGlobals);

describe.each(earlierVersions.filter(isRecordedVersion))('SCORM data from rules version %s', checkScormData);

it('a package keeps the runs of levels that it does not include, and does not report them as lost', async () => {
  const { activity, content, open } = loadScormFixture(latestVersion, 'course');
  const [level = '', ...others] = content.levels;
  const store = await new MockBrowser().open(activity, { levels: [level], exam: null, grading: 2 });
  await store.write('settings', { language: 'de' });
  expect(lmsStatusStore.get().isForeign).toBe(false);
  expect((await store.keys()).filter((key) => key.startsWith('run:'))).toEqual([`run:${level}`]);
  const complete = await open();
  for (const id of others) expect((await resumeScormRun(complete, `run:${id}`)).level.id).toBe(id);
});

it.each(['level-running', 'exam-passed'])('all browser data for %s is preserved', async (name) => {
  const {
    openOnOriginalComputer,
    browser = {},
    stored,
    activity,
    result,
  } = loadScormFixture(SHARED_STORE_RELEASE, name);
  // Simulate an LMS that received only the first commit.
  stored['cmi.suspend_data'] = stored['cmi.suspend_data']?.split('.')[0] ?? '';
  stored['cmi.core.score.raw'] = '0';
  const store = await openOnOriginalComputer();
  const entries = Object.entries(browser).filter(([key]) => !key.endsWith(':lms'));
  expect(entries).not.toEqual([]);
  for (const [key, value] of entries) {
    const mark = key.includes(':run:') && { isGraded: true };
    expect(await store.read(key.split(':').slice(3).join(':'))).toEqual({ ...(value as object), ...mark });
  }
  expect(activity.result).toEqual(result);
});

it.each(['', 'other'])(
  'browser data from an earlier release does not set the score of an attempt with suspend data %j',
  async (data) => {
    const { openOnOriginalComputer, activity } = loadScormFixture(SHARED_STORE_RELEASE, 'exam-passed');
    activity.stored = { 'cmi.suspend_data': data };
    await (await openOnOriginalComputer()).write('settings', {});
    expect(activity.result).toEqual({ score: undefined, status: 'incomplete' });
  },
);
