import { listClusterNodes } from '../../cluster/members.ts';
import type { DiskId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Entities, World } from '../../core/world.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { listCurrentArrays } from '../../hardware/mirrors.ts';
import type { Device } from '../../hardware/world.ts';
import { computerState, findComputerByDevice } from '../../windows/computers.ts';
import { isDiskVisible, listNodesWithDiskMounted } from '../../windows/storage.ts';
import type { RuleViolation } from './unsafe-act.ts';

/** Whether a disk is mounted, or a running cluster node could bring it online at any moment. */
const isDiskInUse = (world: World, disk: DiskId): boolean =>
  listNodesWithDiskMounted(world, disk).length > 0 ||
  listClusterNodes(world).some(
    ({ id }) => computerState(world, id) === 'running' && isDiskVisible(world, id, disk),
  );

/** Whether the device is a responsive server, or a storage array with a disk in use. */
function isInUse(world: World, { id, deviceKind }: Device): boolean {
  const computer = findComputerByDevice(world, id);
  if (computer !== undefined) return computerState(world, computer.id) === 'running';
  return (
    deviceKind === 'domainController' ||
    rows(world, 'disk').some((disk) => listCurrentArrays(disk).includes(id) && isDiskInUse(world, disk.id))
  );
}

/** Returns a violation if this change to the hardware would cut the power to a device that is in use. */
export function findPowerCut(world: World, change: Partial<Entities>): RuleViolation | null {
  const changed = { ...world, entities: { ...world.entities, ...change } };
  const [device, ...others] = rows(world, 'device').filter(
    (one) => isDeviceOn(world, one.id) && !isDeviceOn(changed, one.id) && isInUse(world, one),
  );
  if (device === undefined) return null;
  const otherSubjects = others.map(({ name }) => name);
  return { rule: 'powerCut', subject: device.name, ...(others.length > 0 && { otherSubjects }) };
}
