import type { Keeper } from './keeper.ts';
import { isRecord } from './parse.ts';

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
  /** The last write time in epoch milliseconds. Continue opens the most recently updated run. */
  readonly updatedAt: number;
}

const RUN = 'run:';
const SET_ASIDE = 'set-aside:';

/** Returns the level's latest run, or null if it has none. */
export async function readRun(keeper: Keeper, levelId: string): Promise<RunRecord | null> {
  return parseRun(await keeper.read(RUN + levelId), levelId);
}

/** Stores a run, replacing the level's previous run. */
export async function writeRun(keeper: Keeper, run: RunRecord): Promise<void> {
  await keeper.write(RUN + run.levelId, run);
}

/** Returns each level's latest run, newest first. */
export async function readRuns(keeper: Keeper): Promise<readonly RunRecord[]> {
  const found: RunRecord[] = [];
  for (const key of await keeper.keys()) {
    if (!key.startsWith(RUN)) continue;
    const run = await readRun(keeper, key.slice(RUN.length));
    if (run !== null) found.push(run);
  }
  return found.toSorted((a, b) => b.updatedAt - a.updatedAt);
}

/** Moves the level's run to the archive unchanged, even if it is corrupt. */
export async function setAsideRun(keeper: Keeper, levelId: string): Promise<void> {
  const found = await keeper.read(RUN + levelId);
  if (found === undefined) return;
  await keeper.write(`${SET_ASIDE}${levelId}:${Date.now()}`, found);
  await keeper.remove(RUN + levelId);
}

/** Adds a run directly to the archive. */
export async function keepAside(keeper: Keeper, run: RunRecord): Promise<void> {
  await keeper.write(`${SET_ASIDE}${run.levelId}:${Date.now()}`, run);
}

/** An archived run and its storage key. */
export interface AsideRun {
  readonly key: string;
  /** The time at which the run was archived, in epoch milliseconds. */
  readonly at: number;
  readonly run: RunRecord;
}

/** Returns the archived runs of all levels, newest first. */
export async function readAsideRuns(keeper: Keeper): Promise<readonly AsideRun[]> {
  const found: AsideRun[] = [];
  for (const key of await keeper.keys()) {
    if (!key.startsWith(SET_ASIDE)) continue;
    const [levelId = '', at] = key.slice(SET_ASIDE.length).split(':');
    const run = parseRun(await keeper.read(key), levelId);
    if (run !== null) found.push({ key, at: Number(at), run });
  }
  return found.toSorted((a, b) => b.at - a.at);
}

/** Makes an archived run the level's current run. The caller must archive any existing run first. */
export async function takeUpAgain(keeper: Keeper, { key, run }: AsideRun): Promise<void> {
  await writeRun(keeper, run);
  await keeper.remove(key);
}

/** Returns the seed recorded in the save, or null if it is missing. */
export function seedOfRun(run: RunRecord): number | null {
  const seed = isRecord(run.save) ? run.save['seed'] : undefined;
  return typeof seed === 'number' ? seed : null;
}

/** Parses a stored run's hint counts, dropping invalid entries. */
export function parseHints(value: unknown): Readonly<Record<string, number>> {
  if (!isRecord(value)) return {};
  const stages = Object.entries(value).filter(([, stage]) => Number.isInteger(stage));
  return Object.fromEntries(stages) as Record<string, number>;
}

/** Parses `RunRecord.joined`, which is absent in runs from earlier releases. */
export function parseJoined(value: unknown): readonly number[] {
  return Array.isArray(value) ? value.filter(Number.isSafeInteger) : [];
}

function parseRun(value: unknown, levelId: string): RunRecord | null {
  if (value === undefined) return null;
  const record = isRecord(value) ? value : {};
  const outcome = record['outcome'];
  const updatedAt = record['updatedAt'];
  return {
    version: 1,
    levelId,
    // Pass a malformed record through as the save, so that opening it reports the error.
    save: isRecord(value) ? record['save'] : value,
    outcome: outcome === 'won' || outcome === 'lost' ? outcome : 'running',
    hints: parseHints(record['hints']),
    joined: parseJoined(record['joined']),
    updatedAt: typeof updatedAt === 'number' ? updatedAt : 0,
  };
}

/** Deletes a level's current and archived runs. */
export async function forgetRuns(keeper: Keeper, levelId: string): Promise<void> {
  await keeper.remove(RUN + levelId);
  for (const key of await keeper.keys())
    if (key.startsWith(`${SET_ASIDE}${levelId}:`)) await keeper.remove(key);
}
