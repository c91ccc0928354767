import type { HeldFacts, HeldNow, Paper, TimedAct } from '#exam';
import type { CompiledLevel } from '#levels';
import type { Keeper } from '../store/keeper.ts';
import { isRecord } from '../store/parse.ts';
import { type Shared, share } from '../store/shared.ts';

/** What this browser keeps of an exam that the class server holds: all that was done, whether it has arrived or not. */
export interface HeldRecord {
  readonly version: 1;
  readonly token: string;
  readonly facts: HeldFacts;
  /** As the server last said. */
  readonly now: HeldNow;
  /** How far the server's clock is ahead of this one, in ms. */
  readonly aheadMs: number;
  readonly acts: readonly TimedAct[];
  /** The marking that the candidate has looked at, by its checksum. */
  readonly seen: string | null;
}

/** An exam's questions and levels, without anything that tells what is right. */
export type SentPaper = Paper<CompiledLevel>;

const recordKey = (pin: string): string => `held:${pin}`;
const paperKey = (pin: string): string => `held-paper:${pin}`;
/** Where the run of a room is kept. */
export const roomKey = (pin: string, levelId: string): string => `held-room:${pin}:${levelId}`;

const parse = (value: unknown): HeldRecord | null =>
  isRecord(value) && value['version'] === 1 ? (value as unknown as HeldRecord) : null;

/** What all tabs know of the exam of a PIN. */
export const shareHeld = (keeper: Keeper, pin: string): Promise<Shared<HeldRecord | null>> =>
  share(keeper, recordKey(pin), parse);

export async function readPaper(keeper: Keeper, pin: string): Promise<SentPaper | null> {
  return ((await keeper.read(paperKey(pin))) ?? null) as SentPaper | null;
}

export async function writePaper(keeper: Keeper, pin: string, paper: SentPaper): Promise<void> {
  await keeper.write(paperKey(pin), paper);
}

/** Whether this browser has something of the exam that a token belongs to. */
export async function knowsHeld(keeper: Keeper, pin: string, token: string): Promise<boolean> {
  return parse(await keeper.read(recordKey(pin)))?.token === token;
}

/** Forgets what was done with another token: that computer's seat was given away, or the number belongs to another exam. */
export async function forgetHeld(keeper: Keeper, pin: string): Promise<void> {
  for (const key of await keeper.keys())
    if ([recordKey(pin), paperKey(pin)].includes(key) || key.startsWith(roomKey(pin, '')))
      await keeper.remove(key);
}
