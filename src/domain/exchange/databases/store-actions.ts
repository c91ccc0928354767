import { deliverStatechartEvent, spawnStatechart } from '../../core/chart-runner.ts';
import { assertDefined } from '../../core/checks.ts';
import type { EvsId } from '../../core/ids.ts';
import type { MachineActionHandler, MachineSpec } from '../../core/machine-spec.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isSparedByFullDrive } from '../free-space.ts';
import { updateGroup } from '../store-updates.ts';
import { isRecoveryGroup, type LocatedStore, listAllStores } from '../stores.ts';
import type { MessageStore } from '../world.ts';
import { getDatabaseCondition, isDatabaseOpen } from './database-files.ts';
import { closeDatabase, findFileProblem, logMountFailure, openDatabase } from './mounting.ts';
import { canCloseCleanly, isServiceReadyFor, isStoreRunning } from './store-host.ts';
import { type StoreFacts, type StoreSignal, storeMachine } from './store-machine.ts';
import { getStoreState } from './store-state.ts';
import { withLogs } from './transaction-logs.ts';

function locateStoreById(world: World, id: string): LocatedStore {
  for (const evs of rows(world, 'evs')) {
    const placed = listAllStores(evs).find(({ store }) => store.id === id);
    if (placed !== undefined) return { evs, ...placed };
  }
  return assertDefined<LocatedStore>(undefined);
}

function getStoreFacts(world: World, id: string): StoreFacts {
  const located = locateStoreById(world, id);
  const { evs, group, store } = located;
  const files = getDatabaseCondition(store.file);
  const closesDirty = files === 'clean' && isDatabaseOpen(store) && !canCloseCleanly(world, evs, located);
  return {
    files: closesDirty ? 'dirty' : files,
    isServiceReady: isServiceReadyFor(world, evs, located),
    areFilesUsable: store.file !== null && findFileProblem(world, evs, located) === null,
    isInRecoveryGroup: isRecoveryGroup(evs, group),
  };
}

const onStore =
  (act: (tx: Tx, located: LocatedStore) => void): MachineActionHandler =>
  (tx, id) =>
    act(tx, locateStoreById(tx.world, id));

/** The store state machine, with its guard inputs and side effects. */
export const storeMachineSpec: MachineSpec = {
  machine: storeMachine,
  facts: getStoreFacts,
  effects: {
    open: onStore(openDatabase),
    close: onStore((tx, located) =>
      closeDatabase(tx, located, canCloseCleanly(tx.world, located.evs, located) ? 'clean' : 'dirty'),
    ),
    closeDirty: onStore((tx, located) => closeDatabase(tx, located, 'dirty')),
    logMountFailure: onStore(logMountFailure),
  },
};

/** Starts the statechart of a store that has just been added to the world. */
export function startStore(tx: Tx, { id }: MessageStore): void {
  spawnStatechart(tx, id, storeMachineSpec);
}

/** Delivers an event to a store's statechart immediately. */
export function signalStore(tx: Tx, { id }: MessageStore, event: StoreSignal): void {
  deliverStatechartEvent(tx, id, storeMachineSpec, event);
}

/** Tells a server's stores what has changed around them, and updates the rate of log growth. */
export function settleStores(tx: Tx, id: EvsId): void {
  const evs = tx.get('evs', id);
  for (const placed of listAllStores(evs)) {
    const { store } = placed;
    if (isConditionOutdated(tx.world, store)) signalStore(tx, store, { type: 'FILES_CHANGED' });
    const shouldRun = isStoreRunning(tx.world, evs, placed);
    if (shouldRun !== isDatabaseOpen(store)) signalStore(tx, store, { type: shouldRun ? 'START' : 'STOP' });
  }
  const settled = tx.get('evs', id);
  for (const group of settled.storageGroups) {
    const writing = isSparedByFullDrive(tx.world, settled, group) ? [] : group.stores.filter(isDatabaseOpen);
    const writers = writing.reduce((sum, { mailboxes }) => sum + mailboxes, 0);
    if (group.logs.writers !== writers)
      updateGroup(tx, id, group.name, (one) => withLogs(tx.world, one, () => ({ writers })));
  }
}

function isConditionOutdated(world: World, store: MessageStore): boolean {
  const state = getStoreState(world, store);
  return state.startsWith('dismounted.') && !state.endsWith(getDatabaseCondition(store.file));
}
