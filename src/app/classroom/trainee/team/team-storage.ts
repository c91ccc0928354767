import type { TeamEventRequest } from '#classroom';
import type { KeyValueStore } from '../../../platform/store/key-value-store.ts';
import { readSeat, type StoredSeat, writeSeat } from '../../../platform/store/stored-seat.ts';

type Unsent = readonly TeamEventRequest[];

/** The unsent actions are part of the seat, so they are never sent for someone who joins later in this browser. */
type TeamSeat = StoredSeat & { readonly teamOutbox?: Unsent };

export const listUnsent = (seat: TeamSeat): Unsent => seat.teamOutbox ?? [];

/** Keeps the changes in order, including those of a visit that has just ended. */
let queue: Promise<unknown> = Promise.resolve();

/** Reads a seat after all pending changes have been stored. */
export const readTeamSeat = (storage: KeyValueStore, pin: string): Promise<StoredSeat | null> =>
  queue.then(() => readSeat(storage, pin));

/** Changes the stored seat, unless it has been deleted. */
export function updateTeamSeat(
  storage: KeyValueStore,
  pin: string,
  change: (seat: TeamSeat) => TeamSeat,
): Promise<void> {
  const updated = readTeamSeat(storage, pin).then(async (seat) => {
    if (seat !== null) await writeSeat(storage, pin, change(seat));
  });
  queue = updated.catch(() => {});
  return updated;
}

export type UpdateUnsent = (change: (unsent: Unsent) => Unsent) => Promise<void>;

export const createUnsentUpdater =
  (storage: KeyValueStore, pin: string): UpdateUnsent =>
  (change) =>
    updateTeamSeat(storage, pin, (seat) => ({ ...seat, teamOutbox: change(listUnsent(seat)) }));
