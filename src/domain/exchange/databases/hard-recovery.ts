import { ms, seconds } from '#kernel';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { databaseMb, findOriginalStore, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { isDatabaseOpen, toDatabaseUsage, withDatabaseSize } from './database-files.ts';
import { describeStore } from './mounting.ts';
import { intersectRanges, mergeRanges } from './ranges.ts';
import { updateStore } from './tracking.ts';
import { getLogStream, listLogFiles } from './transaction-logs.ts';
import type { DatabaseFile, DatabaseUsage, Range } from './world.ts';

/** Replaying a day's 200 logs takes 10 minutes (D-107). */
export const LOG_REPLAY_MS = seconds(3);

/** The outcome of hard recovery: the recovered database, or the logs whose absence stops it (D-42). */
export type ReplayOutcome =
  | { readonly logs: number; readonly file: DatabaseFile; readonly sizeMb?: number }
  | { readonly logs: number; readonly gap: Range };

/** Returns the point at which a database last served the store's mailboxes. */
function findEndOfUse(
  world: World,
  { group, store }: StoreWithStorageGroup,
  signature: number,
): DatabaseUsage | undefined {
  if (!isDatabaseOpen(store) || store.file?.signature !== signature)
    return store.usage?.find((one) => one.signature === signature);
  return toDatabaseUsage(world, { group, store }, store.file);
}

/**
 * Replays the restored logs, and then those in the original storage group's log folder (D-40). With circular
 * logging or `restoredLogsOnly`, recovery ends with the backup (D-5, D-41).
 */
export function planLogReplay(
  world: World,
  original: StoreWithStorageGroup | undefined,
  { pendingRestore, ...file }: DatabaseFile,
  restoredLogsOnly = false,
): ReplayOutcome {
  if (pendingRestore === undefined) return { logs: 0, file };
  const { sets, logSignature } = pendingRestore;
  const [full] = sets;
  const end = original === undefined ? undefined : findEndOfUse(world, original, file.signature);
  const lastNeeded = end?.logSignature === logSignature ? end.log : Number.MAX_SAFE_INTEGER;
  const usesLogFolder =
    original !== undefined &&
    !restoredLogsOnly &&
    original.group.circularLogging !== true &&
    getLogStream(world, original.group).signature === logSignature;
  const available = mergeRanges([
    ...sets.map(({ logs }) => logs),
    ...(usesLogFolder ? listLogFiles(world, original.group) : []),
  ]);
  const [unbroken = full.logs, afterGap] = intersectRanges(available, [[full.logs[0], lastNeeded]]);
  const [first, last] = unbroken;
  const logs = last - first + 1;
  if (afterGap !== undefined) return { logs, gap: [last + 1, afterGap[0] - 1] };
  const anchor = sets.reduce((best, set) => (set.logs[1] > best.logs[1] && set.logs[1] <= last ? set : best));
  const currentAt = end?.at ?? anchor.closedAt;
  if (end !== undefined && last === lastNeeded) {
    // The logs also contain the mailbox moves and merges since the backup.
    const { sizeMb, logSignature: _sequence, log: _log, at: _at, ...contents } = end;
    const { mailGaps: _gaps, itemsDiscarded: _items, ...rest } = file;
    return { logs, sizeMb, file: { ...rest, ...contents, currentAt } };
  }
  // The logs after the last restored one are assumed to have been written at a constant rate [SIM].
  const share = (last - anchor.logs[1]) / (lastNeeded - anchor.logs[1]);
  const reachedAt = ms(anchor.closedAt + Math.floor((currentAt - anchor.closedAt) * share));
  const mailGaps = mergeRanges([...(file.mailGaps ?? []), [reachedAt, currentAt - 1]]);
  return { logs, file: { ...file, currentAt, ...(mailGaps.length === 0 ? {} : { mailGaps }) } };
}

/** Runs hard recovery on a restored database. Returns null, or a failure code if the logs have a gap. */
export function hardRecover(
  tx: Tx,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
  restoredLogsOnly?: boolean,
): string | null {
  if (placed.store.file === undefined) return 'exchange.storeUnavailable';
  const outcome = planLogReplay(
    tx.world,
    findOriginalStore(evs, placed),
    placed.store.file,
    restoredLogsOnly,
  );
  const names = describeStore(tx.world, evs, placed);
  if ('gap' in outcome) {
    tx.emit('logs.gapFound', evs.id, { ...names, first: outcome.gap[0], last: outcome.gap[1] }, 'error');
    return 'logGap';
  }
  updateStore(tx, evs.id, placed, (store) =>
    withDatabaseSize({ ...store, file: outcome.file }, outcome.sizeMb ?? databaseMb(store)),
  );
  tx.emit('logs.replayed', evs.id, { ...names, logs: outcome.logs });
  return null;
}
