import { isRecord } from '#kernel';
import { parseRun, type RunRecord } from '../store/runs.ts';
import { parseSettings } from '../store/settings.ts';
import { parseProgress } from './progress.ts';
import { createProgressFile, type ProgressFile } from './progress-file.ts';

/** Whether a value's `format` field identifies it as a progress file rather than a save. */
export function isProgressFile(value: unknown): boolean {
  return isRecord(value) && value['format'] === 'cluster-room-progress';
}

const listRecords = (value: unknown) => (Array.isArray(value) ? value.filter(isRecord) : []);

/** Parses a progress file, or returns null for an unsupported version. Runs are validated when opened. */
export function parseProgressFile(value: unknown): ProgressFile | null {
  if (!isRecord(value) || value['version'] !== 1) return null;
  return createProgressFile(
    parseSettings(value['settings']),
    parseProgress(value['progress']),
    listRecords(value['runs']).flatMap(parseExportedRun),
    parseExportedLevels(value['levels']),
    isRecord(value['study']) ? value['study'] : {},
    listRecords(value['archivedRuns']).flatMap(({ at, run }) =>
      parseExportedRun(run).map((parsed) => ({ at: isTimestamp(at) ? at : 0, run: parsed })),
    ),
  );
}

const isTimestamp = (value: unknown): value is number =>
  Number.isSafeInteger(value) && !Number.isNaN(new Date(value as number).getTime());

export function parseExportedLevels(value: unknown): ProgressFile['levels'] {
  return listRecords(value).map((level) =>
    Object.fromEntries(
      Object.entries(level).filter((file): file is [string, string] => typeof file[1] === 'string'),
    ),
  );
}

export function parseExportedRun(value: unknown): readonly RunRecord[] {
  const levelId = isRecord(value) ? value['levelId'] : undefined;
  // A colon separates the parts of a storage key.
  const run = typeof levelId === 'string' && !levelId.includes(':') ? parseRun(value, levelId) : null;
  return run === null ? [] : [run];
}
