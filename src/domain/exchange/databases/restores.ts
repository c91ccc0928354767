import { hours, minutes } from '#kernel';
import { assertDefined } from '../../core/checks.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { startJob } from '../../windows/jobs.ts';
import type { ComputerNode, JobOf } from '../../windows/world.ts';
import { findOriginalStore, findStoreByName, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { withAdoptedDatabase, withDatabase } from './database-files.ts';
import { hardRecover, LOG_REPLAY_MS, planLogReplay } from './hard-recovery.ts';
import { describeStore } from './mounting.ts';
import {
  type LocatedStore,
  locateStore,
  lockDatabase,
  type StoreJobFields,
  toStoreJobFields,
  unlockDatabase,
} from './operations.ts';
import { countInRanges } from './ranges.ts';
import { updateStore } from './tracking.ts';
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
  const file = assertDefined(saved.image?.file ?? store.file);
  const sets =
    saved.image === undefined
      ? ([...assertDefined(file.pendingRestore).sets, set] as const)
      : ([set] as const);
  const guid = store.databaseGuid ?? 0;
  return { ...file, guid, pendingRestore: { folder, logSignature: saved.logSignature, sets } };
}

export function estimateRestoreMs(world: World, target: LocatedStore, plan: RestorePlan): number {
  const sizeMb = (plan.saved.image?.sizeMb ?? 0) + countInRanges([plan.set.logs]) * LOG_FILE_MB;
  const { logs } = planLogReplay(world, findOriginalStore(target.evs, target), getRestoredFile(target, plan));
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
  const { image } = plan.saved;
  if (image !== undefined)
    updateStore(tx, target.evs.id, target, (store) =>
      withAdoptedDatabase(withDatabase(store, { ...image, damaged: true })),
    );
  lockDatabase(tx, target, job);
}

export function finishRestoreStore(tx: Tx, { payload, node }: JobOf<'restoreStore'>): string | null {
  const target = unlockDatabase(tx, payload);
  if (target?.store.file === undefined) return 'exchange.serverGone';
  const { evs } = target;
  const file = getRestoredFile(target, payload);
  updateStore(tx, evs.id, target, ({ damaged: _damaged, ...store }) => ({ ...store, file }));
  const names = describeStore(tx.world, evs, target);
  tx.emit('database.restored', evs.id, { ...names, on: tx.get('node', node).name });
  if (!payload.lastRestoreSet) return null;
  const restored = assertDefined(locateStore(tx.world, payload));
  const problem = hardRecover(tx, restored.evs, restored);
  if (problem !== null || !payload.mountAfterRestore) return problem;
  updateStore(tx, evs.id, target, ({ dismounted: _dismounted, ...store }) => store);
  tx.emit('store.mounted', evs.id, toStoreJobFields(target));
  return null;
}
