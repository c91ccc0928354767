import { type CheckResult, rejectIf } from '../../../core/checks.ts';
import type { World } from '../../../core/world.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import { checkStoresNotInMaintenance, type ServerRefFields } from '../../commands/exchange-support.ts';
import type { LocatedStore } from '../../stores.ts';
import { isStorageGroupBeingMoved } from '../../stores.ts';
import { isStoreRunning } from '../store-host.ts';
import { checkComputerAndServer, checkPathReachable } from './file-support.ts';

export const checkToolsInstalled = (world: World, fields: ServerRefFields): CheckResult =>
  checkComputerAndServer(world, fields) ??
  rejectIf(getNodeByName(world, fields.node).exchange === null, 'exchange.notInstalled', {
    node: fields.node,
  });

/** Checks that the computer can open a database exclusively (D-83). */
export function checkDatabaseAccessible(world: World, node: string, located: LocatedStore): CheckResult {
  const { evs, group, store } = located;
  return (
    checkPathReachable(world, node, store.database) ??
    rejectIf(isStoreRunning(world, evs, located), 'database.mounted', { store: store.name }) ??
    rejectIf(isStorageGroupBeingMoved(world, evs, group), 'store.beingMoved', { store: store.name }) ??
    checkStoresNotInMaintenance(world, [store])
  );
}
