import { isRecord } from '#kernel';
import type { KeyValueStore } from './key-value-store.ts';

/** The text of pinned command output, by evidence key. The run's log contains only IDs. */
export type PinnedOutput = Readonly<Record<string, string>>;

/** The figures of a run on the trainee's own. `seconds` is the real time spent in the room. */
export interface OwnResult {
  readonly userMs: number;
  readonly seconds: number;
}

/** The real time that a run on the trainee's own has taken, and their best figures from before it. */
export interface Effort {
  readonly seconds: number;
  readonly ownBest: OwnResult | null;
  readonly guidedUserMs: number | null;
}

/** A stored run. `save` is untrusted and is validated when it is opened. */
export interface RunRecord {
  readonly version: 1;
  readonly levelId: string;
  readonly save: unknown;
  readonly outcome: 'running' | 'won' | 'lost';
  /** The number of hints revealed, by objective ID. */
  readonly hints: Readonly<Record<string, number>>;
  /** Sequence numbers of commands that are undone together with the preceding command. */
  readonly joined: readonly number[];
  readonly pinnedOutput?: PinnedOutput;
  /** Like `save`, it is validated when the run is opened. */
  readonly effort?: Effort;
  /** The last write time in epoch milliseconds. Continue opens the most recently updated run. */
  readonly updatedAt: number;
}

/**
 * A run as it is stored. `isGraded` marks a run that a SCORM package started for credit. `parseRun` drops the
 * mark, so a run that is imported or restored from the archive never has it.
 */
export type StoredRun = RunRecord & { readonly isGraded?: true };

/** The parts of a stored run that are not in its save file. */
export type RunExtras = Pick<RunRecord, 'hints' | 'joined' | 'pinnedOutput' | 'effort'>;

const RUN_PREFIX = 'run:';
const ARCHIVE_PREFIX = 'set-aside:';

/** Returns the level's latest run, or null if it has none. */
export async function readCurrentRun(store: KeyValueStore, levelId: string): Promise<RunRecord | null> {
  return parseRun(await store.read(RUN_PREFIX + levelId), levelId);
}

/** Stores a run, replacing the level's previous run. */
export async function writeCurrentRun(store: KeyValueStore, run: RunRecord): Promise<void> {
  await store.write(RUN_PREFIX + run.levelId, run);
}

export const isCurrentRunStored = (store: KeyValueStore, levelId: string): Promise<boolean> =>
  store.isStored(RUN_PREFIX + levelId);

export async function writeGradedRun(store: KeyValueStore, run: RunRecord): Promise<void> {
  await store.write(RUN_PREFIX + run.levelId, { ...run, isGraded: true } satisfies StoredRun);
}

export const isGradedRunInProgress = (stored: unknown): boolean =>
  isRecord(stored) && stored['isGraded'] === true && stored['outcome'] === 'running';

export const hasGradedRunInProgress = async (store: KeyValueStore, levelId: string): Promise<boolean> =>
  isGradedRunInProgress(await store.read(RUN_PREFIX + levelId));

/** Returns each level's latest run, newest first. */
export async function readLatestRuns(store: KeyValueStore): Promise<readonly RunRecord[]> {
  const found: RunRecord[] = [];
  for (const key of await store.keys()) {
    if (!key.startsWith(RUN_PREFIX)) continue;
    const run = await readCurrentRun(store, key.slice(RUN_PREFIX.length));
    if (run !== null) found.push(run);
  }
  return found.toSorted((a, b) => b.updatedAt - a.updatedAt);
}

/** Moves the level's run to the archive unchanged, even if it is corrupt. */
export async function archiveRun(store: KeyValueStore, levelId: string): Promise<void> {
  const found = await store.read(RUN_PREFIX + levelId);
  if (found === undefined) return;
  await addToArchive(store, levelId, found, Date.now());
  await store.remove(RUN_PREFIX + levelId);
}

/** Adds a run to the archive under the first free time from `at`, and returns its key. */
export async function addToArchive(
  store: KeyValueStore,
  levelId: string,
  run: unknown,
  at: number,
): Promise<string> {
  const key = `${ARCHIVE_PREFIX}${levelId}:${at}`;
  if ((await store.read(key)) !== undefined) return addToArchive(store, levelId, run, at + 1);
  await store.write(key, run);
  return key;
}

/** An archived run and its storage key. */
export interface ArchivedRun {
  readonly key: string;
  /** The time at which the run was archived, in epoch milliseconds. */
  readonly at: number;
  readonly run: RunRecord;
}

/** Returns the archived runs of one level or of all levels, newest first. */
export async function readArchivedRuns(
  store: KeyValueStore,
  onlyLevelId?: string,
): Promise<readonly ArchivedRun[]> {
  const found: ArchivedRun[] = [];
  for (const key of await store.keys()) {
    if (!key.startsWith(ARCHIVE_PREFIX)) continue;
    const [levelId = '', at] = key.slice(ARCHIVE_PREFIX.length).split(':');
    if (onlyLevelId !== undefined && levelId !== onlyLevelId) continue;
    const run = parseRun(await store.read(key), levelId);
    if (run !== null) found.push({ key, at: Number(at), run });
  }
  return found.toSorted((a, b) => b.at - a.at);
}

/** Makes an archived run the level's current run. The caller must archive any existing run first. */
export async function restoreArchivedRun(store: KeyValueStore, { key, run }: ArchivedRun): Promise<void> {
  await writeCurrentRun(store, run);
  await store.remove(key);
}

/** Returns the seed recorded in the save, or null if it is missing. */
export function getRunSeed(run: RunRecord): number | null {
  const seed = isRecord(run.save) ? run.save['seed'] : undefined;
  return typeof seed === 'number' ? seed : null;
}

/** Parses a stored run's hint counts, dropping invalid entries. */
function parseHintCounts(value: unknown): Readonly<Record<string, number>> {
  if (!isRecord(value)) return {};
  const stages = Object.entries(value).filter(([, stage]) => Number.isInteger(stage));
  return Object.fromEntries(stages) as Record<string, number>;
}

/** Parses `RunRecord.joined`, which is absent in runs from earlier releases. */
function parseGroupedCommandSeqs(value: unknown): readonly number[] {
  return Array.isArray(value) ? value.filter(Number.isSafeInteger) : [];
}

function parsePinnedOutput(value: unknown): Pick<RunRecord, 'pinnedOutput'> {
  const texts = Object.entries(isRecord(value) ? value : {}).filter(([, text]) => typeof text === 'string');
  return texts.length === 0 ? {} : { pinnedOutput: Object.fromEntries(texts) as PinnedOutput };
}

/** Parses an untrusted run record. Returns null if `value` is undefined. */
export function parseRun(value: unknown, levelId: string): RunRecord | null {
  if (value === undefined) return null;
  const record = isRecord(value) ? value : {};
  const outcome = record['outcome'];
  const updatedAt = record['updatedAt'];
  const { isGraded: _, pinnedOutput, ...others } = record;
  return {
    // A field that this function does not know is still the user's data.
    ...others,
    version: 1,
    levelId,
    // Pass a malformed record through as the save, so that opening it reports the error.
    save: isRecord(value) ? record['save'] : value,
    outcome: outcome === 'won' || outcome === 'lost' ? outcome : 'running',
    hints: parseHintCounts(record['hints']),
    joined: parseGroupedCommandSeqs(record['joined']),
    ...parsePinnedOutput(pinnedOutput),
    updatedAt: typeof updatedAt === 'number' ? updatedAt : 0,
  };
}

/** Deletes a level's current and archived runs. */
export async function deleteRunsForLevel(store: KeyValueStore, levelId: string): Promise<void> {
  await store.remove(RUN_PREFIX + levelId);
  for (const key of await store.keys())
    if (key.startsWith(`${ARCHIVE_PREFIX}${levelId}:`)) await store.remove(key);
}
