import type { DesignScores } from '#domain';
import { isRecord } from '#kernel';
import { type CompactRun, type LmsPackageConfig, mergeLabGrades, parseSuspendData, unpackValue } from '#lms';
import { mergeProgress } from '../platform/progress/merge-progress.ts';
import { parseProgress } from '../platform/progress/progress.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import { archiveRun } from '../platform/store/runs.ts';
import type { ExamRecord } from '../study/exam/exam-record.ts';
import { GRADES_KEY, parseGradeRecord } from './package-attempt.ts';
import { isFilesKey, toFilesKey, withFiles } from './suspended-files.ts';

export const SYNC_STATE_STORAGE_KEY = 'lms';

/** What a browser remembers about an attempt's suspend data. */
interface LocalSyncState {
  /** Identifies this browser in the suspend data. */
  readonly writer: string;
  /** The suspend data that was imported last. Anything played here since then is newer. */
  readonly taken: string;
  /** Packed runs that could not be replayed, and their files, by key. */
  readonly unreadable: Readonly<Record<string, string>>;
}

interface Entry {
  readonly key: string;
  readonly value: unknown;
  /** The rest of the run record, if the value is a run. */
  readonly run: unknown;
  readonly part: string;
}

export function randomId(): string {
  const [number = 0] = crypto.getRandomValues(new Uint32Array(1));
  return number.toString(36);
}

export async function readLocalSyncState(store: KeyValueStore): Promise<LocalSyncState> {
  const stored = await store.read(SYNC_STATE_STORAGE_KEY);
  return { writer: randomId(), taken: '', unreadable: {}, ...(isRecord(stored) && stored) };
}

export function unpackSuspendEntries(suspendData: string): readonly Entry[] {
  return parseSuspendData(suspendData).parts.flatMap((part) => {
    const entry = unpackValue(part);
    if (!Array.isArray(entry) || typeof entry[0] !== 'string') return [];
    return [{ key: entry[0], value: entry[1], run: entry[2], part }];
  });
}

/** Whether a run is one of the package's labs. An earlier package can have stored runs of other levels. */
export const isPackageRun = ({ levels }: LmsPackageConfig, key: string): boolean =>
  key.startsWith('exam-room:') || levels.some((id) => key === `run:${id}`);

/** Merges another browser's suspend data into the store, and retries runs that failed to replay before. */
export async function importSuspendData(
  store: KeyValueStore,
  suspendData: string,
  lmsPackage: LmsPackageConfig,
): Promise<LocalSyncState> {
  const before = await readLocalSyncState(store);
  const isNew = parseSuspendData(suspendData).writer !== before.writer && suspendData !== before.taken;
  const unreadable: Record<string, string> = {};
  const now = Date.now();
  const entries = unpackSuspendEntries(suspendData);
  for (const [index, entry] of entries.entries()) {
    const { key, value, run, part } = entry;
    if (isFilesKey(key) || (!isNew && before.unreadable[key] !== part)) continue;
    const files = entries.find((other) => other.key === toFilesKey(key));
    if (!isRecord(run)) await store.update(key, (local) => merge(key, local, value));
    // The newest run is listed first.
    else if (!isPackageRun(lmsPackage, key) || !(await importRun(store, entry, files?.value, now - index))) {
      unreadable[key] = part;
      if (files !== undefined) unreadable[files.key] = files.part;
    }
  }
  const after = { writer: before.writer, taken: isNew ? suspendData : before.taken, unreadable };
  await store.write(SYNC_STATE_STORAGE_KEY, after);
  return after;
}

async function importRun(
  store: KeyValueStore,
  { key, value, run }: Entry,
  files: unknown,
  updatedAt: number,
): Promise<boolean> {
  const { scores, ...record } = run as { readonly scores?: DesignScores };
  const replayed = await import('./replay-compact-run.ts')
    .then(({ replayCompactRun }) => replayCompactRun(value as CompactRun, scores))
    .catch(() => null);
  if (replayed === null) return false;
  const save = withFiles(replayed, files, await store.read(key));
  if (key === `run:${save.levelId}`) await archiveRun(store, save.levelId);
  await store.write(key, { ...record, version: 1, levelId: save.levelId, save, updatedAt });
  return true;
}

/** Returns the LMS value, merged with any grades, medals and exam results that were earned here while offline. */
function merge(key: string, local: unknown, remote: unknown): unknown {
  if (key === GRADES_KEY) {
    const stored = parseGradeRecord(remote);
    return mergeLabGrades({ ...stored, labs: parseGradeRecord(local).labs }, stored.labs);
  }
  if (key === 'progress') return mergeProgress(parseProgress(local), parseProgress(remote));
  return key.startsWith('exam:') && isRecord(local) && isRecord(remote) ? mergeExam(local, remote) : remote;
}

function mergeExam(local: Partial<ExamRecord>, remote: Partial<ExamRecord>): Partial<ExamRecord> {
  const { begun = [], past = [] } = remote;
  const unsent = local.past?.filter(({ number }) => !past.some((one) => one.number === number)) ?? [];
  if (unsent.length === 0) return remote;
  const isAhead = begun.every((time) => local.begun?.includes(time));
  return {
    ...(isAhead ? local : remote),
    begun: [...new Set([...(local.begun ?? []), ...begun])],
    past: [...past, ...unsent].sort((a, b) => a.finishedAt - b.finishedAt),
  };
}
