import { judge, must, nameOnly, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { deviceNamed, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import {
  knownDevice,
  restocked,
  shelfOf,
  switchedOff,
  unplugged,
} from '../../hardware/commands/shelf-support.ts';
import { hasButton } from '../../hardware/devices.ts';
import type { Device } from '../../hardware/world.ts';
import { noJob } from '../../windows/commands/computer-checks.ts';
import { notBeingFormatted } from '../../windows/commands/disk-support.ts';
import { computerOn } from '../../windows/computers.ts';
import { diskResource } from '../../windows/storage.ts';
import { dropDevice } from '../room-parts.ts';

export interface RemoveDevice {
  readonly type: 'removeDevice';
  readonly device: string;
}

/**
 * Rejects the removal if the cluster, Exchange or a running job still uses the server or the array's disks.
 */
function notNeeded(world: World, device: Device): Refusal {
  const node = computerOn(world, device.id);
  const isNode =
    node !== undefined && (node.clusterMember || node.staleConfiguration || node.exchange !== null);
  const disks = rows(world, 'disk').filter(({ array }) => array === device.id);
  return (
    refuseIf(isNode, 'device.stillNeeded', { device: device.name }) ??
    (node === undefined ? null : noJob(world, node.name)) ??
    refuseIf(
      disks.some(({ id }) => diskResource(world, id) !== undefined),
      'device.stillNeeded',
      { device: device.name },
    ) ??
    disks.reduce<Refusal>((found, { number }) => found ?? notBeingFormatted(world, number), null)
  );
}

/** Returns a device and its cards to the parts shelf. The device must have come from the shelf. */
export const removeDevice: CommandSpec<RemoveDevice> = {
  type: 'removeDevice',
  schema: () => nameOnly('device'),
  place: 'Rack room ▸ Parts shelf or wiring list ▸ device ▸ Remove from rack',
  query(world, { device: name }) {
    const device = (): Device => must(deviceNamed(world, name));
    return judge([
      () => knownDevice(world, name),
      () => refuseIf(device().fromShelf !== true, 'device.notFromShelf', { device: name }),
      () => (hasButton(device()) ? switchedOff(world, device()) : null),
      () => unplugged(world, name, device().ports),
      () => notNeeded(world, device()),
    ]);
  },
  execute(tx, { device: name }) {
    const device = must(deviceNamed(tx.world, name));
    dropDevice(tx, device.id);
    const shelf = shelfOf(tx.world);
    const cards = (device.cards ?? []).reduce(
      (left, { card }) => restocked(left, (part) => part.card === card, 1),
      shelf.cards,
    );
    tx.setShelf({
      ...shelf,
      devices: restocked(shelf.devices, (part) => part.model === device.model, 1),
      cards,
    });
    tx.emit('device.removed', device.id, { device: device.name });
  },
};
