import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { World } from '../../../core/world.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import { startJob } from '../../../windows/jobs.ts';
import {
  checkServerManageable,
  checkStoreExists,
  checkStoresNotInMaintenance,
  getEvsByName,
  getStoreByName,
  type ServerRefFields,
  serverRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { freeSpaceAtPathMb } from '../../free-space.ts';
import type { LocatedStore } from '../../stores.ts';
import { findOriginalStore, RECOVERY_GROUP_NAME } from '../../stores.ts';
import { isDatabaseOpen } from '../database-files.ts';
import { estimateMergeMs, mergedMb } from '../mailbox-merges.ts';
import { toStoreJobFields } from '../operations.ts';
import { signalStore } from '../store-actions.ts';

/** Merges the mail in a store of the recovery storage group into the original mailboxes (D-56). */
export interface RecoverMailboxData extends ServerRefFields {
  readonly type: 'recoverMailboxData';
  readonly store: string;
}

const locateSource = (world: World, { server, store }: RecoverMailboxData): LocatedStore => ({
  evs: getEvsByName(world, server),
  ...getStoreByName(world, server, RECOVERY_GROUP_NAME, store),
});

function checkStores(world: World, source: LocatedStore): CheckResult {
  const target = findOriginalStore(source.evs, source)?.store;
  if (target === undefined || !isDatabaseOpen(target) || !isDatabaseOpen(source.store))
    return rejectIf(true, 'recoveryGroup.notMounted', { store: source.store.name });
  const neededMb = mergedMb(source.store, target);
  return (
    checkStoresNotInMaintenance(world, [source.store]) ??
    rejectIf(freeSpaceAtPathMb(world, target.database) < neededMb, 'file.noSpace', {
      path: target.database,
      neededMb,
    })
  );
}

export const recoverMailboxData: CommandSpec<RecoverMailboxData> = {
  type: 'recoverMailboxData',
  schema: () => z.strictObject({ ...serverRefSchemaFields, store: z.string().check(z.minLength(1)) }),
  query(world, command) {
    const result = runChecks([
      () => checkServerManageable(world, command.node, command.server),
      () =>
        rejectIf(
          getEvsByName(world, command.server).servicePack === undefined,
          'exchangeUpdate.needsServicePack',
          { evs: command.server },
        ), // Y-26
      () => checkStoreExists(world, command.server, RECOVERY_GROUP_NAME, command.store, 'anyGroup'),
      () => checkStores(world, locateSource(world, command)),
    ]);
    if (!result.ok) return result;
    return { ...result, simSeconds: Math.ceil(estimateMergeMs(locateSource(world, command).store) / 1000) };
  },
  execute(tx, command) {
    const source = locateSource(tx.world, command);
    const { id } = getNodeByName(tx.world, command.node);
    const job = startJob(
      tx,
      'mergeMailboxes',
      id,
      estimateMergeMs(source.store),
      ['mailboxes.merge'],
      toStoreJobFields(source),
    );
    signalStore(tx, source.store, { type: 'MERGE', job });
  },
};
