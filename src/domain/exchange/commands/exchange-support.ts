import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import { type Reason, rejectedResult } from '../../core/reasons.ts';
import { findEvsByName, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { checkExchangeAdmin } from '../../windows/commands/permission-checks.ts';
import { canReachDomainController } from '../../windows/network.ts';
import { hasDatabaseJob, isInMaintenance } from '../databases/store-state.ts';
import { hasSystemManager, listExchangeVirtualServers } from '../exchange-servers.ts';
import {
  driveLetterOfPath,
  findStorageGroupByName,
  findStoreByName,
  isRecoveryGroup,
  listAllowedDataDriveLetters,
  listAllStores,
  type StoreWithStorageGroup,
} from '../stores.ts';
import type { ExchangeVirtualServer, StorageGroup } from '../world.ts';

/** Identifies a server in a command. `node` is the computer on which the administrator is working. */
export interface ServerRefFields {
  readonly node: string;
  readonly server: string;
}

/** Identifies a storage group in a command. */
export interface StorageGroupRefFields extends ServerRefFields {
  readonly storageGroup: string;
}

/** Identifies a store in a command. */
export interface StoreRefFields extends StorageGroupRefFields {
  readonly store: string;
}

const nonEmptyString = z.string().check(z.minLength(1));

/** The schema shape for `ServerRefFields`. */
export const serverRefSchemaFields = { node: nonEmptyString, server: nonEmptyString };
/** The schema shape for `StorageGroupRefFields`. */
export const storageGroupRefSchemaFields = { ...serverRefSchemaFields, storageGroup: nonEmptyString };
/** The schema shape for `StoreRefFields`. */
export const storeRefSchemaFields = { ...storageGroupRefSchemaFields, store: nonEmptyString };

/** Checks that `node` can run Exchange System Manager and reach Active Directory. */
export function checkSystemManager(world: World, node: string): CheckResult {
  const rejection = checkNodeRunning(world, node);
  if (rejection !== null) return rejection;
  const computer = getNodeByName(world, node);
  return (
    rejectIf(!hasSystemManager(computer), 'exchange.noSystemManager', { node }) ??
    rejectIf(!canReachDomainController(world, computer.id), 'directory.unreachable')
  );
}

/**
 * Checks that `node` can run Exchange System Manager and reach Active Directory, that `server` exists, and
 * that the logged-on user is allowed to change it.
 */
export function checkServerManageable(world: World, node: string, server: string): CheckResult {
  return (
    checkSystemManager(world, node) ??
    rejectIf(
      !listExchangeVirtualServers(world).some(({ name }) => sameName(name, server)),
      'server.unknown',
      { server },
    ) ??
    checkExchangeAdmin(world, node)
  );
}

/** Returns the EVS named in a validated command. Throws if it does not exist. */
export const getEvsByName = (world: World, name: string): ExchangeVirtualServer =>
  assertDefined(findEvsByName(world, name));

/** Most commands do not apply to a recovery storage group (D-52). `anyGroup` accepts one. */
type GroupScope = 'production' | 'anyGroup';

export function checkStorageGroupExists(
  world: World,
  server: string,
  storageGroup: string,
  scope: GroupScope = 'production',
): CheckResult {
  const evs = getEvsByName(world, server);
  const found = findStorageGroupByName(evs, storageGroup);
  return found === undefined
    ? rejectIf(true, 'storageGroup.unknown', { server, storageGroup })
    : rejectIf(scope === 'production' && isRecoveryGroup(evs, found), 'recoveryGroup.notSupported');
}

/** Returns the storage group named in a validated command. Throws if it does not exist. */
export const getStorageGroupByName = (world: World, server: string, name: string): StorageGroup =>
  assertDefined(findStorageGroupByName(getEvsByName(world, server), name));

/** Checks that both the storage group and the store exist. */
export function checkStoreExists(
  world: World,
  server: string,
  storageGroup: string,
  store: string,
  scope?: GroupScope,
): CheckResult {
  return (
    checkStorageGroupExists(world, server, storageGroup, scope) ??
    rejectIf(
      findStoreByName(getEvsByName(world, server), storageGroup, store) === undefined,
      'store.unknown',
      {
        server,
        store,
      },
    )
  );
}

/** Returns the store named in a validated command. Throws if it does not exist. */
export const getStoreByName = (
  world: World,
  server: string,
  storageGroup: string,
  store: string,
): StoreWithStorageGroup => assertDefined(findStoreByName(getEvsByName(world, server), storageGroup, store));

/**
 * Checks that a data path is absolute and is on a disk that the server's System Attendant depends on (E-4,
 * E-32). This also prevents two servers from sharing a disk (E-2).
 */
export function checkDataPath(world: World, server: string, path: string): CheckResult {
  const isAbsolute = /^[A-Za-z]:\\[^"*?<>|/:]+$/.test(path) && !path.endsWith('\\');
  if (!isAbsolute) return rejectedResult('path.invalid', { path }) as CheckResult;
  const letters = listAllowedDataDriveLetters(world, getEvsByName(world, server));
  return rejectIf(!letters.includes(driveLetterOfPath(path)), 'path.notOnServersDisk', {
    path,
    server,
    letters: letters.map((letter) => `${letter}:`).join(' '),
  });
}

/**
 * Warns if a database would share a disk with its logs, so that one disk failure would destroy both.
 * `change` holds the proposed database path or log path.
 */
export function logsOnDatabaseDiskWarnings(
  group: StorageGroup,
  change: { readonly database?: string; readonly logPath?: string },
): readonly Reason[] {
  const { database, logPath = group.logPath } = change;
  const databases = database === undefined ? group.stores.map((store) => store.database) : [database];
  const letter = driveLetterOfPath(logPath);
  if (!databases.some((path) => driveLetterOfPath(path) === letter)) return [];
  return [{ reason: 'storageGroup.logsBesideData', params: { letter, storageGroup: group.name } }];
}

/** Checks that `database` is an `.edb` path on one of the server's disks, used by no store but `self`. */
export function checkDatabasePath(
  world: World,
  server: string,
  database: string,
  self: StoreWithStorageGroup['store'] | null,
  existingFile: 'reject' | 'allow' = 'reject',
): CheckResult {
  const exists = getEvsByName(world, server).looseFiles?.some(({ path }) => sameName(path, database));
  const other = listAllStores(getEvsByName(world, server)).find(
    ({ store }) => store !== self && sameName(store.database, database),
  );
  return (
    checkDataPath(world, server, database) ??
    rejectIf(!/\\[^\\]+\.edb$/i.test(database), 'path.noDatabase', { path: database }) ??
    rejectIf(other !== undefined, 'path.taken', { path: database, store: other?.store.name ?? '' }) ??
    rejectIf(exists === true && existingFile === 'reject', 'file.exists', { path: database })
  );
}

/** Rejects the command if GOexchange (GX-28), a restore or a database tool is using any of these stores. */
export function checkStoresNotInMaintenance(
  world: World,
  stores: readonly StoreWithStorageGroup['store'][],
): CheckResult {
  const locked = stores.find((store) => isInMaintenance(world, store));
  const busy = stores.find((store) => hasDatabaseJob(world, store));
  return (
    rejectIf(locked !== undefined, 'store.inMaintenance', { store: locked?.name ?? '' }) ??
    rejectIf(busy !== undefined, 'database.inUse', { store: busy?.name ?? '' })
  );
}
