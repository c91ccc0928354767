import { chartStatePath, raidSetChartId } from '../../core/charts.ts';
import { memoizeByIdentity } from '../../core/tables.ts';
import type { Entities, World } from '../../core/world.ts';
import type { Bay, Disk, RaidLevel, RaidMember, RaidSet } from '../../hardware/world.ts';
import { getBayChartId, isDriveUsable, listBays } from './drives.ts';

export const raidStates = ['Ok', 'Degraded', 'Rebuilding', 'Failed'] as const;

export type RaidState = (typeof raidStates)[number];

/** A disk that is stored on a RAID set of physical drives. */
export type RaidDisk = Disk & { readonly raid: RaidSet };

export const hasRaidSet = (disk: Disk | undefined): disk is RaidDisk => disk?.raid !== undefined;

const filterRaidDisks = memoizeByIdentity((table: Entities['disk']) =>
  Object.values(table).filter(hasRaidSet),
);

export const listRaidDisks = (world: World): readonly RaidDisk[] => filterRaidDisks(world.entities.disk);

interface RaidLevelRules {
  readonly allowsCount: (drives: number) => boolean;
  /** @param lost the positions of the lost members, counted from 0 */
  readonly survives: (lost: readonly number[]) => boolean;
}

/** HW-1 to HW-3. */
export const raidLevelRules: Readonly<Record<RaidLevel, RaidLevelRules>> = {
  '0': { allowsCount: (drives) => drives >= 2, survives: ({ length }) => length === 0 },
  '1': { allowsCount: (drives) => drives === 2, survives: ({ length }) => length <= 1 },
  '5': { allowsCount: (drives) => drives >= 3, survives: ({ length }) => length <= 1 },
  '6': { allowsCount: (drives) => drives >= 4, survives: ({ length }) => length <= 2 },
  '1+0': {
    allowsCount: (drives) => drives >= 4 && drives % 2 === 0,
    survives: (lost) => new Set(lost.map((position) => Math.floor(position / 2))).size === lost.length,
  },
};

export const isSameMember = (a: RaidMember | undefined, b: RaidMember | undefined): boolean =>
  a !== undefined && a.disk === b?.disk && a.member === b.member;

/** Finds the working drive that holds or receives the data of one member. */
export const findMemberBay = (
  world: World,
  disk: Disk,
  member: number,
  role: 'holds' | 'receives',
): Bay | undefined =>
  listBays(world, disk.array).find(
    (bay) => isSameMember(bay.drive?.[role], { disk: disk.id, member }) && isDriveUsable(world, bay),
  );

/** Lists the members whose data no working drive holds. A rebuilding drive does not count yet (HW-4, HW-17). */
export const listLostMembers = (world: World, disk: RaidDisk): readonly number[] =>
  disk.raid.bays.filter((member) => findMemberBay(world, disk, member, 'holds') === undefined);

export const survivesLoss = ({ level, bays }: RaidSet, lost: readonly number[]): boolean =>
  raidLevelRules[level].survives(lost.map((member) => bays.indexOf(member)));

/** Returns the state that the drives would give the set. A set that has failed stays failed until it is enabled. */
export function deriveRaidState(world: World, disk: RaidDisk): RaidState {
  const lost = listLostMembers(world, disk);
  if (!survivesLoss(disk.raid, lost)) return 'Failed';
  if (lost.length === 0) return 'Ok';
  return lost.some((member) => findMemberBay(world, disk, member, 'receives')) ? 'Rebuilding' : 'Degraded';
}

const statesByPath: Readonly<Record<string, RaidState>> = {
  'serving.healthy': 'Ok',
  'serving.degraded': 'Degraded',
  'serving.rebuilding': 'Rebuilding',
};

export const getRaidState = (world: World, { id }: RaidDisk): RaidState =>
  statesByPath[chartStatePath(world, raidSetChartId(id))] ?? 'Failed';

export const hasFailedRaidSet = (world: World, disk: Disk | undefined): boolean =>
  hasRaidSet(disk) && getRaidState(world, disk) === 'Failed';

/** Whether a parity rebuild slows the disk down (HW-12). */
export const isSlowedByRebuild = (world: World, disk: Disk | undefined): boolean =>
  hasRaidSet(disk) && ['5', '6'].includes(disk.raid.level) && getRaidState(world, disk) === 'Rebuilding';

/** A rebuild takes two minutes for each GB of the set's drive size (HW-11) [SIM]. */
export const getRebuildMs = ({ driveGb }: RaidSet): number => driveGb * 120_000;

/** Returns the start and end of the rebuild that a drive is receiving, or null if there is none. */
export function getRebuildSpan(
  world: World,
  bay: Bay,
): { readonly startedAt: number; readonly endsAt: number } | null {
  const raid = world.entities.disk[bay.drive?.receives?.disk ?? 'disk:']?.raid;
  const endsAt = world.queue.find(({ to }) => to === getBayChartId(bay))?.at;
  return raid === undefined || endsAt === undefined
    ? null
    : { startedAt: endsAt - getRebuildMs(raid), endsAt };
}
