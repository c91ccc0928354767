import { z } from 'zod/mini';
import { must, type Refusal, refuseIf } from '../../core/checks.ts';
import { type Reason, refused } from '../../core/reasons.ts';
import { evsNamed, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { reachesDirectory } from '../../windows/network.ts';
import { exchangeServers, hasSystemManager } from '../exchange-servers.ts';
import {
  dataLettersOf,
  letterOfPath,
  type PlacedStore,
  storageGroupNamed,
  storeNamed,
  storesOf,
} from '../stores.ts';
import type { ExchangeVirtualServer, StorageGroup } from '../world.ts';

/** Identifies a storage group in a command. `node` is the computer that runs Exchange System Manager. */
export interface StorageGroupFields {
  readonly node: string;
  readonly server: string;
  readonly storageGroup: string;
}

/** Identifies a store in a command. */
export interface StoreFields extends StorageGroupFields {
  readonly store: string;
}

const word = z.string().check(z.minLength(1));

/** The schema shape for `StorageGroupFields`. */
export const groupFields = { node: word, server: word, storageGroup: word };
/** The schema shape for `StoreFields`. */
export const storeFields = { ...groupFields, store: word };

/**
 * Checks that `node` can run Exchange System Manager and reach Active Directory, and that `server` exists.
 */
export function managedServer(world: World, node: string, server: string): Refusal {
  const deaf = runningNode(world, node);
  if (deaf !== null) return deaf;
  const computer = theNode(world, node);
  return (
    refuseIf(!hasSystemManager(computer), 'exchange.noSystemManager', { node }) ??
    refuseIf(!reachesDirectory(world, computer.id), 'directory.unreachable') ??
    refuseIf(!exchangeServers(world).some(({ name }) => sameName(name, server)), 'server.unknown', { server })
  );
}

/** Returns the EVS named in a validated command. Throws if it does not exist. */
export const theServer = (world: World, name: string): ExchangeVirtualServer => must(evsNamed(world, name));

export function knownStorageGroup(world: World, server: string, storageGroup: string): Refusal {
  const found = storageGroupNamed(theServer(world, server), storageGroup);
  return refuseIf(found === undefined, 'storageGroup.unknown', { server, storageGroup });
}

/** Returns the storage group named in a validated command. Throws if it does not exist. */
export const theStorageGroup = (world: World, server: string, name: string): StorageGroup =>
  must(storageGroupNamed(theServer(world, server), name));

/** Checks that both the storage group and the store exist. */
export function knownStore(world: World, server: string, storageGroup: string, store: string): Refusal {
  return (
    knownStorageGroup(world, server, storageGroup) ??
    refuseIf(storeNamed(theServer(world, server), storageGroup, store) === undefined, 'store.unknown', {
      server,
      store,
    })
  );
}

/** Returns the store named in a validated command. Throws if it does not exist. */
export const theStore = (world: World, server: string, storageGroup: string, store: string): PlacedStore =>
  must(storeNamed(theServer(world, server), storageGroup, store));

/**
 * Checks that a data path is absolute and is on a disk that the server's System Attendant depends on (E-4,
 * E-32). This also prevents two servers from sharing a disk (E-2).
 */
export function dataPathRefusal(world: World, server: string, path: string): Refusal {
  const isWhole = /^[A-Za-z]:\\[^"*?<>|/:]+$/.test(path) && !path.endsWith('\\');
  if (!isWhole) return refused('path.invalid', { path }) as Refusal;
  const letters = dataLettersOf(world, theServer(world, server));
  return refuseIf(!letters.includes(letterOfPath(path)), 'path.notOnServersDisk', {
    path,
    server,
    letters: letters.map((letter) => `${letter}:`).join(' '),
  });
}

/**
 * Warns if a database would share a disk with its logs, so that one disk failure would destroy both.
 * `change` holds the proposed database path or log path.
 */
export function besideLogs(
  group: StorageGroup,
  change: { readonly database?: string; readonly logPath?: string },
): readonly Reason[] {
  const { database, logPath = group.logPath } = change;
  const databases = database === undefined ? group.stores.map((store) => store.database) : [database];
  const letter = letterOfPath(logPath);
  if (!databases.some((path) => letterOfPath(path) === letter)) return [];
  return [{ reason: 'storageGroup.logsBesideData', params: { letter, storageGroup: group.name } }];
}

/** Checks that `database` is a valid `.edb` path that no other store uses. */
export function databaseRefusal(
  world: World,
  server: string,
  database: string,
  self: PlacedStore['store'] | null,
): Refusal {
  const other = storesOf(theServer(world, server)).find(
    ({ store }) => store !== self && sameName(store.database, database),
  );
  return (
    dataPathRefusal(world, server, database) ??
    refuseIf(!/\\[^\\]+\.edb$/i.test(database), 'path.noDatabase', { path: database }) ??
    refuseIf(other !== undefined, 'path.taken', { path: database, store: other?.store.name ?? '' })
  );
}

/** Rejects the command if GOexchange is maintaining any of these stores (GX-28). */
export function notInMaintenance(stores: readonly PlacedStore['store'][]): Refusal {
  const held = stores.find(({ maintainedBy }) => maintainedBy !== undefined);
  return refuseIf(held !== undefined, 'store.inMaintenance', { store: held?.name ?? '' });
}
