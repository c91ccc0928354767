import { isSameSeat } from '#classroom';
import type { CandidateExamStatus, ExamDetailsBeforeStart, ExamPaper, TimedExamAction } from '#exam';
import { isRecord } from '#kernel';
import type { CompiledLevel } from '#levels';
import { type CrossTabStore, openCrossTabStore } from '../../platform/store/cross-tab-store.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';

/**
 * The browser's record of a hosted exam. It contains every action, including those that have not been synced.
 */
export interface HostedExamRecord {
  readonly version: 1;
  readonly token: string;
  readonly facts: ExamDetailsBeforeStart;
  /** The last status that the server reported. */
  readonly now: CandidateExamStatus;
  /** How far the server's clock is ahead of the local clock. */
  readonly aheadMs: number;
  readonly acts: readonly TimedExamAction[];
  /** The verification code of the last result that the candidate saw. */
  readonly seen: string | null;
  /** The ID of the latest announcement that the candidate has dismissed. */
  readonly dismissed?: number;
}

/** An exam's questions and levels, without answer keys or solutions. */
export type CandidatePaper = ExamPaper<CompiledLevel>;

const recordKey = (pin: string): string => `held:${pin}`;
const paperKey = (pin: string): string => `held-paper:${pin}`;
export const labRunStorageKey = (pin: string, levelId: string): string => `held-room:${pin}:${levelId}`;

const parse = (value: unknown): HostedExamRecord | null =>
  isRecord(value) && value['version'] === 1 ? (value as unknown as HostedExamRecord) : null;

/** Opens the record for a PIN as a store that is synchronized across tabs. */
export const openHostedExamRecord = (
  store: KeyValueStore,
  pin: string,
): Promise<CrossTabStore<HostedExamRecord | null>> => openCrossTabStore(store, recordKey(pin), parse);

export const readHostedExamRecord = async (
  store: KeyValueStore,
  pin: string,
): Promise<HostedExamRecord | null> => parse(await store.read(recordKey(pin)));

export async function readCachedExamPaper(store: KeyValueStore, pin: string): Promise<CandidatePaper | null> {
  return ((await store.read(paperKey(pin))) ?? null) as CandidatePaper | null;
}

export async function cacheExamPaper(
  store: KeyValueStore,
  pin: string,
  paper: CandidatePaper,
): Promise<void> {
  await store.write(paperKey(pin), paper);
}

/** Whether this browser has an exam record for this PIN, the token's seat and, if both are known, this seed. */
export async function hasHostedExamRecord(
  store: KeyValueStore,
  pin: string,
  token: string,
  seatSeed?: number,
): Promise<boolean> {
  const record = await readHostedExamRecord(store, pin);
  const storedSeed = record?.facts.seatSeed ?? seatSeed;
  return (
    record !== null && isSameSeat(record.token, token) && (seatSeed === undefined || storedSeed === seatSeed)
  );
}

/**
 * Deletes the local data for a PIN. Used at sign-out, and when the seat was reassigned or the PIN now belongs
 * to a different exam session.
 */
export async function deleteHostedExamData(store: KeyValueStore, pin: string): Promise<void> {
  for (const key of await store.keys())
    if ([recordKey(pin), paperKey(pin)].includes(key) || key.startsWith(labRunStorageKey(pin, '')))
      await store.remove(key);
}
