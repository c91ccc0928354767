import type { KeyValueStore } from '../store/key-value-store.ts';
import type { RunRecord } from '../store/runs.ts';
import type { Settings } from '../store/settings.ts';
import type { Progress } from './progress.ts';

/** An export of the trainee's settings, progress, runs and custom levels, for transfer to another browser. */
export interface ProgressFile {
  readonly format: 'cluster-room-progress';
  readonly version: 1;
  readonly settings: Settings;
  readonly progress: Progress;
  readonly runs: readonly RunRecord[];
  /** Each custom level's files, by name. Exports from earlier releases have no levels. */
  readonly levels: readonly Readonly<Record<string, string>>[];
  /**
   * The review schedule, answer history, tests, custom quiz and solved tasks, by storage key. They
   * are validated on import. Exports from earlier releases have none.
   */
  readonly study: Readonly<Record<string, unknown>>;
}

export function createProgressFile(
  settings: Settings,
  progress: Progress,
  runs: readonly RunRecord[],
  levels: ProgressFile['levels'] = [],
  study: ProgressFile['study'] = {},
): ProgressFile {
  return { format: 'cluster-room-progress', version: 1, settings, progress, runs, levels, study };
}

/** Reads the study data without parsing it, so that the title page does not need the parsers. */
export async function readStudyData(storage: KeyValueStore): Promise<ProgressFile['study']> {
  const study: Record<string, unknown> = {};
  const keys = [
    'practice',
    'study:history',
    'study:placement',
    'study:quiz',
    'study:assessments',
    'study:findings',
    'performance-tasks',
  ];
  for (const key of keys) study[key] = await storage.read(key);
  return study;
}
