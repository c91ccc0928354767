import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { initI18n } from '#i18n';
import { DAY_MS } from '#kernel';
import type { AppServices } from '../../../src/app/platform/services.ts';
import { type RunRecord, readArchivedRuns, readCurrentRun } from '../../../src/app/platform/store/runs.ts';
import { listVersionsWith, readFixture } from '../../released/fixtures.ts';
import {
  EXAM_ID,
  exportText,
  finishExam,
  importText,
  LEVEL_ID,
  playRun,
  readStore,
  startExam,
} from '../../support/progress-transfer.ts';
import { openBrowser, stubBrowser } from '../../support/stub-browser.ts';

const RUN = `run:${LEVEL_ID}`;
const EXAM = `exam:${EXAM_ID}`;
const [half, finished] = [await playRun(1000, 2), await playRun(2000)];

async function browserWith(records: Readonly<Record<string, unknown>>): Promise<AppServices> {
  const services = await openBrowser();
  for (const [key, value] of Object.entries(records)) await services.storage.write(key, value);
  return services;
}

const exportWith = async (records: Readonly<Record<string, unknown>>) =>
  exportText(await browserWith(records));

/** Returns the checksums of the level's current run and of its archived runs. */
async function listRuns({ storage }: AppServices) {
  const archived = (await readArchivedRuns(storage)).map(({ run }) => run);
  return toSeals(await readCurrentRun(storage, LEVEL_ID), ...archived);
}
const toSeals = (...runs: readonly (RunRecord | null)[]) =>
  runs.map((run) => (run?.save as { seal: string } | undefined)?.seal);

beforeAll(() => initI18n('en'));
beforeEach(stubBrowser);
afterAll(() => vi.unstubAllGlobals());

describe('a run in a progress file', async () => {
  const [other, otherFinished] = [await playRun(3000, 2, 8), await playRun(3000, undefined, 8)];
  const nextYear = { ...otherFinished, updatedAt: Date.now() + 365 * DAY_MS };
  it.each([
    ['an earlier stage of the finished run', finished, half, 'mine'],
    ['an earlier stage from a computer whose clock is ahead', finished, { ...half, updatedAt: 5000 }, 'mine'],
    ['a run from next year', finished, nextYear, 'mine'],
    ['a different run than the one in progress', half, other, 'mine'],
    ['the continuation of the run in progress', half, finished, 'theirs'],
    ['a later run than the finished one', finished, other, 'theirs'],
  ])('loses neither run if it is %s', async (_name, mine, theirs, current) => {
    const [text, target] = [await exportWith({ [RUN]: theirs }), await browserWith({ [RUN]: mine })];
    for (const _ of [1, 2]) await importText(target, text);
    expect(await listRuns(target)).toEqual(
      current === 'mine' ? toSeals(mine, theirs) : toSeals(theirs, mine),
    );
  });
});

it('keeps both runs if only their scripts differ', async () => {
  const [older, newer] = ['Get-Cluster', 'Get-ClusterNode'].map((text, index) => ({
    ...half,
    updatedAt: index,
    save: {
      ...(half.save as object),
      workspace: { files: [{ folder: 'C', name: 'a.ps1', lines: [text], writtenAt: 0 }], drafts: [] },
    },
  }));
  const [text, target] = [await exportWith({ [RUN]: older }), await browserWith({ [RUN]: newer })];
  await importText(target, text);
  expect(Object.values(await readStore(target))).toEqual(
    expect.arrayContaining(JSON.parse(JSON.stringify([older, newer]))),
  );
  expect(await target.storage.read(RUN)).toEqual(newer);
});

describe('a single run', () => {
  it.each([
    ['a finished run', finished, half],
    ['a run in progress', half, finished],
  ])('takes the place of %s only on request', async (_name, mine, theirs) => {
    const target = await browserWith({ [RUN]: mine });
    await importText(target, JSON.stringify(theirs.save));
    const result = await importText(target, JSON.stringify(theirs.save));
    expect(await listRuns(target)).toEqual(toSeals(mine, theirs));
    await (result.kind === 'archived' ? result.open() : expect.fail(result.kind));
    expect(await listRuns(target)).toEqual(toSeals(theirs, mine));
  });

  it('changes nothing if it is already the current run', async () => {
    const target = await browserWith({ [RUN]: { ...finished, hints: { a: 1 } } });
    const before = await readStore(target);
    const text = JSON.stringify({ ...(finished.save as object), createdWith: '1.1.0' });
    expect(await importText(target, text)).toMatchObject({ kind: 'run' });
    expect(await readStore(target)).toEqual(before);
  });
});

describe('an exam', () => {
  const { evidence, key, record } = finishExam(5000);

  it('keeps its result and evidence in a new browser', async () => {
    const [text, target] = [await exportWith({ [EXAM]: record, [key]: evidence }), await openBrowser()];
    await importText(target, text);
    expect(await readStore(target)).toMatchObject({ [EXAM]: record, [key]: evidence });
  });

  it('is restored from its evidence file, once', async () => {
    const target = await openBrowser();
    for (const _ of [1, 2])
      expect(await importText(target, JSON.stringify(evidence))).toMatchObject({ kind: 'evidence' });
    expect(await readStore(target)).toEqual({ [EXAM]: record, [key]: evidence });
  });

  it('is not restored from edited evidence', async () => {
    const target = await openBrowser();
    const edited = { ...evidence, result: { ...evidence.result, points: 1000, isPassed: true } };
    expect(await importText(target, JSON.stringify(edited))).toMatchObject({ kind: 'refused' });
    expect(await readStore(target)).toEqual({});
  });

  it('stays in progress if it was continued here after it had ended elsewhere', async () => {
    const mine = startExam(5000, 120_000);
    const [text, target] = [await exportWith({ [EXAM]: record }), await browserWith({ [EXAM]: mine })];
    await importText(target, text);
    expect(await target.storage.read(EXAM)).toEqual({ ...mine, past: record.past });
  });

  it('waits in the file while a different attempt is in progress', async () => {
    const theirs = startExam(9000);
    const [text, target] = [
      await exportWith({ [EXAM]: theirs }),
      await browserWith({ [EXAM]: startExam(5000) }),
    ];
    expect(await importText(target, text)).toMatchObject({
      text: expect.stringContaining('Finish that attempt'),
    });
    expect(await target.storage.read(EXAM)).toEqual(startExam(5000));
    await target.storage.write(EXAM, record);
    await importText(target, text);
    expect(await target.storage.read(EXAM)).toEqual({ ...theirs, begun: [5000, 9000], past: record.past });
  });

  describe('in a SCORM package', () => {
    const enterPackage = () => {
      document.documentElement.dataset['lms'] = JSON.stringify({ exam: EXAM_ID, levels: [] });
    };

    it('cannot be passed with a file', async () => {
      const [text, target] = [await exportWith({ [EXAM]: record, [key]: evidence }), await openBrowser()];
      enterPackage();
      for (const file of [text, JSON.stringify(evidence)])
        expect(await importText(target, file)).toMatchObject({
          text: expect.stringContaining('cannot be imported'),
        });
      expect(Object.keys(await readStore(target)).filter((one) => /^e/.test(one))).toEqual([]);
    });

    it('does not reveal the attempt in progress', async () => {
      enterPackage();
      const text = await exportWith({ [EXAM]: startExam(5000), [`exam-room:${EXAM_ID}:5000:a`]: half });
      expect(JSON.parse(text).study).toEqual({ [EXAM]: { ...startExam(5000), running: null } });
    });
  });
});

it.each(listVersionsWith('progress.json'))(
  'a file from rules version %s imports whole, once',
  async (version) => {
    const [text, target] = [readFixture(`${version}/progress.json`).toString(), await openBrowser()];
    const { runs, progress, settings } = JSON.parse(text);
    expect(await importText(target, text)).toMatchObject({ text: expect.stringMatching(/imported\.$/) });
    const after = await readStore(target);
    expect(JSON.parse(await exportText(target))).toMatchObject({ runs, progress, settings });
    await importText(target, text);
    expect(await readStore(target)).toEqual(after);
  },
);
