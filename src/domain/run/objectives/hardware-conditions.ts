import { findCableAtPort, findDeviceByName, listDevicePorts, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { getOtherEnd } from '../../hardware/cabling.ts';
import { getUpsRuntimeMs } from '../../hardware/power/batteries.ts';
import type { Device } from '../../hardware/world.ts';
import type { PartState } from '../../repair/kinds/part-behavior.ts';
import { getPartState } from '../../repair/parts.ts';
import { getRaidState, listRaidDisks } from '../../repair/raid/raid-sets.ts';
import { findPart, listDeviceParts } from '../../repair/slots.ts';
import { findNextToggleTime } from '../faults/flapping.ts';
import type { PlannedFault } from '../goal.ts';
import type { PredicateOf } from '../predicate.ts';
import { type MissingPartCode, type MissingParts, missing, missingUnless } from './missing-part.ts';

const gapsByState: Partial<Record<PartState, MissingPartCode>> = {
  Absent: 'partAbsent',
  Failed: 'partFaulty',
  Predictive: 'partFaulty',
  Starting: 'partStarting',
};

/** Lists the parts that are missing, faulty or not in service yet. `name` is one part, or a device for all of its parts. */
export function listPartGaps(world: World, { name }: PredicateOf<'partsHealthy'>): MissingParts {
  const [device, part] = [findDeviceByName(world, name), findPart(world, name)];
  const parts = device === undefined ? part && [part] : listDeviceParts(world, device);
  if (parts === undefined) return missing('notFound', { name });
  return parts.flatMap((one) => {
    const code = gapsByState[getPartState(world, one)];
    return code === undefined ? [] : missing(code, { part: one.name });
  });
}

export function listRemovalGaps(world: World, { part: name }: PredicateOf<'partRemoved'>): MissingParts {
  const part = findPart(world, name);
  if (part === undefined) return missing('notFound', { name });
  return missingUnless(getPartState(world, part) === 'Absent', 'partInstalled', { part: part.name });
}

export const listRaidGaps = (world: World): MissingParts =>
  listRaidDisks(world).flatMap((disk) => {
    const state = getRaidState(world, disk);
    const code = state === 'Rebuilding' ? 'raidRebuilding' : 'raidIncomplete';
    return missingUnless(state === 'Ok', code, { disk: disk.number });
  });

/** Lists the UPSs whose batteries will be empty before the fault ends (HW-37). */
export function listBatteryGaps(world: World, fault: PlannedFault): MissingParts {
  const remainingMs = (findNextToggleTime(world, fault) ?? Number.POSITIVE_INFINITY) - world.now;
  return rows(world, 'device').flatMap((ups) =>
    missingUnless(
      ups.battery?.state !== 'onBattery' || (getUpsRuntimeMs(world, ups) ?? 0) > remainingMs,
      'batteryTooShort',
      { device: ups.name },
    ),
  );
}

/** Lists the feeds, PDUs and UPSs to which a device's cords lead, directly or not, whether or not they are live. */
export function listPowerSourcesOf(world: World, device: Device): readonly Device[] {
  const sources = new Set([device]);
  // A set's iterator also visits the entries that are added on the way.
  for (const one of sources)
    for (const { id, portKind } of listDevicePorts(world, one)) {
      const cord = portKind === 'inlet' ? findCableAtPort(world, id) : undefined;
      const outlet = cord && world.entities.port[getOtherEnd(cord, id)];
      const source = outlet && world.entities.device[outlet.device];
      if (source !== undefined) sources.add(source);
    }
  return [...sources].slice(1);
}

/** Returns the nearest power source to which each of a device's two or more cords leads. A free inlet leads to none. */
export function findSharedPowerSource(world: World, device: Device): string | undefined {
  const inlets = listDevicePorts(world, device).filter(({ portKind }) => portKind === 'inlet');
  const chains = inlets.map(({ id }) => listPowerSourcesOf(world, { ...device, ports: [id] }));
  return chains[1]?.find((source) => chains.every((chain) => chain.includes(source)))?.name;
}

export function listSupplyGaps(
  world: World,
  { source, includes = [], excludes = [] }: PredicateOf<'sourceSupplies'>,
): MissingParts {
  const wanted = findDeviceByName(world, source);
  if (wanted === undefined) return missing('notFound', { name: source });
  const isSupplied = (name: string): boolean => {
    const device = findDeviceByName(world, name);
    return device !== undefined && listPowerSourcesOf(world, device).includes(wanted);
  };
  return [
    ...includes.flatMap((device) => missingUnless(isSupplied(device), 'notSupplied', { device, source })),
    ...excludes.flatMap((device) => missingUnless(!isSupplied(device), 'stillSupplied', { device, source })),
  ];
}
