import type { World } from '../../core/world.ts';
import type { Bay } from '../../hardware/world.ts';
import { listLostMembers, listRaidDisks, type RaidDisk, survivesLoss } from './raid-sets.ts';

/** Finds the set that a bay was assigned to. A hot spare's bay has none, even while its drive is in use. */
export const findRaidDiskOfBay = (world: World, { array, number }: Bay): RaidDisk | undefined =>
  listRaidDisks(world).find((disk) => disk.array === array && disk.raid.bays.includes(number));

export interface RaidProtection {
  /** The number of members whose data a working drive holds. */
  readonly drives: number;
  /** Which of those drives the set can lose next without failing. */
  readonly canLose: 'any' | 'some' | 'none';
}

export function getRaidProtection(world: World, disk: RaidDisk): RaidProtection {
  const lost = listLostMembers(world, disk);
  const working = disk.raid.bays.filter((member) => !lost.includes(member));
  const { length } = working.filter((member) => survivesLoss(disk.raid, [...lost, member]));
  return {
    drives: working.length,
    canLose: length === 0 ? 'none' : length < working.length ? 'some' : 'any',
  };
}
