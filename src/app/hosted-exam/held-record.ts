import type { HeldFacts, HeldNow, Paper, TimedAct } from '#exam';
import type { CompiledLevel } from '#levels';
import type { Keeper } from '../store/keeper.ts';
import { isRecord } from '../store/parse.ts';
import { type Shared, share } from '../store/shared.ts';

/**
 * The browser's record of a hosted exam. It contains every action, including those that have not been synced.
 */
export interface HeldRecord {
  readonly version: 1;
  readonly token: string;
  readonly facts: HeldFacts;
  /** The last status that the server reported. */
  readonly now: HeldNow;
  /** How far the server's clock is ahead of the local clock. */
  readonly aheadMs: number;
  readonly acts: readonly TimedAct[];
  /** The verification code of the last result that the candidate saw. */
  readonly seen: string | null;
}

/** An exam's questions and levels, without answer keys or solutions. */
export type SentPaper = Paper<CompiledLevel>;

const recordKey = (pin: string): string => `held:${pin}`;
const paperKey = (pin: string): string => `held-paper:${pin}`;
export const roomKey = (pin: string, levelId: string): string => `held-room:${pin}:${levelId}`;

const parse = (value: unknown): HeldRecord | null =>
  isRecord(value) && value['version'] === 1 ? (value as unknown as HeldRecord) : null;

/** Opens the record for a PIN as a store that is synchronized across tabs. */
export const shareHeld = (keeper: Keeper, pin: string): Promise<Shared<HeldRecord | null>> =>
  share(keeper, recordKey(pin), parse);

export async function readPaper(keeper: Keeper, pin: string): Promise<SentPaper | null> {
  return ((await keeper.read(paperKey(pin))) ?? null) as SentPaper | null;
}

export async function writePaper(keeper: Keeper, pin: string, paper: SentPaper): Promise<void> {
  await keeper.write(paperKey(pin), paper);
}

/** Whether this browser has an exam record for this PIN and token. */
export async function knowsHeld(keeper: Keeper, pin: string, token: string): Promise<boolean> {
  return parse(await keeper.read(recordKey(pin)))?.token === token;
}

/**
 * Deletes the local data for a PIN. Used when the token has changed, because the seat was reassigned or the
 * PIN now belongs to a different exam session.
 */
export async function forgetHeld(keeper: Keeper, pin: string): Promise<void> {
  for (const key of await keeper.keys())
    if ([recordKey(pin), paperKey(pin)].includes(key) || key.startsWith(roomKey(pin, '')))
      await keeper.remove(key);
}
