import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listSourcesWithoutHeadroom } from '../../hardware/power/watts.ts';
import type { PartState } from '../../repair/kinds/part-behavior.ts';
import { getPartState } from '../../repair/parts.ts';
import { getRaidState, listRaidDisks, type RaidState } from '../../repair/raid/raid-sets.ts';
import { listDeviceParts } from '../../repair/slots.ts';
import type { WeaknessSpec } from './weakness.ts';

const listPartsIn = (world: World, ...states: readonly PartState[]): readonly string[] =>
  rows(world, 'device')
    .flatMap((device) => listDeviceParts(world, device))
    .flatMap((part) => (states.includes(getPartState(world, part)) ? part.name : []));

/** A part has failed, is about to fail or is missing. Removing a failed part does not change the cause. */
export const partOutOfServiceWeakness: WeaknessSpec = {
  standing: (world) => listPartsIn(world, 'Failed', 'Predictive', 'Absent'),
};

const listLunsIn = (world: World, ...states: readonly RaidState[]): readonly string[] =>
  listRaidDisks(world).flatMap((disk) =>
    states.includes(getRaidState(world, disk)) ? String(disk.number) : [],
  );

/** A LUN's RAID set has lost a drive. Nobody needs to wait for a rebuild before they hand over (HW-4, HW-8). */
export const raidDegradedWeakness: WeaknessSpec = {
  standing: (world) => listLunsIn(world, 'Degraded', 'Rebuilding', 'Failed'),
  isAcceptable: (world, subject) => listLunsIn(world, 'Rebuilding').includes(subject),
};

/** A PDU or UPS could not carry its load if another power source failed (HW-34, HW-35). */
export const noPowerHeadroomWeakness: WeaknessSpec = {
  standing: (world) => listSourcesWithoutHeadroom(world).map(({ name }) => name),
};
