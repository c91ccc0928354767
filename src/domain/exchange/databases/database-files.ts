import { hours, ms, type SimTime } from '#kernel';
import { resourceChartId } from '../../core/charts.ts';
import type { World } from '../../core/world.ts';
import { findInformationStore } from '../exchange-resources.ts';
import { databaseMb, type StoreWithStorageGroup, storesOf } from '../stores.ts';
import type { ExchangeVirtualServer, MessageStore } from '../world.ts';
import { mergeRanges, subtractRanges } from './ranges.ts';
import { getCheckpointLog, getCurrentLog, getLogStream, listLogFiles } from './transaction-logs.ts';
import type { DatabaseFile, DatabaseImage, DatabaseUsage, Range } from './world.ts';

/** A time before any mail arrived. A gap that starts here means that the mailboxes were emptied. */
export const BEFORE_ALL_MAIL = ms(-hours(24 * 3650));

/**
 * Returns the state of a store's database, or undefined if its files are missing. The database of an
 * untracked group is healthy, and it is dirty only if the Information Store did not stop cleanly.
 */
export function getDatabaseFile(
  world: World,
  evs: ExchangeVirtualServer,
  { group, store }: StoreWithStorageGroup,
): DatabaseFile | undefined {
  if (store.file !== undefined || store.filesMissing === true) return store.file;
  const service = findInformationStore(world, evs);
  const hasCrashed = service !== undefined && world.charts[resourceChartId(service.id)]?.context.unclean;
  const file = { signature: 0, currentAt: world.now };
  if (group.logs !== undefined || hasCrashed !== true || store.dismounted === true) return file;
  const logs: Range = [getCheckpointLog(world, group), getCurrentLog(world, group)];
  return { ...file, requiredLogs: { signature: 0, logs } };
}

/** Whether the Information Store has the database open. Always false for an untracked group. */
export const isDatabaseOpen = ({ file }: MessageStore): boolean => file?.openedAtLog !== undefined;

/** Whether the files in the store's place are not the database that Active Directory expects (D-62). */
export const hasGuidMismatch = ({ file, databaseGuid = 0 }: MessageStore): boolean =>
  file !== undefined && (file.guid ?? 0) !== databaseGuid;

/** Makes a database the store's own, which uses up the permission to overwrite the store (D-36). */
export function withAdoptedDatabase({ canBeOverwritten: _allowed, ...store }: MessageStore): MessageStore {
  if (store.file === undefined || !hasGuidMismatch(store)) return store;
  return { ...store, file: { ...store.file, guid: store.databaseGuid ?? 0 } };
}

/** Returns the state that `eseutil /mh` reports (D-74). */
export const getShutdownState = (file: DatabaseFile): 'clean' | 'dirty' =>
  (file.openedAtLog ?? file.requiredLogs ?? file.pendingRestore) === undefined ? 'clean' : 'dirty';

/** Lists the logs that a dirty database requires but that are not in the log folder. */
export function listMissingLogs(world: World, { group, store }: StoreWithStorageGroup): readonly Range[] {
  const required = store.file?.requiredLogs;
  if (required === undefined) return [];
  const isSameSequence = required.signature === getLogStream(world, group).signature;
  return subtractRanges([required.logs], isSameSequence ? listLogFiles(world, group) : []);
}

/** Returns the time at which the store last received mail, or null if it has never been dismounted. */
export const getLastActiveTime = ({ usage }: MessageStore): SimTime | null => usage?.at(-1)?.at ?? null;

/** Lists the periods whose mail the store has received but its present database lacks. */
export function listMailGaps(store: MessageStore, now: SimTime): readonly Range[] {
  const { file } = store;
  const lastActive = getLastActiveTime(store);
  if (store.filesMissing === true) return [[BEFORE_ALL_MAIL, (lastActive ?? now) - 1]];
  if (file === undefined || isDatabaseOpen(store) || lastActive === null) return file?.mailGaps ?? [];
  return mergeRanges([...(file.mailGaps ?? []), [file.currentAt, lastActive - 1]]);
}

/** Whether the database was created empty and has not received the old mail since (D-60). */
export const isDialToneDatabase = (file: DatabaseFile | undefined): boolean =>
  file?.mailGaps?.[0]?.[0] === BEFORE_ALL_MAIL;

/** Returns how much of its mail a store's database holds. */
export function getMailCompleteness(store: MessageStore, now: SimTime): 'all' | 'partLost' | 'none' {
  if (store.filesMissing === true || isDialToneDatabase(store.file)) return 'none';
  return listMailGaps(store, now).length > 0 || store.file?.itemsDiscarded === true ? 'partLost' : 'all';
}

/** Counts the users who can send and receive mail but whose mailboxes are empty (D-63). */
export const countEmptyMailboxes = (evs: ExchangeVirtualServer): number =>
  storesOf(evs).reduce(
    (sum, { store }) => sum + (isDatabaseOpen(store) && isDialToneDatabase(store.file) ? store.mailboxes : 0),
    0,
  );

export const withDatabaseSize = (store: MessageStore, sizeMb: number): MessageStore => ({
  ...store,
  extraMb: sizeMb - databaseMb({ mailboxes: store.mailboxes }),
});

export function toDatabaseImage(store: MessageStore, file: DatabaseFile): DatabaseImage {
  const image = { store: store.name, sizeMb: databaseMb(store), file };
  return store.damaged === true ? { ...image, damaged: true } : image;
}

/** Describes an open database as it is now. */
export function toDatabaseUsage(
  world: World,
  { group, store }: StoreWithStorageGroup,
  file: DatabaseFile,
): DatabaseUsage {
  const { signature, mailGaps, itemsDiscarded } = file;
  return {
    signature,
    ...(mailGaps === undefined ? {} : { mailGaps }),
    ...(itemsDiscarded === undefined ? {} : { itemsDiscarded }),
    sizeMb: databaseMb(store),
    logSignature: getLogStream(world, group).signature,
    log: getCurrentLog(world, group),
    at: world.now,
  };
}

/** Removes a store's database files, which leaves it dismounted. */
export function withoutDatabase(store: MessageStore): MessageStore {
  const { file: _file, damaged: _damaged, halfFileMb: _half, ...rest } = store;
  return { ...rest, dismounted: true, filesMissing: true };
}

/** Puts a database in place of a store's files. The store remains dismounted. */
export function withDatabase(store: MessageStore, { sizeMb, file, damaged }: DatabaseImage): MessageStore {
  const { filesMissing: _missing, ...rest } = withoutDatabase(store);
  return withDatabaseSize({ ...rest, file, ...(damaged === undefined ? {} : { damaged }) }, sizeMb);
}

/** Gives a rebuilt database a new signature, so that earlier logs and backups no longer match it (D-81). */
export const withNewSignature = (store: MessageStore, signature: number): MessageStore =>
  store.file === undefined ? store : { ...store, file: { ...store.file, signature } };

/** Repairs a database at page level. Anything that is unreadable or only in the logs is discarded (D-77). */
export function withPagesRepaired({ damaged, ...store }: MessageStore): MessageStore {
  if (store.file === undefined) return store;
  const { badPage, requiredLogs, pendingRestore, ...file } = store.file;
  const losesItems = (damaged ?? badPage ?? requiredLogs ?? pendingRestore) !== undefined;
  return { ...store, file: losesItems ? { ...file, itemsDiscarded: true } : file };
}

/**
 * Returns the unused space in a database: 15% of its size, unless it is empty or has been defragmented [SIM].
 */
export const unusedDatabaseMb = (store: MessageStore): number =>
  store.defragmented === true || store.mailboxes === 0 ? 0 : Math.trunc((databaseMb(store) * 15) / 100);

/** Replaces the database with a copy that has no unused space (D-78, GX-30). */
export const withDefragmentedDatabase = ({ halfFileMb: _half, ...old }: MessageStore): MessageStore => ({
  ...old,
  defragmented: true,
  extraMb: (old.extraMb ?? 0) - unusedDatabaseMb(old),
});

export const getPartialCopyPath = ({ database }: MessageStore): string =>
  database.replace(/[^\\]*$/, 'tempdfrg-$&');

/** Leaves the partial file of an interrupted defragmentation next to the intact database (D-83, GX-48). */
export const withPartialCopy = (store: MessageStore, fraction: number): MessageStore => ({
  ...store,
  halfFileMb: Math.ceil((databaseMb(store) - unusedDatabaseMb(store)) * fraction),
});
