import type { EvsId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import { updateGroup } from '../store-updates.ts';

/**
 * Starts a server's simulated log history now, if it was due to start later. A backup or a database fault in a
 * level's setup steps needs the logs that follow it.
 */
export function startLogHistory(tx: Tx, id: EvsId): void {
  const { now } = tx.world;
  for (const { name, logs } of tx.get('evs', id).storageGroups)
    if (logs.startsAt > now)
      updateGroup(tx, id, name, (group) => ({ ...group, logs: { ...logs, startsAt: now, updatedAt: now } }));
}
