import { deviceId } from '../core/ids.ts';
import { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { addHotSpare, addRaidSet } from '../repair/raid/raid-setup.ts';
import { settleDerivedState } from './engine.ts';
import type { DiskSetup, WorldSetup } from './world-setup.ts';

/** The RAID sets, hot spares and power ratings of hardware that already exists. */
export interface Equipment {
  readonly disks: readonly Pick<DiskSetup, 'number' | 'raid'>[];
  readonly devices: readonly Pick<WorldSetup['devices'][number], 'name' | 'hotSparesGb' | 'ratingWatts'>[];
}

/** An array's bays are filled with its RAID sets in the listed order, and then with its hot spares. */
export function addEquipment(tx: Tx, { disks, devices }: Equipment): void {
  for (const { number, raid } of disks) if (raid !== undefined) addRaidSet(tx, `disk:${number}`, raid);
  for (const { name, hotSparesGb = [], ratingWatts } of devices) {
    for (const sizeGb of hotSparesGb) addHotSpare(tx, deviceId(name), sizeGb);
    if (ratingWatts !== undefined) tx.patch('device', deviceId(name), { ratingWatts });
  }
}

export function withEquipment(world: World, equipment: Equipment): World {
  const tx = new Tx(world, { kind: 'start' });
  addEquipment(tx, equipment);
  settleDerivedState(tx);
  return tx.world;
}
