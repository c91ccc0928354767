import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { DeviceId } from '../../core/ids.ts';
import { findDeviceByName, findNodeByName, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { addDevice, addDisk } from '../../hardware/device-setup.ts';
import { addComputer } from '../../windows/clean-install.ts';
import { checkNetbiosName } from '../../windows/commands/computer-checks.ts';
import { addDomainController, startMissingStatecharts } from '../hardware-lifecycle.ts';
import {
  adjustPartQuantity,
  certificationWarnings,
  checkPartInStock,
  findShelfDevice,
  getPartsShelf,
} from './shelf-support.ts';

/** Installs a device in a rack, powered off and uncabled. `unit` is the lowest rack unit it occupies. */
export interface PlaceDevice {
  readonly type: 'placeDevice';
  readonly model: string;
  readonly name: string;
  readonly rack: string;
  readonly unit: number;
}

/** Checks that the rack exists and that the device fits at the requested position. */
function checkRackSpace(world: World, { model, rack, unit }: PlaceDevice): CheckResult {
  const { heightUnits } = assertDefined(findShelfDevice(world, model));
  const devices = rows(world, 'device').filter((device) => device.rack === rack);
  const top = unit + heightUnits - 1;
  const other = devices.find((device) => device.unit <= top && unit < device.unit + device.heightUnits);
  return (
    rejectIf(devices.length === 0, 'rack.unknown', { rack }) ??
    rejectIf(unit < 1 || top > getPartsShelf(world).units, 'rack.outside', {
      rack,
      units: getPartsShelf(world).units,
    }) ??
    rejectIf(other !== undefined, 'rack.occupied', { rack, other: other?.name ?? '' })
  );
}

function checkDeviceName(world: World, name: string): CheckResult {
  const isTaken = findDeviceByName(world, name) !== undefined || findNodeByName(world, name) !== undefined;
  return checkNetbiosName(name) ?? rejectIf(isTaken, 'name.taken', { name });
}

function addDisks(tx: Tx, array: DeviceId, disksMb: readonly number[]): void {
  const highest = rows(tx.world, 'disk').reduce((max, { number }) => Math.max(max, number), 0);
  for (const [index, sizeMb] of disksMb.entries())
    addDisk(tx, { array, number: highest + 1 + index, sizeMb, dynamic: false });
}

/**
 * Installs a device from the parts shelf in a rack. A server comes with Windows installed but is not joined
 * to a domain. A storage array comes with its disks (L-60, L-61). A domain controller is already promoted [SIM].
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
  query(world, command) {
    const part = findShelfDevice(world, command.model);
    const result = runChecks([
      () => checkPartInStock(part),
      () => checkDeviceName(world, command.name),
      () => checkRackSpace(world, command),
    ]);
    return result.ok ? { ok: true, warnings: certificationWarnings(assertDefined(part).listing) } : result;
  },
  execute(tx, { model, name, rack, unit }) {
    const part = assertDefined(findShelfDevice(tx.world, model));
    const { deviceKind, heightUnits, ports, uplink, listing, slots, edition, windowsComponents } = part;
    const { batteryMs, canMirror, ratingWatts } = part;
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
      ...(batteryMs === undefined ? {} : { batteryMs }),
      ...(ratingWatts === undefined ? {} : { ratingWatts }),
      ...(canMirror === undefined ? {} : { canMirror }),
    });
    const isSiteDown =
      tx.world.sites !== undefined &&
      rows(tx.world, 'device').some((other) => other.rack === rack && other.siteDown);
    tx.patch('device', id, { fromShelf: true, ...(isSiteDown ? { siteDown: true } : {}) });
    if (deviceKind === 'server')
      addComputer(tx, { name, device: name, edition, windowsComponents, domain: null });
    if (deviceKind === 'domainController') addDomainController(tx, id);
    if (part.isFrontEnd === true) tx.setFrontEnds([...(tx.world.frontEnds ?? []), name]);
    addDisks(tx, id, part.disksMb);
    startMissingStatecharts(tx);
    const shelf = getPartsShelf(tx.world);
    tx.setShelf({ ...shelf, devices: adjustPartQuantity(shelf.devices, (each) => each.model === model, -1) });
    tx.emit('device.placed', id, { device: name, model, rack, unit });
  },
};
