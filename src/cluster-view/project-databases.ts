import type { ExchangeVirtualServer, Job, World } from '#domain';
import type { StoreWithStorageGroup } from '#domain/selectors';
import {
  findDiskContainingPath,
  findFileProblem,
  findLastBackupTime,
  freeDiskSpaceMb,
  getBackupState,
  getDismountReason,
  getMailCompleteness,
  getStoreState,
  hasDatabaseJob,
  predictFreeSpaceTime,
  rows,
  storesOf,
  volumeAccessPath,
} from '#domain/selectors';
import { type Disclosure, showsDiskSpace, showsStores } from './disclosure.ts';
import type { DatabaseJobView, LogDiskView, ServerDatabasesView, StoreProblemView } from './view-model.ts';

/**
 * The default job needs no attention, so a server that relies on it appears only when there is other database
 * work. A restricted view never adds a server during the run, because a new gauge would reveal the fault.
 */
function isShown(world: World, evs: ExchangeVirtualServer, { internals }: Disclosure): boolean {
  if (evs.backupPolicy === 'none' || !internals) return evs.backupPolicy === 'none';
  return (
    evs.backups.some((backup) => backup.job !== null || getBackupState(backup) === 'errors') ||
    evs.tapeFailed ||
    storesOf(evs).some(({ store }) => store.file?.badPage === true) ||
    evs.lowSpaceDisks.length > 0 ||
    evs.storageGroups.some(({ logs }) => logs.flood !== undefined) ||
    rows(world, 'job').some((job) => projectJob(evs, job).length > 0)
  );
}

const listShownServers = (world: World, disclosure: Disclosure): readonly ExchangeVirtualServer[] =>
  rows(world, 'evs').filter((evs) => isShown(world, evs, disclosure));

export function projectDatabases(world: World, disclosure: Disclosure): readonly ServerDatabasesView[] {
  if (!showsStores(disclosure)) return [];
  return listShownServers(world, disclosure).map((evs) => {
    const times = storesOf(evs).map((placed) => findLastBackupTime(evs, placed));
    const known = times.filter((time) => time !== null);
    const last = evs.backups.findLast(({ endedAt }) => endedAt !== undefined);
    return {
      name: evs.name,
      fullBackupAt: known.length === 0 || known.length < times.length ? null : Math.min(...known),
      lastBackup:
        last?.endedAt === undefined
          ? null
          : { endedAt: last.endedAt, hasErrors: getBackupState(last) === 'errors' },
      jobs: rows(world, 'job').flatMap((job) => projectJob(evs, job)),
      stores: listStoreProblems(world, evs, disclosure.internals),
    };
  });
}

function projectJob(evs: ExchangeVirtualServer, job: Job): readonly DatabaseJobView[] {
  if (job.state !== 'running' || !('server' in job.payload) || job.payload.server !== evs.name) return [];
  const { startedAt, endsAt } = job;
  const view = (kind: DatabaseJobView['kind'], subject: string) => [{ kind, subject, startedAt, endsAt }];
  if (job.jobKind === 'backUpStores') return view('backup', evs.name);
  if (job.jobKind === 'mergeMailboxes') return view('merge', job.payload.store);
  if (job.jobKind === 'databaseTool') return view(job.payload.tool, job.payload.store);
  if (job.jobKind !== 'restoreStore') return [];
  const { storageGroup, store } = job.payload;
  return view(storageGroup === evs.recoveryGroup?.name ? 'recoveryRestore' : 'restore', store);
}

/** Lists the stores that are dismounted or empty while their server is up, most mailboxes first. */
export function listStoreProblems(
  world: World,
  evs: ExchangeVirtualServer,
  showsCauses: boolean,
): readonly StoreProblemView[] {
  return storesOf(evs)
    .flatMap((placed): readonly StoreProblemView[] => {
      const { name, mailboxes } = placed.store;
      const reason = getDismountReason(world, evs, placed);
      if (reason === 'serverDown' || hasDatabaseJob(world, placed.store)) return [];
      if (reason !== null)
        return [{ name, mailboxes, problem: showsCauses ? findCause(world, evs, placed) : 'dismounted' }];
      const isEmpty = mailboxes > 0 && getMailCompleteness(placed.store, world.now) === 'none';
      return isEmpty ? [{ name, mailboxes, problem: 'empty' }] : [];
    })
    .toSorted((a, b) => b.mailboxes - a.mailboxes);
}

const problemByState: Readonly<Record<string, StoreProblemView['problem']>> = {
  'dismounted.damaged': 'damaged',
  'dismounted.missing': 'filesMissing',
  'dismounted.restored': 'needsHardRecovery',
};

const problemByReason: Readonly<Record<string, StoreProblemView['problem']>> = {
  'database.logMissing': 'logMissing',
  'database.driveFull': 'dataDriveFull',
};

function findCause(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): StoreProblemView['problem'] {
  if (placed.group.halted === true) return 'logDriveFull';
  return (
    problemByState[getStoreState(world, placed.store)] ??
    problemByReason[findFileProblem(world, evs, placed)?.reason ?? ''] ??
    'dismounted'
  );
}

/** Returns the current space on the disks that hold the logs. No console predicts when a disk fills up. */
export function projectLogDisks(world: World, disclosure: Disclosure): readonly LogDiskView[] {
  if (!showsDiskSpace(disclosure)) return [];
  const disks = listShownServers(world, disclosure)
    .flatMap(({ storageGroups }) => storageGroups)
    .flatMap(({ logPath }) => findDiskContainingPath(world, logPath) ?? []);
  return [...new Set(disks)].map((disk) => {
    const freeMb = freeDiskSpaceMb(world, disk);
    const fullAt = disclosure.internals && freeMb > 0 ? predictFreeSpaceTime(world, disk, 0) : null;
    return { id: disk.id, path: volumeAccessPath(world, disk), sizeMb: disk.sizeMb, freeMb, fullAt };
  });
}
