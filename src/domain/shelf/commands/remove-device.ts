import { findNlbHostByName } from '../../balancing/hosts.ts';
import {
  assertDefined,
  type CheckResult,
  rejectIf,
  runChecks,
  singleNameCommandSchema,
} from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findDeviceByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import {
  checkDeviceExists,
  checkDeviceOff,
  checkPortsUnplugged,
} from '../../hardware/commands/device-checks.ts';
import { hasPowerButton } from '../../hardware/devices.ts';
import type { Device } from '../../hardware/world.ts';
import { checkNoRunningJob } from '../../windows/commands/computer-checks.ts';
import { checkVolumeNotLocked } from '../../windows/commands/disk-support.ts';
import { findComputerByDevice } from '../../windows/computers.ts';
import { findDiskResource } from '../../windows/storage.ts';
import { deleteDevice } from '../hardware-lifecycle.ts';
import { adjustPartQuantity, getPartsShelf } from './shelf-support.ts';

export interface RemoveDevice {
  readonly type: 'removeDevice';
  readonly device: string;
}

/**
 * Rejects the removal if a cluster, Exchange or a running job still uses the server or the array's disks.
 */
function checkDeviceUnused(world: World, device: Device): CheckResult {
  const node = findComputerByDevice(world, device.id);
  const isNode =
    node !== undefined &&
    (node.clusterMember ||
      node.staleConfiguration ||
      node.exchange !== null ||
      findNlbHostByName(world, node.name) !== undefined);
  const isDirectoryServer = rows(world, 'evs').some((evs) => evs.directoryServers?.includes(device.id));
  const holdsOnlyCopy = rows(world, 'disk').some(
    ({ array, mirror }) => mirror?.array === device.id && mirror.stale === array,
  );
  const disks = rows(world, 'disk').filter(({ array }) => array === device.id);
  return (
    rejectIf(isNode || isDirectoryServer || holdsOnlyCopy, 'device.stillNeeded', { device: device.name }) ??
    (node === undefined ? null : checkNoRunningJob(world, node.name)) ??
    rejectIf(
      disks.some(({ id }) => findDiskResource(world, id) !== undefined),
      'device.stillNeeded',
      { device: device.name },
    ) ??
    disks.reduce<CheckResult>((found, { number }) => found ?? checkVolumeNotLocked(world, number), null)
  );
}

/** Returns a device and its cards to the parts shelf. The device must have come from the shelf. */
export const removeDevice: CommandSpec<RemoveDevice> = {
  type: 'removeDevice',
  schema: () => singleNameCommandSchema('device'),
  query(world, { device: name }) {
    const device = (): Device => assertDefined(findDeviceByName(world, name));
    return runChecks([
      () => checkDeviceExists(world, name),
      () => rejectIf(device().fromShelf !== true, 'device.notFromShelf', { device: name }),
      () => (hasPowerButton(device()) ? checkDeviceOff(world, device()) : null),
      () => checkPortsUnplugged(world, name, device().ports),
      () => checkDeviceUnused(world, device()),
    ]);
  },
  execute(tx, { device: name }) {
    const device = assertDefined(findDeviceByName(tx.world, name));
    deleteDevice(tx, device.id);
    const shelf = getPartsShelf(tx.world);
    const cards = (device.cards ?? []).reduce(
      (left, { card }) => adjustPartQuantity(left, (part) => part.card === card, 1),
      shelf.cards,
    );
    tx.setShelf({
      ...shelf,
      devices: adjustPartQuantity(shelf.devices, (part) => part.model === device.model, 1),
      cards,
    });
    tx.emit('device.removed', device.id, { device: device.name });
  },
};
