import { hours, minutes } from '#kernel';
import type { Tx } from '../../core/tx.ts';
import type { JobOf } from '../../windows/world.ts';
import { updateDatabase, updateGroup } from '../store-updates.ts';
import { databaseMb, findOriginalStore } from '../stores.ts';
import type { MessageStore } from '../world.ts';
import { isDialToneDatabase } from './database-files.ts';
import { withMailAdded } from './database-sizes.ts';
import { describeStore } from './mounting.ts';
import { locateStore, releaseStore, type StoreJobFields } from './operations.ts';
import { intersectRanges } from './ranges.ts';
import { withLogsWritten } from './transaction-logs.ts';
import type { DatabaseFile } from './world.ts';

/** Merging copies one message at a time, at the speed of a mailbox-level backup (D-20) [SIM]. */
const MERGE_MB_PER_HOUR = 6 * 1024;
/** Merged messages lose single-instance storage, so they need more space than before (D-62) [SIM]. */
const MERGE_GROWTH = 1.2;

declare module '../../windows/world.ts' {
  interface JobPayloads {
    /** Identifies the source, which is a store in the recovery storage group. */
    mergeMailboxes: StoreJobFields;
  }
}

export const estimateMergeMs = (source: MessageStore): number =>
  minutes(2) + Math.ceil((databaseMb(source) * hours(1)) / MERGE_MB_PER_HOUR);

/** Returns the amount that a merge adds to the target database and to its logs. Duplicates are skipped. */
export const mergedMb = (source: MessageStore, target: MessageStore): number =>
  isDialToneDatabase(source.file) === isDialToneDatabase(target.file)
    ? 0
    : Math.ceil(databaseMb(source) * MERGE_GROWTH);

/** Returns the target database, which now lacks only the mail that both databases lack. */
function mergeFiles(
  source: DatabaseFile,
  { mailGaps, itemsDiscarded, ...target }: DatabaseFile,
): DatabaseFile {
  const gaps = intersectRanges(mailGaps, [...source.mailGaps, [source.currentAt, Number.MAX_SAFE_INTEGER]]);
  const lacksItems = [source.itemsDiscarded, itemsDiscarded].includes(true);
  const hasIntactCopy = [source, { ...target, mailGaps, ...(itemsDiscarded && { itemsDiscarded }) }].some(
    (file) => file.itemsDiscarded !== true && !isDialToneDatabase(file),
  );
  return {
    ...target,
    mailGaps: gaps,
    ...(lacksItems && !hasIntactCopy ? { itemsDiscarded: true } : {}),
  };
}

/** Copies the mail from a recovered database into the mailboxes of the original store (D-56, D-62). */
export function finishMergeMailboxes(tx: Tx, { payload }: JobOf<'mergeMailboxes'>): string | null {
  releaseStore(tx, payload);
  const source = locateStore(tx.world, payload);
  const target = source === undefined ? undefined : findOriginalStore(source.evs, source);
  if (source?.store.file == null || target?.store.file == null) return 'exchange.serverGone';
  const { evs } = source;
  const addedMb = mergedMb(source.store, target.store);
  const file = { ...mergeFiles(source.store.file, target.store.file), mergedAt: tx.world.now };
  updateDatabase(tx, evs.id, target, () => withMailAdded(file, addedMb));
  updateGroup(tx, evs.id, target.group.name, (group) => withLogsWritten(tx.world, group, addedMb));
  tx.emit('database.merged', evs.id, describeStore(tx.world, evs, target));
  return null;
}
