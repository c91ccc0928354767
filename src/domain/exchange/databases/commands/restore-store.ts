import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { Reason } from '../../../core/reasons.ts';
import { sameName } from '../../../core/tables.ts';
import type { World } from '../../../core/world.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import {
  checkDataPath,
  checkServerManageable,
  checkStoreExists,
  checkStoresNotInMaintenance,
  getEvsByName,
  getStoreByName,
  type StoreRefFields,
  storeRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { freeSpaceAtPathMb } from '../../free-space.ts';
import { findUnresolvedStorePath } from '../../store-paths.ts';
import type { LocatedStore } from '../../stores.ts';
import {
  databaseMb,
  folderOfPath,
  getStoreDismountReason,
  isStorageGroupBeingMoved,
  listAllStores,
} from '../../stores.ts';
import { findSavedStore } from '../backup-history.ts';
import { hasMediaProblem } from '../backups.ts';
import { isOnSystemDrive } from '../loose-files.ts';
import { beginRestore, estimateRestoreMs, findRestoreTarget, type RestorePlan } from '../restores.ts';
import { getStoreServiceState } from '../store-host.ts';

/** Restores a store from the backup with the number `backup`, or from the latest normal backup of the store. */
export interface RestoreStore extends StoreRefFields {
  readonly type: 'restoreStore';
  readonly backup?: number;
  /** The temporary location for log and patch files (D-37). */
  readonly folder: string;
  readonly lastRestoreSet: boolean;
  readonly mountAfterRestore?: boolean;
}

function resolve(world: World, command: RestoreStore) {
  const { server, storageGroup, store, folder, lastRestoreSet, mountAfterRestore = false } = command;
  const evs = getEvsByName(world, server);
  const original = getStoreByName(world, server, storageGroup, store);
  const backup = evs.backups.findLast(
    (one) =>
      findSavedStore(one, original) !== undefined &&
      (command.backup === undefined ? one.backupType === 'normal' : one.number === command.backup),
  );
  const saved = backup === undefined ? undefined : findSavedStore(backup, original);
  const placed = findRestoreTarget(evs, original);
  const plan: RestorePlan | undefined =
    saved === undefined || backup?.endedAt === undefined
      ? undefined
      : {
          saved,
          set: { logs: saved.logs, closedAt: backup.endedAt },
          folder,
          lastRestoreSet,
          mountAfterRestore,
        };
  return { evs, backup, plan, target: placed === undefined ? undefined : { evs, ...placed } };
}

/** The folder must not contain logs, databases or the `restore.env` of another store (D-37). */
function checkFolder(world: World, { evs, store }: LocatedStore, folder: string): CheckResult {
  const isInUse = listAllStores(evs).some(
    (other) =>
      sameName(other.group.logPath, folder) ||
      sameName(folderOfPath(other.store.database), folder) ||
      (other.store !== store && sameName(other.store.file?.pendingRestore?.folder ?? '', folder)),
  );
  return (
    (isOnSystemDrive(folder) && /^C:\\[^"*?<>|/:]+$/i.test(folder)
      ? null
      : checkDataPath(world, evs.name, folder)) ??
    rejectIf(isInUse, 'storeRestore.folderNotEmpty', { folder })
  );
}

function checkTarget(world: World, target: LocatedStore, { saved }: RestorePlan): CheckResult {
  const { evs, group, store } = target;
  const params = { store: store.name };
  const path = findUnresolvedStorePath(world, group, store);
  const unavailable =
    rejectIf(getStoreDismountReason(world, evs, target) === null, 'storeRestore.stillMounted', params) ?? // D-35
    rejectIf(isStorageGroupBeingMoved(world, evs, group), 'store.beingMoved', params) ??
    checkStoresNotInMaintenance(world, [store]) ??
    rejectIf(path !== null, 'store.pathLost', { ...params, path: path ?? '' });
  if (unavailable !== null) return unavailable;
  if (saved.image === undefined) {
    const continuesChain =
      store.file?.pendingRestore?.logSignature === saved.logSignature &&
      store.file.signature === saved.signature;
    return rejectIf(!continuesChain, 'storeRestore.fullBackupFirst', params);
  }
  const neededMb = saved.image.file.sizeMb - databaseMb(store);
  return (
    rejectIf(!store.canBeOverwritten, 'storeRestore.notOverwritable', params) ?? // D-36
    rejectIf(freeSpaceAtPathMb(world, store.database) < neededMb, 'file.noSpace', {
      path: store.database,
      neededMb,
    })
  );
}

export const restoreStore: CommandSpec<RestoreStore> = {
  type: 'restoreStore',
  schema: () =>
    z.strictObject({
      ...storeRefSchemaFields,
      backup: z.optional(z.int().check(z.nonnegative())),
      folder: z.string().check(z.maxLength(260)),
      lastRestoreSet: z.boolean(),
      mountAfterRestore: z.optional(z.boolean()),
    }),
  query(world, command) {
    const { node, server, storageGroup, store, folder } = command;
    const known = runChecks([
      () => checkServerManageable(world, node, server),
      () => checkStoreExists(world, server, storageGroup, store),
    ]);
    if (!known.ok) return known;
    const { evs, backup, plan, target } = resolve(world, command);
    const result = runChecks([
      () => rejectIf(plan === undefined, 'storeRestore.noBackup', { store }),
      () => rejectIf(hasMediaProblem(evs, backup?.media), 'storeRestore.tapeFailed'),
      () =>
        rejectIf(getStoreServiceState(world, evs) !== 'running', 'storeRestore.serviceOffline', { server }),
      () => rejectIf(target === undefined, 'storeRestore.notInRecoveryGroup', { store }),
      () => checkTarget(world, assertDefined(target), assertDefined(plan)),
      () => checkFolder(world, assertDefined(target), folder),
    ]);
    if (!result.ok || target === undefined || plan === undefined) return result;
    const warnings: readonly Reason[] = isOnSystemDrive(folder)
      ? [{ reason: 'storeRestore.folderNotShared', params: { folder } }]
      : [];
    return { ok: true, warnings, simSeconds: Math.ceil(estimateRestoreMs(world, target, plan) / 1000) };
  },
  execute(tx, command) {
    const { plan, target } = resolve(tx.world, command);
    beginRestore(tx, getNodeByName(tx.world, command.node), assertDefined(target), assertDefined(plan));
  },
};
