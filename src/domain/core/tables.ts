import type { ClusterNetwork, Group, Resource } from '../cluster/world.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';
import type { Cable, Device, Disk, Port } from '../hardware/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import type { Entities, EntityKind, World } from './world.ts';

/** A row of one of the world's tables. */
export type Row<K extends EntityKind> = Entities[K][keyof Entities[K]];

/** Memoizes a function of an immutable table. Each result is cached until its table is garbage-collected. */
export function memoizeByIdentity<T extends object, R>(compute: (table: T) => R): (table: T) => R {
  const cache = new WeakMap<T, { readonly result: R }>();
  return (table) => {
    const cached = cache.get(table);
    if (cached !== undefined) return cached.result;
    const result = compute(table);
    cache.set(table, { result });
    return result;
  };
}

/** Keeps text that users have typed from accumulating in a long-running server. */
const MAX_MEMOIZED_TEXTS = 1_000;

/** Memoizes a function of a name or address, of which a run uses the same few repeatedly. */
export function memoizeByText<R extends string | number | object | null>(
  compute: (text: string) => R,
): (text: string) => R {
  const cache = new Map<string, R>();
  return (text) => {
    const cached = cache.get(text);
    if (cached !== undefined) return cached;
    const result = compute(text);
    if (cache.size >= MAX_MEMOIZED_TEXTS) cache.clear();
    cache.set(text, result);
    return result;
  };
}

const rowsOf = memoizeByIdentity((table: object): readonly unknown[] => Object.values(table));

/** Returns all rows of a table in insertion order. */
export function rows<K extends EntityKind>(world: World, kind: K): readonly Row<K>[] {
  return rowsOf(world.entities[kind]) as readonly Row<K>[];
}

/** Compares names case-insensitively, as Windows does. */
export function sameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/** Finds a row by name, ignoring case. */
function byName<K extends EntityKind>(world: World, kind: K, name: string): Row<K> | undefined {
  return rows(world, kind).find((row) => sameName((row as { name: string }).name, name));
}

export const findNodeByName = (world: World, name: string): ComputerNode | undefined =>
  byName(world, 'node', name);

export const findDeviceByName = (world: World, name: string): Device | undefined =>
  byName(world, 'device', name);

export const findGroupByName = (world: World, name: string): Group | undefined =>
  byName(world, 'group', name);

export const findResourceByName = (world: World, name: string): Resource | undefined =>
  byName(world, 'resource', name);

export const findNetworkByName = (world: World, name: string): ClusterNetwork | undefined =>
  byName(world, 'network', name);

export const findEvsByName = (world: World, name: string): ExchangeVirtualServer | undefined =>
  byName(world, 'evs', name);

/** Returns a device's ports in panel order. */
export function listDevicePorts(world: World, device: Device): readonly Port[] {
  return device.ports.map((id) => world.entities.port[id]).filter((port) => port !== undefined);
}

/** Returns the cable that is plugged into a port, if any. */
export function findCableAtPort(world: World, port: string): Cable | undefined {
  return rows(world, 'cable').find((cable) => cable.from === port || cable.to === port);
}

export function findDiskByLetter(world: World, letter: string): Disk | undefined {
  if (letter === '') return undefined;
  return rows(world, 'disk').find((disk) => disk.volume !== null && sameName(disk.volume.letter, letter));
}

/** Returns the highest existing serial number plus one. */
export function nextSerial(existing: readonly { readonly serial: number }[]): number {
  return existing.reduce((highest, { serial }) => Math.max(highest, serial), 0) + 1;
}

/** Returns a copy of a row without some of its optional fields, which the world omits while they are not needed. */
export function withoutFields<T extends object, K extends keyof T>(
  row: T,
  ...keys: readonly K[]
): Omit<T, K> {
  return Object.fromEntries(Object.entries(row).filter(([key]) => !keys.includes(key as K))) as Omit<T, K>;
}
