import { z } from 'zod/mini';
import { assertDefined, type CheckResult, checkNameValid, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { portId } from '../../core/ids.ts';
import { findCableAtPort, findDeviceByName, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { getOtherEnd } from '../cabling.ts';
import { isDeviceOn } from '../devices.ts';
import { getWorldWideName, isZoneMember } from '../storage-reachability.ts';
import type { Device, Port, Zone } from '../world.ts';
import { checkDeviceExists } from './device-checks.ts';

/**
 * Replaces a Fibre Channel switch's zones. Port names omit the device prefix. An empty `zones` list disables
 * zoning (T-17).
 */
export interface SetZones {
  readonly type: 'setZones';
  readonly device: string;
  readonly zones: { name: string; ports: string[] }[];
}

function checkZone(device: Device, zone: Zone, earlierZones: readonly Zone[]): CheckResult {
  const unknown = zone.ports.find((port) => {
    const id = portId(device.name, port);
    return !device.ports.includes(id) || port.startsWith('psu');
  });
  return (
    checkNameValid(zone.name, 64) ??
    rejectIf(
      earlierZones.some(({ name }) => sameName(name, zone.name)),
      'zone.nameTaken',
      { zone: zone.name },
    ) ??
    rejectIf(unknown !== undefined, 'zone.portUnknown', { zone: zone.name, socket: unknown ?? '' })
  );
}

/** Records the adapters that are connected to a zone's ports now (HW-26). */
function withWwns(world: World, { name }: Device, zone: Zone): Zone {
  const wwns = zone.ports.flatMap((port) => {
    const cable = findCableAtPort(world, portId(name, port));
    const peer = cable && world.entities.port[getOtherEnd(cable, portId(name, port))];
    return peer === undefined || peer.service === 'removed' ? [] : getWorldWideName(peer);
  });
  return { ...zone, wwns };
}

/** Lists the adapters that are connected to a switch that zones by WWN, but are in none of its zones (HW-26). */
export function listUnzonedAdapters(
  world: World,
  { ports, zones = [], zonesByWwn }: Device,
): readonly Port[] {
  if (!zonesByWwn || zones.length === 0) return [];
  return ports.flatMap((id) => {
    const cable = findCableAtPort(world, id);
    const peer = cable?.cableKind === 'fc' ? world.entities.port[getOtherEnd(cable, id)] : undefined;
    if (peer === undefined || peer.service === 'removed') return [];
    return zones.some((zone) => isZoneMember(zone, id, peer)) ? [] : [peer];
  });
}

/**
 * Replaces the zones on a Fibre Channel switch. Two ports can communicate if they share a zone or if the
 * switch has no zones (T-17).
 */
export const setZones: CommandSpec<SetZones> = {
  type: 'setZones',
  schema: () =>
    z.strictObject({
      device: z.string().check(z.minLength(1)),
      zones: z
        .array(z.strictObject({ name: z.string(), ports: z.array(z.string()).check(z.maxLength(64)) }))
        .check(z.maxLength(16)),
    }),
  query(world, { device: name, zones }) {
    const device = (): Device => assertDefined(findDeviceByName(world, name));
    return runChecks([
      () => checkDeviceExists(world, name),
      () => rejectIf(device().deviceKind !== 'fcSwitch', 'device.noZones', { device: name }),
      () => rejectIf(!isDeviceOn(world, device().id), 'device.notOn', { device: name }),
      ...zones.map((zone, index) => () => checkZone(device(), zone, zones.slice(0, index))),
    ]);
  },
  execute(tx, { device: name, zones }) {
    const device = assertDefined(findDeviceByName(tx.world, name));
    tx.patch('device', device.id, {
      zones: device.zonesByWwn ? zones.map((zone) => withWwns(tx.world, device, zone)) : zones,
    });
    tx.emit('zones.set', device.id, { device: device.name, count: zones.length });
  },
};
