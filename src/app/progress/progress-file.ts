import { isRecord } from '../store/parse.ts';
import { parseRun, type RunRecord } from '../store/runs.ts';
import { parseSettings, type Settings } from '../store/settings.ts';
import { type Progress, parseProgress } from './progress.ts';

/** An export of the trainee's settings, progress, runs and custom levels, for transfer to another browser. */
export interface ProgressFile {
  readonly format: 'cluster-room-progress';
  readonly version: 1;
  readonly settings: Settings;
  readonly progress: Progress;
  readonly runs: readonly RunRecord[];
  /** Each custom level's files, by name. Exports from earlier releases have no levels. */
  readonly levels: readonly Readonly<Record<string, string>>[];
}

export function createProgressFile(
  settings: Settings,
  progress: Progress,
  runs: readonly RunRecord[],
  levels: ProgressFile['levels'] = [],
): ProgressFile {
  return { format: 'cluster-room-progress', version: 1, settings, progress, runs, levels };
}

/** Whether a value's `format` field identifies it as a progress file rather than a save. */
export function isProgressFile(value: unknown): boolean {
  return isRecord(value) && value['format'] === 'cluster-room-progress';
}

/** Parses a progress file, or returns null for an unsupported version. Runs are validated when opened. */
export function parseProgressFile(value: unknown): ProgressFile | null {
  if (!isRecord(value) || value['version'] !== 1) return null;
  const runs = Array.isArray(value['runs']) ? value['runs'] : [];
  const levels = Array.isArray(value['levels']) ? value['levels'] : [];
  return createProgressFile(
    parseSettings(value['settings']),
    parseProgress(value['progress']),
    runs.flatMap(parseExportedRun),
    levels.filter(isRecord).map(parseFileContents),
  );
}

function parseFileContents(level: Readonly<Record<string, unknown>>): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(level).filter((file): file is [string, string] => typeof file[1] === 'string'),
  );
}

function parseExportedRun(value: unknown): readonly RunRecord[] {
  const run =
    isRecord(value) && typeof value['levelId'] === 'string' ? parseRun(value, value['levelId']) : null;
  return run === null ? [] : [run];
}
