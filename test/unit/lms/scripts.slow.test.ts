import { afterEach, expect, it, vi } from 'vitest';
import { hashOf } from '#kernel';
import { createSession, type SaveFile, type Session } from '#session';
import { lmsStatusStore } from '../../../src/app/lms/lms-status.ts';
import type { KeyValueStore } from '../../../src/app/platform/store/key-value-store.ts';
import { readCurrentRun } from '../../../src/app/platform/store/runs.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { MockBrowser } from '../../support/lms/mock-browser.ts';
import { MoodleActivity } from '../../support/lms/moodle-activity.ts';
import { savePackageRun } from '../../support/lms/package-run.ts';
import { typeScript } from '../../support/powershell-files.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const level = getBuiltInLevel('70-patch-with-a-drain');
const content = { levels: [level.id], exam: null };
/** Text that cannot be compressed to fit. */
const noise = (lines: number) => Array.from({ length: lines }, (_, index) => hashOf(index)).join('\n');

async function readFileNames(store: KeyValueStore): Promise<readonly string[]> {
  const save = (await readCurrentRun(store, level.id))?.save as SaveFile;
  return save.workspace?.files.map(({ name }) => name).sort() ?? [];
}

function startWithScript(): Session {
  const session = createSession({ level, seed: 7 });
  typeScript(session, 'C:\\drain.ps1', 'Suspend-ClusterNode NODE2 -Drain');
  return session;
}

it.each(['1.2', '2004'] as const)('SCORM %s brings a script to another computer', async (version) => {
  const activity = new MoodleActivity(version);
  const store = await new MockBrowser().open(activity, content);
  const session = startWithScript();
  await savePackageRun(store, session);
  typeScript(session, 'C:\\resume.ps1', 'Resume-ClusterNode NODE2');
  await savePackageRun(store, session, 'resumed');
  expect(lmsStatusStore.get()).toMatchObject({ isLong: false, hasLocalFiles: false });
  expect(await readFileNames(await new MockBrowser().open(activity, content))).toEqual([
    'drain.ps1',
    'resume.ps1',
  ]);
});

it.each([
  ['log.txt', ['drain.ps1']],
  ['long.ps1', []],
])('%s does not displace the run, and stays in its browser', async (name, elsewhere) => {
  const activity = new MoodleActivity('1.2');
  const first = new MockBrowser();
  const session = startWithScript();
  typeScript(session, `C:\\${name}`, noise(1000));
  await savePackageRun(await first.open(activity, content), session);
  expect(lmsStatusStore.get()).toMatchObject({ isLong: false, hasLocalFiles: true });

  const second = new MockBrowser();
  const other = await second.open(activity, content);
  expect(await readFileNames(other)).toEqual(elsewhere);
  await other.write('settings', { language: 'de' });
  await second.dispatch('pagehide');
  expect(await readFileNames(await first.open(activity, content))).toEqual(['drain.ps1', name]);
});
