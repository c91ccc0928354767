import { isRecord } from '#kernel';
import { parseRun, type RunRecord } from '../store/runs.ts';
import { parseSettings } from '../store/settings.ts';
import { parseProgress } from './progress.ts';
import { createProgressFile, type ProgressFile } from './progress-file.ts';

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
    isRecord(value['study']) ? value['study'] : {},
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
