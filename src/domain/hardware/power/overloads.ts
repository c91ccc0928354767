import type { DeviceId } from '../../core/ids.ts';
import { rows, withoutFields } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { Device } from '../world.ts';
import { exceedsRating, getOutputWatts } from './watts.ts';

/** The time for which a PDU's breaker tolerates an overload (HW-33) [SIM]. */
export const BREAKER_DELAY_MS = 60_000;

function beginOverload(tx: Tx, { id, name, deviceKind, ratingWatts = 0 }: Device): void {
  tx.patch('device', id, { overloaded: true });
  const watts = getOutputWatts(tx.world, id);
  tx.emit('power.overloaded', id, { device: name, watts, ratingWatts }, 'warning');
  if (deviceKind === 'powerStrip')
    tx.schedule('breakers', { type: 'TRIP', device: id }, BREAKER_DELAY_MS, id);
}

function endOverload(tx: Tx, device: Device): void {
  const { id, name } = device;
  tx.put('device', id, withoutFields(device, 'overloaded'));
  tx.cancel('breakers', id);
  if (getOutputWatts(tx.world, id) > 0) tx.emit('power.overloadEnded', id, { device: name });
}

/** Updates the overload alarm of each PDU and UPS. Returns whether any of them changed. */
export function settleOverloads(tx: Tx): boolean {
  const changed = rows(tx.world, 'device').filter(
    (device) => exceedsRating(tx.world, device) !== (device.overloaded === true),
  );
  for (const device of changed) (device.overloaded ? endOverload : beginOverload)(tx, device);
  return changed.length > 0;
}

/** Opens the breaker of a PDU that has stayed overloaded. It stays open until it is reset (HW-36). */
export function tripBreaker(tx: Tx, id: DeviceId): void {
  tx.patch('device', id, { tripped: true });
  tx.emit('breaker.tripped', id, { device: tx.get('device', id).name }, 'error');
}
