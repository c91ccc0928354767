import { minutes } from '#kernel';
import { groupState } from '../cluster/states.ts';
import type { Tx } from '../core/tx.ts';
import { isFirmwareUpdating, isRequestWorkRunning } from '../repair/pending-repairs.ts';
import { FIRMWARE_MS, findOpenChange } from './changes.ts';
import { isWantedOnline, listEvsGroups } from './event-pool.ts';

/** The vendor updates the drives' firmware while every virtual server is offline, and starts over if one returns. */
export function settleFirmwareUpdate(tx: Tx): void {
  const { world } = tx;
  const change = findOpenChange(world);
  if (change?.kind !== 'firmware' || isRequestWorkRunning(world)) return;
  const isReady = listEvsGroups(world).every(
    (group) => groupState(world, group) === 'Offline' && !isWantedOnline(world, group),
  );
  if (isReady === isFirmwareUpdating(world)) return;
  const data = { minutes: FIRMWARE_MS / minutes(1) };
  if (isReady) {
    tx.schedule('year', { type: 'FIRMWARE_UPDATED' }, FIRMWARE_MS, 'firmware');
    tx.emit('year.firmwareStarted', change.id, data);
  } else {
    tx.cancel('year', 'firmware');
    tx.emit('year.firmwareAborted', change.id, data, 'warning');
  }
}
