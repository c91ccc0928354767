import { isRecord } from '#kernel';
import type { KeyValueStore } from '../store/key-value-store.ts';
import {
  type ArchivedRun,
  hasGradedRunInProgress,
  type RunRecord,
  readArchivedRuns,
  readLatestRuns,
} from '../store/runs.ts';
import { parseSettings, type Settings } from '../store/settings.ts';
import { findKeyRule } from '../store/store-keys.ts';
import { type Progress, parseProgress } from './progress.ts';

/** An export of the keys that `storeKeys` assigns to a field. Earlier releases omit the last three fields. */
export interface ProgressFile {
  readonly format: 'cluster-room-progress';
  readonly version: 1;
  readonly settings: Settings;
  readonly progress: Progress;
  readonly runs: readonly RunRecord[];
  /** Each custom level's files, by name. */
  readonly levels: readonly Readonly<Record<string, string>>[];
  /** The other values, by storage key. They are validated on import. */
  readonly study: Readonly<Record<string, unknown>>;
  readonly archivedRuns: readonly Omit<ArchivedRun, 'key'>[];
}

export function createProgressFile(
  settings: Settings,
  progress: Progress,
  runs: readonly RunRecord[],
  levels: ProgressFile['levels'] = [],
  study: ProgressFile['study'] = {},
  archivedRuns: ProgressFile['archivedRuns'] = [],
): ProgressFile {
  const format = 'cluster-room-progress';
  return { format, version: 1, settings, progress, runs, levels, study, archivedRuns };
}

/** Reads a field's values without parsing them, so that the title page does not need the parsers. */
async function readField(storage: KeyValueStore, field: 'levels' | 'study') {
  const keys = (await storage.keys()).filter((key) => findKeyRule(key)?.field === field);
  return Promise.all(keys.map(async (key) => [key, await storage.read(key)] as const));
}

/** Returns the files of every custom level. `importCustomLevels` adds them to another browser. */
export async function exportCustomLevels(storage: KeyValueStore): Promise<ProgressFile['levels']> {
  return (await readField(storage, 'levels')).flatMap(([, level]) =>
    isRecord(level) && isRecord(level['files']) ? [level['files'] as Record<string, string>] : [],
  );
}

/** An exam's seed determines its questions, which could be looked up in another copy of the game. */
function withholdExamInProgress(study: Awaited<ReturnType<typeof readField>>) {
  return study
    .filter(([key]) => !key.startsWith('exam-room:'))
    .map(([key, value]) => {
      const isExam = key.startsWith('exam:') && isRecord(value);
      return [key, isExam ? { ...value, running: null } : value] as const;
    });
}

/** Collects everything in a store that belongs to the learner. */
export async function readProgressFile(storage: KeyValueStore, isLmsPackage = false): Promise<ProgressFile> {
  const runs: RunRecord[] = [];
  // A save contains the causes and the solution, so a graded run is exported only after it has ended.
  for (const run of await readLatestRuns(storage))
    if (!(await hasGradedRunInProgress(storage, run.levelId))) runs.push(run);
  const study = await readField(storage, 'study');
  return createProgressFile(
    parseSettings(await storage.read('settings')),
    parseProgress(await storage.read('progress')),
    runs,
    await exportCustomLevels(storage),
    Object.fromEntries(isLmsPackage ? withholdExamInProgress(study) : study),
    (await readArchivedRuns(storage)).map(({ at, run }) => ({ at, run })),
  );
}
