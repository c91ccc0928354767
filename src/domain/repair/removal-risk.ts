import { rows } from '../core/tables.ts';
import { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isDeviceOn } from '../hardware/devices.ts';
import { computerState, findComputerByDevice } from '../windows/computers.ts';
import { hasStoragePath, listNodesWithDiskMounted } from '../windows/storage.ts';
import { isPartWorking, partBehaviors } from './parts.ts';
import { deriveRaidState, getRaidState, listRaidDisks } from './raid/raid-sets.ts';
import type { Part } from './slots.ts';

/** Cutting the power of a computer that has hung does no further harm. */
const stopsDevice = (before: World, after: World): boolean =>
  rows(before, 'device').some(({ id }) => {
    const computer = findComputerByDevice(before, id);
    const isInUse = computer === undefined || computerState(before, computer.id) === 'running';
    return isInUse && isDeviceOn(before, id) && !isDeviceOn(after, id);
  });

const failsRaidSet = (before: World, after: World): boolean =>
  listRaidDisks(before).some(
    (disk) =>
      isDeviceOn(before, disk.array) &&
      getRaidState(before, disk) !== 'Failed' &&
      deriveRaidState(after, disk) === 'Failed',
  );

const cutsOffMountedDisk = (before: World, after: World): boolean =>
  rows(before, 'disk').some(({ id }) =>
    listNodesWithDiskMounted(before, id).some((node) => !hasStoragePath(after, node, id)),
  );

/** Whether the part is working and no redundancy covers its removal (HW-5, HW-20, HW-21, HW-23, HW-30). */
export function isRemovalUnsafe(world: World, part: Part): boolean {
  if (!isPartWorking(world, part)) return false;
  if (part.kind === 'battery')
    return isDeviceOn(world, part.device) && world.entities.device[part.device]?.cacheDisabled !== true;
  const trial = new Tx(world, { kind: 'start' });
  partBehaviors[part.kind].remove(trial, part);
  return [stopsDevice, failsRaidSet, cutsOffMountedDisk].some((harms) => harms(world, trial.world));
}
