import { isPowerSource, listSlots, raidLevelRules } from '#domain/selectors';
import { deviceModels, MAX_BAYS } from './device-models.ts';
import { toRaidSetup } from './hardware-schema.ts';
import type { LevelErrorCollector } from './level-error.ts';
import type { LevelFile } from './level-schema.ts';

type LevelDevice = LevelFile['devices'][number];

const countBays = ({ disks }: LevelFile, { name, hotSpares = [] }: LevelDevice): number =>
  disks.reduce((sum, { array, raid }) => sum + (array === name ? (raid?.drives ?? 0) : 0), hotSpares.length);

/** Lists the names that a fault's `part` target can have. */
export const listPartNames = (level: LevelFile): readonly string[] =>
  level.devices.flatMap((device) => {
    const model = deviceModels[device.model];
    const names = listSlots(model, model.ports, countBays(level, device)).map(
      ({ slot }) => `${device.name}/${slot}`,
    );
    return isPowerSource(model) ? [device.name, ...names] : names;
  });

/** The kinds of device to which each optional key applies. */
const kindsByKey = {
  hotSpares: ['storageArray'],
  zoning: ['fcSwitch'],
  rating: ['powerStrip', 'ups'],
} as const;

/** Checks the drive count of each RAID set and array, and the keys that only some kinds of device can have. */
export function checkParts(level: LevelFile, errors: LevelErrorCollector): void {
  for (const [index, { raid }] of level.disks.entries()) {
    const set = raid && toRaidSetup(raid);
    if (set !== undefined && !raidLevelRules[set.level].allowsCount(set.drives))
      errors.add(['level', 'disks', index, 'raid', 'drives'], 'raid.drives', {
        level: set.level,
        found: set.drives,
      });
  }
  for (const [index, { model, rating }] of level.shelf?.devices.entries() ?? []) {
    const kind = deviceModels[model].deviceKind;
    if (rating !== undefined && !kindsByKey.rating.some((one) => one === kind))
      errors.add(['level', 'shelf', 'devices', index, 'rating'], 'device.kind', {
        name: model,
        kind,
        expected: kindsByKey.rating.join(', '),
      });
  }
  for (const [index, device] of level.devices.entries()) {
    const { name, model } = device;
    const kind = deviceModels[model].deviceKind;
    for (const [key, kinds] of Object.entries<readonly string[]>(kindsByKey))
      if (key in device && !kinds.includes(kind))
        errors.add(['level', 'devices', index, key], 'device.kind', {
          name,
          kind,
          expected: kinds.join(', '),
        });
    const found = countBays(level, device);
    if (found > MAX_BAYS)
      errors.add(['level', 'devices', index], 'raid.bays', { name, found, limit: MAX_BAYS });
  }
}
