import type { World } from '#domain';
import { rows } from '#domain/selectors';
import type { WrittenLevel } from '#levels';
import { newDisks } from './workshop.ts';

/** An edit to a level file. An undefined value deletes the entry. */
export interface LevelEdit {
  readonly path: readonly (string | number)[];
  readonly value: unknown;
}

interface Parts {
  readonly devices: WrittenLevel['devices'];
  readonly cables: NonNullable<WrittenLevel['cables']>;
  readonly disks: NonNullable<WrittenLevel['disks']>;
  readonly computers: WrittenLevel['computers'];
}

/**
 * Returns the edits that make a level start with the hardware in `world`. Unchanged entries are left alone.
 */
export function hardwareEdits(world: World, level: WrittenLevel): readonly LevelEdit[] {
  const there = partsOf(level);
  const devices = rows(world, 'device');
  const isThere = (name: string): boolean => devices.some((device) => same(device.name, name));
  const added = devices.filter(({ name }) => !there.devices.some((device) => same(device.name, name)));
  const cables = rows(world, 'cable').map(({ cableKind, from, to }) => ({
    kind: cableKind,
    from,
    to,
  }));
  let disk = Math.max(0, ...there.disks.map(({ number }) => number));
  return [
    ...changes('devices', there.devices, ({ name }) => isThere(name), [
      ...added.map(({ name, model, rack, unit }) => ({ name, model, rack, unit, on: true })),
    ]),
    ...changes('cables', there.cables, (cable) => cables.some((other) => sameCable(other, cable)), [
      ...cables.filter((cable) => !there.cables.some((other) => sameCable(other, cable))),
    ]),
    ...changes('disks', there.disks, ({ array }) => isThere(array), [
      ...added
        .filter(({ deviceKind }) => deviceKind === 'storageArray')
        .flatMap(({ name }) => newDisks.map((size) => ({ array: name, number: ++disk, size }))),
    ]),
    ...changes('computers', there.computers, ({ device }) => isThere(device), [
      ...added
        .filter(({ deviceKind }) => deviceKind === 'server')
        .map(({ name }) => ({ name, device: name, edition: 'enterprise', exchangePrerequisites: true })),
    ]),
  ];
}

function partsOf({ devices, cables = [], disks = [], computers }: WrittenLevel): Parts {
  return { devices, cables, disks, computers };
}

/** Returns deletions, last to first so that indexes stay valid, followed by additions. */
function changes<T>(
  key: string,
  list: readonly T[],
  stays: (item: T) => boolean,
  added: readonly unknown[],
): readonly LevelEdit[] {
  const gone = list.flatMap((item, index) => (stays(item) ? [] : [index])).toReversed();
  const left = list.length - gone.length;
  if (left === 0 && added.length > 0) return [{ path: [key], value: added }];
  return [
    ...gone.map((index) => ({ path: [key, index], value: undefined })),
    ...added.map((value, index) => ({ path: [key, left + index], value })),
  ];
}

const same = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

type Cable = Parts['cables'][number];

const sameCable = (a: Cable, b: Cable): boolean =>
  a.kind === b.kind &&
  ((same(a.from, b.from) && same(a.to, b.to)) || (same(a.from, b.to) && same(a.to, b.from)));
