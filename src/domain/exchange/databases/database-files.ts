import { hours, ms, type SimTime } from '#kernel';
import type { World } from '../../core/world.ts';
import { type StoreWithStorageGroup, storesOf } from '../stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from '../world.ts';
import { defragmentedMb, withFileSize } from './database-sizes.ts';
import { mergeRanges, subtractRanges } from './ranges.ts';
import type { DatabaseCondition } from './store-machine.ts';
import { getCurrentLog, listLogFiles } from './transaction-logs.ts';
import type { DatabaseFile, DatabaseImage, DatabaseUsage, Range } from './world.ts';

/** A time before any mail arrived. A gap that starts here means that the mailboxes were emptied. */
export const BEFORE_ALL_MAIL = ms(-hours(24 * 3650));

/** Whether the Information Store has the database open. */
export const isDatabaseOpen = ({ file }: MessageStore): boolean => file?.openedAtLog !== undefined;

/** Returns what a database needs before it can be mounted. An open database counts as clean. */
export function getDatabaseCondition(file: DatabaseFile | null): DatabaseCondition {
  if (file === null) return 'missing';
  if (file.damaged === true) return 'damaged';
  if (file.pendingRestore !== undefined) return 'restored';
  if (file.streamMb === null) return 'missing';
  return file.requiredLogs === undefined ? 'clean' : 'dirty';
}

/** Whether the files in the store's place are not the database that Active Directory expects (D-62). */
export const hasGuidMismatch = ({ file, databaseGuid }: MessageStore): boolean =>
  file !== null && file.guid !== databaseGuid;

/** Makes a database the store's own, which uses up the permission to overwrite the store (D-36). */
export const withAdoptedDatabase = (store: MessageStore): MessageStore => ({
  ...store,
  canBeOverwritten: false,
  file: store.file && { ...store.file, guid: store.databaseGuid },
});

/** Returns the state that `eseutil /mh` reports (D-74). */
export const getShutdownState = (file: DatabaseFile): 'clean' | 'dirty' =>
  (file.openedAtLog ?? file.requiredLogs ?? file.pendingRestore) === undefined ? 'clean' : 'dirty';

/** Lists the logs that a dirty database requires but that are not in the log folder. */
export function listMissingLogs(world: World, { group, store }: StoreWithStorageGroup): readonly Range[] {
  const required = store.file?.requiredLogs;
  if (required === undefined) return [];
  const isSameSequence = required.signature === group.logs.signature;
  return subtractRanges([required.logs], isSameSequence ? listLogFiles(world, group) : []);
}

/** Returns the time at which the store last received mail, or null if it has never been dismounted. */
export const getLastActiveTime = ({ usage }: MessageStore): SimTime | null => usage.at(-1)?.at ?? null;

/** Lists the periods whose mail the store has received but its present database lacks. */
export function listMailGaps(store: MessageStore, now: SimTime): readonly Range[] {
  const { file } = store;
  const lastActive = getLastActiveTime(store);
  if (file === null) return [[BEFORE_ALL_MAIL, (lastActive ?? now) - 1]];
  if (isDatabaseOpen(store) || lastActive === null) return file.mailGaps;
  return mergeRanges([...file.mailGaps, [file.currentAt, lastActive - 1]]);
}

/** Whether the database was created empty and has not received the old mail since (D-60). */
export const isDialToneDatabase = (file: Pick<DatabaseFile, 'mailGaps'> | null): boolean =>
  file?.mailGaps[0]?.[0] === BEFORE_ALL_MAIL;

/** Returns how much of its mail a store's database holds. */
export function getMailCompleteness(store: MessageStore, now: SimTime): 'all' | 'partLost' | 'none' {
  if (store.file === null || isDialToneDatabase(store.file)) return 'none';
  const lacksItems = store.file.itemsDiscarded === true || store.file.streamMb === null;
  return lacksItems || listMailGaps(store, now).length > 0 ? 'partLost' : 'all';
}

/** Counts the users who can send and receive mail but whose mailboxes are empty (D-63). */
export const countEmptyMailboxes = (evs: ExchangeVirtualServer): number =>
  storesOf(evs).reduce(
    (sum, { store }) => sum + (isDatabaseOpen(store) && isDialToneDatabase(store.file) ? store.mailboxes : 0),
    0,
  );

export const toDatabaseImage = ({ name }: MessageStore, file: DatabaseFile): DatabaseImage => ({
  store: name,
  file,
});

/** Describes an open database as it is now. */
export function toDatabaseUsage(world: World, group: StorageGroup, file: DatabaseFile): DatabaseUsage {
  const { signature, mailGaps, itemsDiscarded, createdInLog, sizeMb, unusedMb } = file;
  return {
    signature,
    mailGaps,
    ...(itemsDiscarded === undefined ? {} : { itemsDiscarded }),
    ...(createdInLog === undefined ? {} : { createdInLog }),
    sizeMb,
    unusedMb,
    logSignature: group.logs.signature,
    log: getCurrentLog(world, group),
    at: world.now,
  };
}

/** Gives a rebuilt database a new signature, so that earlier logs and backups no longer match it (D-81). */
export const withNewSignature = (
  { createdInLog: _created, ...file }: DatabaseFile,
  signature: number,
): DatabaseFile => ({ ...file, signature });

/** Repairs a database at page level. Anything that is unreadable or only in the logs is discarded (D-77). */
export function withPagesRepaired(old: DatabaseFile): DatabaseFile {
  const { damaged, badPage, requiredLogs, pendingRestore, ...file } = old;
  const losesItems = (damaged ?? badPage ?? requiredLogs ?? pendingRestore) !== undefined;
  return losesItems ? { ...file, itemsDiscarded: true } : file;
}

/** Replaces a database with a copy that has no unused space (D-78, GX-30). */
export const withUnusedSpaceRemoved = (file: DatabaseFile): DatabaseFile =>
  withFileSize({ ...file, unusedMb: 0 }, defragmentedMb(file));

export const withLogicalErrors = (
  { logicalErrors: _old, ...file }: DatabaseFile,
  count: number,
): DatabaseFile => (count === 0 ? file : { ...file, logicalErrors: count });

/** Counts a database's unreadable pages. A damaged database has 200 [SIM]. */
export const countPageErrors = ({ damaged, badPage }: DatabaseFile): number =>
  (damaged === true ? 200 : 0) + (badPage === true ? 1 : 0);

/** Returns the space that an offline defragmentation would reclaim. */
export const unusedDatabaseMb = ({ file }: MessageStore): number => file?.unusedMb ?? 0;
