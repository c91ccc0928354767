import { type Command, listUnsafeActs, type UnsafeAct, type World } from '#domain';
import {
  areStoresBackedUp,
  canRollForward,
  findEvsByName,
  getMailCompleteness,
  listMailLosses,
  listMissingLogs,
  type MailLoss,
  sameName,
  storesOf,
} from '#domain/selectors';
import { ms } from '#kernel';
import { getWorldAtLogStart } from '../initial-world.ts';
import type { Session } from '../session-types.ts';
import type { MailLossCause } from './counterfactual-types.ts';
import { type LogEntry, listAcceptedEntries } from './replay-without.ts';

interface StoreName {
  readonly server: string;
  readonly storageGroup: string;
  readonly store: string;
}

/** The tools that only inspect a database, and therefore fix nothing. */
const readOnlyTools: readonly string[] = ['integrity', 'checksum', 'checkTables'];

const isSameGroup = (a: Omit<StoreName, 'store'>, b: StoreName): boolean =>
  sameName(a.server, b.server) && sameName(a.storageGroup, b.storageGroup);

const isSameStore = (a: StoreName, b: StoreName): boolean => isSameGroup(a, b) && sameName(a.store, b.store);

function locateStore(world: World, name: StoreName) {
  const evs = findEvsByName(world, name.server);
  if (evs === undefined) return undefined;
  const placed = storesOf(evs).find(({ group, store }) =>
    isSameStore({ server: evs.name, storageGroup: group.name, store: store.name }, name),
  );
  return placed === undefined ? undefined : { evs, ...placed };
}

function getWorldBefore(session: Session, { at }: LogEntry): World {
  const start = getWorldAtLogStart(session);
  return at > start.now ? session.worldAt(ms(at - 1)) : start;
}

/** A bad page alone needs no dismount, because the mailboxes can be moved while the store is mounted. */
function needsRecovery(world: World, name: StoreName): boolean {
  const store = locateStore(world, name)?.store;
  if (store === undefined) return false;
  const fault = store.file?.damaged ?? store.file?.logicalErrors;
  return fault !== undefined || getMailCompleteness(store, world.now) !== 'all';
}

/** Whether a command restores, repairs or replaces a database, which is possible only while it is dismounted. */
function isOfflineWork(command: Command, name: StoreName): boolean {
  if (command.type === 'restoreStore') return isSameStore(command, name);
  if (command.type === 'runDatabaseTool')
    return isSameStore(command, name) && !readOnlyTools.includes(command.tool);
  const isFileCommand = command.type === 'moveDataFile' || command.type === 'deleteDataFile';
  return isFileCommand && sameName(command.server, name.server);
}

/**
 * Lists the dismounts of faulty or incomplete stores that were followed by a restore, repair or database swap.
 * A replay cannot show that they were needed unless the recovery also succeeded. In a run that is still in
 * progress, that work may be yet to come.
 */
export function listRequiredDismounts(session: Session): readonly LogEntry[] {
  const entries = listAcceptedEntries(session);
  const isRunning = session.frame().world.goal.outcome === 'running';
  return entries.filter((entry, index) => {
    const { command: dismount } = entry;
    if (dismount.type !== 'dismountStore') return false;
    const next = entries
      .slice(index + 1)
      .map(({ command }) => command)
      .find(
        (one) => isOfflineWork(one, dismount) || (one.type === 'mountStore' && isSameStore(one, dismount)),
      );
    const isUsed = next === undefined ? isRunning : next.type !== 'mountStore';
    return isUsed && needsRecovery(getWorldBefore(session, entry), dismount);
  });
}

/** Returns the commands before `recovery` that deleted the store's logs or enabled circular logging. */
function findLogRemovals(
  session: Session,
  recovery: LogEntry,
  name: StoreName,
  isHarmful: (removal: LogEntry) => boolean,
): readonly MailLossCause[] {
  return listAcceptedEntries(session).flatMap((entry): readonly MailLossCause[] => {
    const { command, at, seq } = entry;
    const isDeletion = command.type === 'deleteLogFiles';
    const isRemoval = isDeletion || (command.type === 'setStorageGroupProperties' && command.circularLogging);
    if (!isRemoval || seq > recovery.seq || !isSameGroup(command, name) || !isHarmful(entry)) return [];
    return [{ kind: isDeletion ? 'deletedLogs' : 'circularLogging', command, at }];
  });
}

/** A removal is harmless if a backup already contained the logs, or if a later backup made up for it. */
function findRestoreCauses(session: Session, restore: LogEntry, name: StoreName): readonly MailLossCause[] {
  const lacksLogs = ({ at }: LogEntry): boolean => {
    const world = session.worldAt(at);
    const located = locateStore(world, name);
    return located !== undefined && !canRollForward(world, located.evs, located);
  };
  return lacksLogs(restore) ? findLogRemovals(session, restore, name, lacksLogs) : [];
}

/** Returns the repair, and any removal of the logs that the dirty database needed for soft recovery. */
function findRepairCauses(session: Session, repair: LogEntry, name: StoreName): readonly MailLossCause[] {
  const countMissing = (world: World): number => {
    const located = locateStore(world, name);
    const missing = located === undefined ? [] : listMissingLogs(world, located);
    return missing.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  };
  const isHarmful = (removal: LogEntry) =>
    countMissing(session.worldAt(removal.at)) > countMissing(getWorldBefore(session, removal));
  const { command, at } = repair;
  return [...findLogRemovals(session, repair, name, isHarmful), { kind: 'repair', command, at }];
}

/** Whether the last restore of a store ended with its logs creating an empty database again (D-119). */
function wasOverwritten(session: Session, restore: LogEntry, name: StoreName): boolean {
  const last = listAcceptedEntries(session).findLast(
    ({ command }) => command.type === 'restoreStore' && isSameStore(command, name),
  );
  const isRecreation = (event: World['events'][number]) =>
    event.type === 'database.recreated' && event.at > restore.at && isSameStore(event.data, name);
  return last?.seq === restore.seq && session.frame().world.events.some(isRecreation);
}

/** Whether a repair discarded mail that is still missing. Repairing a copy is harmless until a store uses it. */
function hasRepairLostMail(session: Session, losses: readonly MailLoss[], at: number, name: StoreName) {
  const { world } = session.frame();
  const hasDiscarded = (one: World) => locateStore(one, name)?.store.file?.itemsDiscarded === true;
  const repairs = world.events.filter((event) =>
    event.type === 'database.toolFinished'
      ? event.data.tool === 'repair' && isSameStore(event.data, name)
      : event.type === 'database.copyProcessed' && event.data.tool === 'repair',
  );
  const finished = repairs.find((event) => event.at > at);
  if (finished === undefined) return false;
  if (finished.type === 'database.copyProcessed')
    return hasDiscarded(world) && repairs.every(({ type }) => type === 'database.copyProcessed');
  // The mailboxes may have been moved since, and they take the loss with them.
  const isStillMissing = hasDiscarded(world) || losses.some(({ extent }) => extent === 'items');
  return hasDiscarded(session.worldAt(finished.at)) && isStillMissing;
}

function findCauses(
  session: Session,
  losses: readonly MailLoss[],
  entry: LogEntry,
): readonly MailLossCause[] {
  const { command, at } = entry;
  if (command.type === 'restoreStore') {
    const own = losses.filter(
      ({ server, store }) => sameName(server, command.server) && sameName(store, command.store),
    );
    if (own.length > 0 && wasOverwritten(session, entry, command))
      return [{ kind: 'recreated', command, at }];
    return own.some(({ extent }) => extent === 'period') ? findRestoreCauses(session, entry, command) : [];
  }
  const isRepair = command.type === 'runDatabaseTool' && command.tool === 'repair';
  return isRepair && hasRepairLostMail(session, losses, at, command)
    ? findRepairCauses(session, entry, command)
    : [];
}

/** Lists the first command of each kind that caused mail to be missing now, in log order. */
export function listMailLossCauses(session: Session): readonly MailLossCause[] {
  const losses = listMailLosses(session.frame().world);
  if (losses.length === 0) return [];
  return listAcceptedEntries(session)
    .flatMap((entry) => findCauses(session, losses, entry))
    .toSorted((a, b) => a.at - b.at)
    .filter((cause, index, all) => all.findIndex(({ kind }) => kind === cause.kind) === index);
}

/** Finds a deletion of logs that left a store unrecoverable until a later backup excused it. */
export function findClosedLogGap(session: Session): UnsafeAct | undefined {
  const { world } = session.frame();
  const counted = listUnsafeActs(world);
  return world.goal.unsafeActs.find((act) => {
    if (act.rule !== 'logsWithoutBackup' || counted.includes(act)) return false;
    const then = session.worldAt(act.at);
    const evs = findEvsByName(then, act.subject);
    return evs !== undefined && !areStoresBackedUp(then, evs, {});
  });
}
