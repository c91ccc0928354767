import type { TeamEventRequest } from '#classroom';
import type { Workspace } from '#session';
import type { KeyValueStore } from '../../../platform/store/key-value-store.ts';
import { readSeat, type StoredSeat, writeSeat } from '../../../platform/store/stored-seat.ts';

/** A member's work in a team lab that the server does not have. */
export interface LocalTeamWork {
  /** The actions that the server has not confirmed, oldest first. */
  readonly unsent?: readonly TeamEventRequest[];
  /** The member's files in the run that `run` identifies. */
  readonly files?: { readonly run: string; readonly workspace: Workspace };
}

/** The work is part of the seat, so nobody who joins later in this browser inherits it. */
type TeamSeat = StoredSeat & { readonly teamWork?: LocalTeamWork };

export const getLocalTeamWork = (seat: TeamSeat): LocalTeamWork => seat.teamWork ?? {};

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

export type UpdateTeamWork = (change: (work: LocalTeamWork) => LocalTeamWork) => Promise<void>;

export const createTeamWorkUpdater =
  (storage: KeyValueStore, pin: string): UpdateTeamWork =>
  (change) =>
    updateTeamSeat(storage, pin, (seat) => ({ ...seat, teamWork: change(getLocalTeamWork(seat)) }));
