import { hours, minutes } from '#kernel';
import { assertDefined } from '../../core/checks.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { startJob } from '../../windows/jobs.ts';
import type { ComputerNode, JobOf } from '../../windows/world.ts';
import { updateDatabase, updateStore } from '../store-updates.ts';
import type { LocatedStore } from '../stores.ts';
import { findStoreByName, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { changeDataFiles, withoutFilesAt } from './data-files.ts';
import { withAdoptedDatabase } from './database-files.ts';
import { toStreamingPath } from './database-sizes.ts';
import { hardRecover, LOG_REPLAY_MS, planLogReplay } from './hard-recovery.ts';
import { describeStore } from './mounting.ts';
import { locateStore, releaseStore, type StoreJobFields, toStoreJobFields } from './operations.ts';
import { countInRanges } from './ranges.ts';
import { signalStore } from './store-actions.ts';
import { LOG_FILE_MB } from './transaction-logs.ts';
import type { BackedUpStore, DatabaseFile, RestoredLogs } from './world.ts';

/** The speed of a restore from tape (D-107). */
const RESTORE_MB_PER_HOUR = 24 * 1024;

/** What a restore reads and how it ends. */
export interface RestorePlan {
  readonly saved: NonNullable<BackedUpStore['saved']>;
  readonly set: RestoredLogs;
  /** The temporary location for log and patch files (D-37). */
  readonly folder: string;
  /** Runs hard recovery at the end (D-38). */
  readonly lastRestoreSet: boolean;
  readonly mountAfterRestore: boolean;
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    restoreStore: StoreJobFields & RestorePlan;
  }
}

/** Returns the store that a restore writes to. While a recovery storage group exists, it is there (D-54). */
export const findRestoreTarget = (
  evs: ExchangeVirtualServer,
  original: StoreWithStorageGroup,
): StoreWithStorageGroup | undefined => {
  const { recoveryGroup } = evs;
  if (recoveryGroup === undefined) return original;
  return recoveryGroup.recovers === original.group.name
    ? findStoreByName(evs, recoveryGroup.name, original.store.name)
    : undefined;
};

/** Returns the database as it will be when the backup has been read, before hard recovery. */
function getRestoredFile(
  { store }: StoreWithStorageGroup,
  { saved, set, folder }: RestorePlan,
): DatabaseFile {
  const file = assertDefined(saved.image?.file ?? store.file ?? undefined);
  const sets =
    saved.image === undefined
      ? ([...assertDefined(file.pendingRestore).sets, set] as const)
      : ([set] as const);
  return {
    ...file,
    guid: store.databaseGuid,
    pendingRestore: { folder, logSignature: saved.logSignature, sets },
  };
}

export function estimateRestoreMs(world: World, target: LocatedStore, plan: RestorePlan): number {
  const sizeMb = (plan.saved.image?.file.sizeMb ?? 0) + countInRanges([plan.set.logs]) * LOG_FILE_MB;
  const { logs } = planLogReplay(world, target, getRestoredFile(target, plan));
  return (
    minutes(1) +
    Math.ceil((sizeMb * hours(1)) / RESTORE_MB_PER_HOUR) +
    (plan.lastRestoreSet ? logs * LOG_REPLAY_MS : 0)
  );
}

/** Starts a restore. The database that it overwrites is unusable from now on, even if it fails (D-44). */
export function beginRestore(tx: Tx, node: ComputerNode, target: LocatedStore, plan: RestorePlan): void {
  const steps = plan.lastRestoreSet
    ? (['restore.readMedia', 'restore.replayLogs'] as const)
    : (['restore.readMedia'] as const);
  const payload = { ...toStoreJobFields(target), ...plan };
  const job = startJob(
    tx,
    'restoreStore',
    node.id,
    estimateRestoreMs(tx.world, target, plan),
    steps,
    payload,
  );
  signalStore(tx, target.store, { type: 'RESTORE', job });
  const { image } = plan.saved;
  if (image === undefined) return;
  const stream = { path: toStreamingPath(target.store.database) };
  changeDataFiles(tx, target.evs, (files) => withoutFilesAt(files, [stream]));
  const requiredLogs = { signature: plan.saved.logSignature, logs: plan.set.logs };
  updateStore(tx, target.evs.id, target, (store) =>
    withAdoptedDatabase({ ...store, file: { ...image.file, damaged: true, requiredLogs } }),
  );
}

export function finishRestoreStore(tx: Tx, { payload, node }: JobOf<'restoreStore'>): string | null {
  const target = locateStore(tx.world, payload);
  if (target?.store.file == null) return 'exchange.serverGone';
  const { evs, store } = target;
  updateDatabase(tx, evs.id, target, () => getRestoredFile(target, payload));
  const names = describeStore(tx.world, evs, target);
  tx.emit('database.restored', evs.id, { ...names, on: tx.get('node', node).name });
  const problem = payload.lastRestoreSet
    ? hardRecover(tx, assertDefined(locateStore(tx.world, payload)))
    : null;
  releaseStore(tx, payload);
  if (problem !== null || !payload.lastRestoreSet || !payload.mountAfterRestore) return problem;
  signalStore(tx, store, { type: 'MOUNT' });
  tx.emit('store.mounted', evs.id, toStoreJobFields(target));
  return null;
}
