import { listClusterNodes } from '../../cluster/members.ts';
import { findEvsByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import {
  canRollForward,
  findLastBackupTime,
  listRunningBackups,
} from '../../exchange/databases/backup-history.ts';
import { coversEveryDay } from '../../exchange/databases/backup-schedules.ts';
import { listSelectedStores } from '../../exchange/databases/backups.ts';
import { isKeptDismounted } from '../../exchange/databases/store-state.ts';
import {
  holdsData,
  type LocatedStore,
  listAllowedDataDriveLetters,
  logsShareDatabaseDisk,
  storesOf,
} from '../../exchange/stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from '../../exchange/world.ts';
import type { WeaknessSpec } from './weakness.ts';

const listEvsNamesWhere = (
  world: World,
  matches: (evs: ExchangeVirtualServer) => boolean,
): readonly string[] =>
  rows(world, 'evs')
    .filter(matches)
    .map(({ name }) => name);

/** Every server has a "First Storage Group", so the name includes the server. */
const listStorageGroupNamesWhere = (
  world: World,
  matches: (group: StorageGroup) => boolean,
): readonly string[] =>
  rows(world, 'evs').flatMap((evs) =>
    evs.storageGroups.filter(matches).map(({ name }) => `${evs.name}\\${name}`),
  );

const listStoreNamesWhere = (world: World, matches: (located: LocatedStore) => boolean): readonly string[] =>
  rows(world, 'evs').flatMap((evs) =>
    storesOf(evs).flatMap((placed) =>
      holdsData(placed.store) && matches({ evs, ...placed }) ? placed.store.name : [],
    ),
  );

function isBackedUpDaily(evs: ExchangeVirtualServer, store: MessageStore): boolean {
  const jobs = evs.backupSchedules.filter((job) =>
    listSelectedStores(evs, job).some((one) => one.store === store),
  );
  return (
    jobs.some(({ backupType }) => backupType === 'normal') &&
    coversEveryDay(jobs, (ofOneDay) => ofOneDay.length > 0)
  );
}

/** A store has no scheduled normal backup, or no backup of any type on some day of the week (D-21 to D-24). */
export const backupNotScheduledWeakness: WeaknessSpec = {
  standing: (world) =>
    listEvsNamesWhere(
      world,
      (evs) =>
        evs.backupPolicy !== 'nightly' &&
        storesOf(evs).some(({ store }) => holdsData(store) && !isBackedUpDaily(evs, store)),
    ),
};

/** Committed logs are discarded, so a restore cannot roll forward (D-5). */
export const circularLoggingWeakness: WeaknessSpec = {
  standing: (world) => listStorageGroupNamesWhere(world, ({ circularLogging }) => circularLogging === true),
};

const listUnrecoverableStores = (world: World, matches: (located: LocatedStore) => boolean) =>
  listStoreNamesWhere(
    world,
    (one) =>
      findLastBackupTime(one.evs, one) !== null && !canRollForward(world, one.evs, one) && matches(one),
  );

const isBeingBackedUp = ({ evs, store }: LocatedStore): boolean =>
  listRunningBackups(evs).some(
    ({ backupType, stores }) =>
      backupType === 'normal' && stores.some((one) => one.store === store.name && one.problem === undefined),
  );

/**
 * A store's last backup can no longer be rolled forward, because logs are missing or the database has changed
 * (D-40, D-81). A full backup in progress will correct that.
 */
export const backupOutdatedWeakness: WeaknessSpec = {
  standing: (world) =>
    listUnrecoverableStores(world, (one) => one.group.circularLogging !== true && !isBeingBackedUp(one)),
  suspects: (world) => listUnrecoverableStores(world, () => true),
};

/** One disk failure would destroy both a database and its logs. */
export const logsWithDatabaseWeakness: WeaknessSpec = {
  standing: (world) => listStorageGroupNamesWhere(world, logsShareDatabaseDisk),
  isAcceptable(world, subject) {
    const evs = findEvsByName(world, subject.slice(0, subject.indexOf('\\')));
    return evs === undefined || listAllowedDataDriveLetters(world, evs).length < 2;
  },
};

/** A recovery storage group would receive the next restore (D-54). */
export const recoveryGroupLeftWeakness: WeaknessSpec = {
  standing: (world) => listEvsNamesWhere(world, ({ recoveryGroup }) => recoveryGroup !== undefined),
};

/** Public folders are unavailable, and backups skip the store. Downtime counts only mailboxes. */
export const publicStoreDismountedWeakness: WeaknessSpec = {
  standing: (world) =>
    listStoreNamesWhere(world, ({ store }) => store.storeKind === 'public' && isKeptDismounted(world, store)),
};

/** Every backup job of a server runs on the same node, so none runs while that node is down (D-11). */
export const backupOnOneNodeWeakness: WeaknessSpec = {
  standing: (world) =>
    listEvsNamesWhere(world, ({ backupPolicy, backupSchedules: jobs }) => {
      const isTied = jobs.every(({ followsServer }) => followsServer !== true);
      const hasOneNode = new Set(jobs.map(({ node }) => node.toLowerCase())).size === 1;
      return backupPolicy !== 'nightly' && isTied && hasOneNode && listClusterNodes(world).length > 1;
    }),
};

/** A restore to the wrong store would overwrite a production database (D-36). */
export const overwriteAllowedWeakness: WeaknessSpec = {
  standing: (world) => listStoreNamesWhere(world, ({ store }) => store.canBeOverwritten),
};
