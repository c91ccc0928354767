import { isRecord } from '../store/parse.ts';
import { parseHints, parseJoined, type RunRecord } from '../store/runs.ts';
import { parseSettings, type Settings } from '../store/settings.ts';
import { type Progress, parseProgress } from './progress.ts';

/** Everything the game keeps, as one file that a player can carry to another browser. */
export interface ProgressFile {
  readonly format: 'cluster-room-progress';
  readonly version: 1;
  readonly settings: Settings;
  readonly progress: Progress;
  readonly runs: readonly RunRecord[];
  /** The files of own levels by name; a file of an earlier release has none. */
  readonly levels: readonly Readonly<Record<string, string>>[];
}

/** Puts a file together. */
export function makeProgressFile(
  settings: Settings,
  progress: Progress,
  runs: readonly RunRecord[],
  levels: ProgressFile['levels'] = [],
): ProgressFile {
  return { format: 'cluster-room-progress', version: 1, settings, progress, runs, levels };
}

/** Whether a value says that it is a file of progress (and not a saved run). */
export function isProgressFile(value: unknown): boolean {
  return isRecord(value) && value['format'] === 'cluster-room-progress';
}

/** Reads a file of progress; null when its version is none of ours. Runs are checked when they are opened. */
export function parseProgressFile(value: unknown): ProgressFile | null {
  if (!isRecord(value) || value['version'] !== 1) return null;
  const runs = Array.isArray(value['runs']) ? value['runs'] : [];
  const levels = Array.isArray(value['levels']) ? value['levels'] : [];
  return makeProgressFile(
    parseSettings(value['settings']),
    parseProgress(value['progress']),
    runs.flatMap(runIn),
    levels.filter(isRecord).map(textsIn),
  );
}

function textsIn(level: Readonly<Record<string, unknown>>): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(level).filter((file): file is [string, string] => typeof file[1] === 'string'),
  );
}

function runIn(value: unknown): readonly RunRecord[] {
  if (!isRecord(value) || typeof value['levelId'] !== 'string') return [];
  const outcome = value['outcome'];
  return [
    {
      version: 1,
      levelId: value['levelId'],
      save: value['save'],
      outcome: outcome === 'won' || outcome === 'lost' ? outcome : 'running',
      hints: parseHints(value['hints']),
      joined: parseJoined(value['joined']),
      updatedAt: typeof value['updatedAt'] === 'number' ? value['updatedAt'] : 0,
    },
  ];
}
