import { z } from 'zod/mini';
import { judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { DeviceId } from '../../core/ids.ts';
import { deviceNamed, nodeNamed, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  canBeTaken,
  listingWarnings,
  restocked,
  shelfDevice,
  shelfOf,
} from '../../hardware/commands/shelf-support.ts';
import { addDevice, addDisk } from '../../hardware/device-building.ts';
import { goodNetbiosName } from '../../windows/commands/computer-checks.ts';
import { addComputer } from '../../windows/fresh-windows.ts';
import { beginNewCharts } from '../room-parts.ts';

/** `unit` is the lowest rack unit that the device occupies. The device starts powered off and uncabled. */
export interface PlaceDevice {
  readonly type: 'placeDevice';
  readonly model: string;
  readonly name: string;
  readonly rack: string;
  readonly unit: number;
}

/** Checks that the rack exists and that the device fits at the requested position. */
function freePlace(world: World, { model, rack, unit }: PlaceDevice): Refusal {
  const { heightUnits } = must(shelfDevice(world, model));
  const devices = rows(world, 'device').filter((device) => device.rack === rack);
  const top = unit + heightUnits - 1;
  const other = devices.find((device) => device.unit <= top && unit < device.unit + device.heightUnits);
  return (
    refuseIf(devices.length === 0, 'rack.unknown', { rack }) ??
    refuseIf(unit < 1 || top > shelfOf(world).units, 'rack.outside', { rack, units: shelfOf(world).units }) ??
    refuseIf(other !== undefined, 'rack.occupied', { rack, other: other?.name ?? '' })
  );
}

function freeName(world: World, name: string): Refusal {
  const isTaken = deviceNamed(world, name) !== undefined || nodeNamed(world, name) !== undefined;
  return goodNetbiosName(name) ?? refuseIf(isTaken, 'name.taken', { name });
}

function addDisks(tx: Tx, array: DeviceId, disksMb: readonly number[]): void {
  const highest = rows(tx.world, 'disk').reduce((most, { number }) => Math.max(most, number), 0);
  for (const [index, sizeMb] of disksMb.entries())
    addDisk(tx, { array, number: highest + 1 + index, sizeMb, dynamic: false });
}

/**
 * Installs a device from the parts shelf in a rack. A server comes with Windows installed but is not joined
 * to a domain. A storage array comes with its disks (L-60, L-61).
 */
export const placeDevice: CommandSpec<PlaceDevice> = {
  type: 'placeDevice',
  schema: () =>
    z.strictObject({
      model: z.string().check(z.minLength(1)),
      name: z.string(),
      rack: z.string().check(z.minLength(1)),
      unit: z.int(),
    }),
  place: 'Rack room ▸ Parts shelf ▸ Install in rack',
  query(world, command) {
    const part = shelfDevice(world, command.model);
    const verdict = judge([
      () => canBeTaken(part),
      () => freeName(world, command.name),
      () => freePlace(world, command),
    ]);
    return verdict.ok ? { ok: true, warnings: listingWarnings(must(part).listing) } : verdict;
  },
  execute(tx, { model, name, rack, unit }) {
    const part = must(shelfDevice(tx.world, model));
    const { deviceKind, heightUnits, ports, uplink, listing, slots, edition, windowsComponents } = part;
    const id = addDevice(tx, {
      name,
      model,
      rack,
      unit,
      deviceKind,
      heightUnits,
      ports,
      uplink,
      switchedOn: false,
      ...(listing === 'cluster' ? {} : { listing }),
      ...(slots === 0 ? {} : { slots }),
    });
    tx.patch('device', id, { fromShelf: true });
    if (deviceKind === 'server')
      addComputer(tx, { name, device: name, edition, windowsComponents, domain: null });
    addDisks(tx, id, part.disksMb);
    beginNewCharts(tx);
    const shelf = shelfOf(tx.world);
    tx.setShelf({ ...shelf, devices: restocked(shelf.devices, (each) => each.model === model, -1) });
    tx.emit('device.placed', id, { device: name, model, rack, unit });
  },
};
