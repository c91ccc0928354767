import type { DeskMemory, Seat } from '#classroom';
import type { Keeper } from '../store/keeper.ts';
import { isRecord } from '../store/parse.ts';
import type { RunRecord } from '../store/runs.ts';

/**
 * A seat as stored in the browser. The run and the instructor commands are written together so that they stay
 * consistent.
 */
export interface KeptSeat extends DeskMemory {
  readonly version: 1;
  readonly token: string;
  /** Null until this browser has been admitted to the seat. */
  readonly seat: Seat | null;
  /** Null until the run is first saved. */
  readonly run: RunRecord | null;
}

const keyOf = (pin: string): string => `seat:${pin}`;

/** Returns this browser's seat in the class with the given PIN, or null if it has none. */
export async function readSeat(keeper: Keeper, pin: string): Promise<KeptSeat | null> {
  const found = await keeper.read(keyOf(pin));
  return isRecord(found) && found['version'] === 1 ? (found as unknown as KeptSeat) : null;
}

export async function writeSeat(keeper: Keeper, pin: string, seat: KeptSeat): Promise<void> {
  await keeper.write(keyOf(pin), seat);
}

export async function forgetSeat(keeper: Keeper, pin: string): Promise<void> {
  await keeper.remove(keyOf(pin));
}

export const FRESH: DeskMemory = { orders: [], have: 0, restarts: 0 };

/** Makes this token the browser's seat in a class. The stored run is kept only if the token is unchanged. */
export async function storeToken(keeper: Keeper, pin: string, token: string): Promise<void> {
  if ((await readSeat(keeper, pin))?.token !== token)
    await writeSeat(keeper, pin, { version: 1, token, seat: null, ...FRESH, run: null });
}
