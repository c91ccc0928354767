import type { Seat } from '#classroom';
import { isEmptyWorkspace, isWorkspace, type Session } from '#session';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';

/**
 * The server receives only a run's log, and a progress file omits the stored seat because of its token. With a key
 * of their own, a trainee's files are exported, and are found again when the run comes from the server.
 */
const keyOf = ({ id }: Seat): string => `seat-files:${id}`;

/** Restores the trainee's files if the run lacks them, and stores every later change. */
export async function keepSeatFiles(
  storage: KeyValueStore,
  seat: Seat,
  { workspace }: Session,
): Promise<void> {
  const stored = await storage.read(keyOf(seat));
  if (isWorkspace(stored) && isEmptyWorkspace(workspace.get())) workspace.set(stored);
  workspace.subscribe(() => void storage.write(keyOf(seat), workspace.get()));
}

/** A restart begins with the level's own scripts. */
export const discardSeatFiles = (storage: KeyValueStore, seat: Seat): Promise<void> =>
  storage.remove(keyOf(seat));
