import { isSameSeat, type SavedDeskState, type Seat } from '#classroom';
import { isRecord } from '#kernel';
import type { KeyValueStore } from './key-value-store.ts';
import type { RunRecord } from './runs.ts';

/**
 * A seat as stored in the browser. The run and the instructor commands are written together so that they stay
 * consistent.
 */
export interface StoredSeat extends SavedDeskState {
  readonly version: 1;
  readonly token: string;
  /** Null until this browser has been admitted to the seat. */
  readonly seat: Seat | null;
  /** Null until the run is first saved. */
  readonly run: RunRecord | null;
}

const SEAT_PREFIX = 'seat:';
const keyOf = (pin: string): string => SEAT_PREFIX + pin;
const messagesKeyOf = (pin: string): string => `seat-messages:${pin}`;

/** Returns this browser's seat in the class with the given PIN, or null if it has none. */
export async function readSeat(store: KeyValueStore, pin: string): Promise<StoredSeat | null> {
  const found = await store.read(keyOf(pin));
  return isRecord(found) && found['version'] === 1 ? (found as unknown as StoredSeat) : null;
}

export const LAST_COURSE_KEY = 'last-course';

/** Returns the PIN of the course that this browser last opened, or null. */
export async function readLastCoursePin(store: KeyValueStore): Promise<string | null> {
  const pin = await store.read(LAST_COURSE_KEY);
  return typeof pin === 'string' ? pin : null;
}

/** Returns this browser's seats, by PIN. */
export async function listSeats(store: KeyValueStore): Promise<ReadonlyMap<string, StoredSeat>> {
  const seats = new Map<string, StoredSeat>();
  for (const key of await store.keys()) {
    const pin = key.slice(SEAT_PREFIX.length);
    const seat = key.startsWith(SEAT_PREFIX) ? await readSeat(store, pin) : null;
    if (seat !== null) seats.set(pin, seat);
  }
  return seats;
}

export async function writeSeat(store: KeyValueStore, pin: string, seat: StoredSeat): Promise<void> {
  await store.write(keyOf(pin), seat);
}

export async function deleteStoredSeat(store: KeyValueStore, pin: string): Promise<void> {
  await store.remove(keyOf(pin));
  await store.remove(messagesKeyOf(pin));
}

/** Returns the receipts of the instructor messages that the trainee has acknowledged. */
export async function readMessageReceipts(store: KeyValueStore, pin: string): Promise<readonly string[]> {
  const found = await store.read(messagesKeyOf(pin));
  return Array.isArray(found) ? found.map(String) : [];
}

export async function writeMessageReceipts(store: KeyValueStore, pin: string, receipts: readonly string[]) {
  await store.write(messagesKeyOf(pin), receipts);
}

export const INITIAL_DESK_STATE: SavedDeskState = { orders: [], have: 0, restarts: 0 };

/** Makes this token the browser's seat in a class. The stored run is kept only if it is the same seat. */
export async function storeSeatToken(store: KeyValueStore, pin: string, token: string): Promise<void> {
  const stored = await readSeat(store, pin);
  if (stored?.token === token) return;
  if (stored !== null && isSameSeat(stored.token, token)) return writeSeat(store, pin, { ...stored, token });
  await store.remove(messagesKeyOf(pin));
  await writeSeat(store, pin, { version: 1, token, seat: null, ...INITIAL_DESK_STATE, run: null });
}
