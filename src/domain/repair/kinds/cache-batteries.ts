import { withoutFields } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Device } from '../../hardware/world.ts';
import type { Part } from '../slots.ts';
import { cancelInstallTimer, type PartBehavior, type PartState, startInstallTimer } from './part-behavior.ts';

function setBattery(tx: Tx, part: Part, fields: Pick<Device, 'cacheDisabled' | 'cacheBattery'>): void {
  cancelInstallTimer(tx, part);
  const array = withoutFields(tx.get('device', part.device), 'cacheDisabled', 'cacheBattery');
  tx.put('device', array.id, { ...array, ...fields });
}

function getState(world: World, part: Part): PartState {
  const { cacheDisabled, cacheBattery } = world.entities.device[part.device] ?? {};
  if (cacheBattery !== undefined) return cacheBattery === 'removed' ? 'Absent' : 'Charging';
  return cacheDisabled ? 'Failed' : 'Ok';
}

function fail(tx: Tx, part: Part): void {
  setBattery(tx, part, { cacheDisabled: true });
  tx.emit('array.cacheDisabled', part.device, { array: tx.get('device', part.device).name }, 'warning');
}

function heal(tx: Tx, part: Part): void {
  setBattery(tx, part, {});
  tx.emit('array.cacheEnabled', part.device, { array: tx.get('device', part.device).name });
}

/** An array caches writes only with a charged battery. One that has just been inserted must charge (HW-23, HW-24). */
export const cacheBatteryBehavior: PartBehavior = {
  getState,
  remove(tx, part) {
    const condition = getState(tx.world, part) === 'Failed' ? 'failed' : 'healthy';
    setBattery(tx, part, { cacheDisabled: true, cacheBattery: 'removed' });
    return { kind: 'battery', condition };
  },
  install(tx, part, { condition }) {
    if (condition === 'failed') return fail(tx, part);
    setBattery(tx, part, { cacheDisabled: true, cacheBattery: 'charging' });
    startInstallTimer(tx, part);
  },
  finishInstalling: heal,
  fail,
  heal,
};
