import type { SimTime } from '#kernel';
import type { DeviceId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { hasInputPower } from './devices.ts';
import type { Battery, Device } from './world.ts';

/** Each minute on battery takes this many minutes to recharge [SIM]. */
const RECHARGE_FACTOR = 6;

/** Returns the runtime that remains at `now`. It does not depend on the load [SIM]. */
export function getBatteryChargeMs({ state, capacityMs, chargeMs, since }: Battery, now: SimTime): number {
  if (state === 'onBattery') return Math.max(0, chargeMs - (now - since));
  if (state === 'off') return chargeMs;
  return Math.min(capacityMs, chargeMs + Math.floor((now - since) / RECHARGE_FACTOR));
}

/** Changes the state, and returns the remaining runtime. */
function setBatteryState(tx: Tx, id: DeviceId, battery: Battery, state: Battery['state']): number {
  const chargeMs = getBatteryChargeMs(battery, tx.world.now);
  tx.patch('device', id, { battery: { ...battery, state, chargeMs, since: tx.world.now } });
  tx.cancel('batteries', id);
  if (state === 'onBattery') tx.schedule('batteries', { type: 'DEPLETED', device: id }, chargeMs, id);
  return chargeMs;
}

/** Updates one UPS, and returns whether its state changed. */
function settleBattery(tx: Tx, { id, name, broken, siteDown, battery }: Device): boolean {
  if (battery === undefined) return false;
  const withoutInput = battery.state === 'off' ? 'off' : 'onBattery';
  const working = hasInputPower(tx.world, id) ? 'online' : withoutInput;
  const state = broken || siteDown === true ? 'off' : working;
  if (state === battery.state) return false;
  const chargeMs = setBatteryState(tx, id, battery, state);
  if (state === 'onBattery')
    tx.emit('ups.onBattery', id, { device: name, minutes: Math.floor(chargeMs / 60_000) }, 'warning');
  else if (state === 'online' && (battery.state === 'onBattery' || chargeMs === 0))
    tx.emit('ups.powerRestored', id, { device: name });
  return true;
}

/** Switches each UPS between its input and its battery. One UPS can supply the next, so a change repeats the pass. */
export function settleBatteries(tx: Tx): void {
  if (!tx.changed('device', 'port', 'cable')) return;
  if (rows(tx.world, 'device').some((device) => settleBattery(tx, device))) settleBatteries(tx);
}

/** Turns off the outlets of a UPS whose battery has run out. */
export function depleteBattery(tx: Tx, id: DeviceId): void {
  const { name, battery } = tx.get('device', id);
  if (battery === undefined) return;
  setBatteryState(tx, id, battery, 'off');
  tx.emit('ups.depleted', id, { device: name }, 'error');
}
