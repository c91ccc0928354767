import type { World } from '#domain';
import { rows } from '#domain/selectors';
import type { LevelFileInput } from '#levels';
import { defaultStorageArrayDiskSizes } from './editor-play-mode.ts';

/** An edit to a level file. An undefined value deletes the entry. */
export interface LevelEdit {
  readonly path: readonly (string | number)[];
  readonly value: unknown;
}

interface HardwareLists {
  readonly devices: LevelFileInput['devices'];
  readonly cables: NonNullable<LevelFileInput['cables']>;
  readonly disks: NonNullable<LevelFileInput['disks']>;
  readonly computers: LevelFileInput['computers'];
}

/**
 * Returns the edits that make a level start with the hardware in `world`. Unchanged entries are left alone.
 */
export function computeHardwareEdits(world: World, level: LevelFileInput): readonly LevelEdit[] {
  const existing = getHardwareLists(level);
  const devices = rows(world, 'device');
  const isInstalled = (name: string): boolean =>
    devices.some((device) => equalsIgnoreCase(device.name, name));
  const added = devices.filter(
    ({ name }) => !existing.devices.some((device) => equalsIgnoreCase(device.name, name)),
  );
  const cables = rows(world, 'cable').map(({ cableKind, from, to }) => ({
    kind: cableKind,
    from,
    to,
  }));
  let disk = Math.max(0, ...existing.disks.map(({ number }) => number));
  return [
    ...computeListEdits('devices', existing.devices, ({ name }) => isInstalled(name), [
      ...added.map(({ name, model, rack, unit }) => ({ name, model, rack, unit, on: true })),
    ]),
    ...computeListEdits(
      'cables',
      existing.cables,
      (cable) => cables.some((other) => isSameCable(other, cable)),
      [...cables.filter((cable) => !existing.cables.some((other) => isSameCable(other, cable)))],
    ),
    ...computeListEdits('disks', existing.disks, ({ array }) => isInstalled(array), [
      ...added
        .filter(({ deviceKind }) => deviceKind === 'storageArray')
        .flatMap(({ name }) =>
          defaultStorageArrayDiskSizes.map((size) => ({ array: name, number: ++disk, size })),
        ),
    ]),
    ...computeListEdits('computers', existing.computers, ({ device }) => isInstalled(device), [
      ...added
        .filter(({ deviceKind }) => deviceKind === 'server')
        .map(({ name }) => ({ name, device: name, edition: 'enterprise', exchangePrerequisites: true })),
    ]),
  ];
}

function getHardwareLists({ devices, cables = [], disks = [], computers }: LevelFileInput): HardwareLists {
  return { devices, cables, disks, computers };
}

/** Returns deletions, last to first so that indexes stay valid, followed by additions. */
function computeListEdits<T>(
  key: string,
  list: readonly T[],
  shouldKeep: (item: T) => boolean,
  added: readonly unknown[],
): readonly LevelEdit[] {
  const removedIndexes = list.flatMap((item, index) => (shouldKeep(item) ? [] : [index])).toReversed();
  const remainingCount = list.length - removedIndexes.length;
  if (remainingCount === 0 && added.length > 0) return [{ path: [key], value: added }];
  return [
    ...removedIndexes.map((index) => ({ path: [key, index], value: undefined })),
    ...added.map((value, index) => ({ path: [key, remainingCount + index], value })),
  ];
}

const equalsIgnoreCase = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

type Cable = HardwareLists['cables'][number];

const isSameCable = (a: Cable, b: Cable): boolean =>
  a.kind === b.kind &&
  ((equalsIgnoreCase(a.from, b.from) && equalsIgnoreCase(a.to, b.to)) ||
    (equalsIgnoreCase(a.from, b.to) && equalsIgnoreCase(a.to, b.from)));
