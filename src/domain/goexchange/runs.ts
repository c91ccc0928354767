import { assertDefined } from '../core/checks.ts';
import type { NodeId } from '../core/ids.ts';
import { findEvsByName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { unusedDatabaseMb } from '../exchange/databases/database-files.ts';
import { setPartialCopy, toLooseDatabase } from '../exchange/databases/loose-files.ts';
import { locateStore } from '../exchange/databases/operations.ts';
import { signalStore } from '../exchange/databases/store-actions.ts';
import { getStoreContext } from '../exchange/databases/store-state.ts';
import { updateDatabase, updateStore } from '../exchange/store-updates.ts';
import type { LocatedStore } from '../exchange/stores.ts';
import { databaseMb } from '../exchange/stores.ts';
import { isWindowsRunning } from '../windows/computers.ts';
import { listNodesWithDiskMounted } from '../windows/storage.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import type { ComputerNode } from '../windows/world.ts';
import { patchAgent, patchMaintenanceJob, setNodeLicense } from './agent-changes.ts';
import {
  findActiveMaintenanceRun,
  findDesignatedEvs,
  findNodeLicense,
  findStoresByName,
  hostsDesignatedEvs,
  listIgnoredEvsNames,
  listJobStoreNames,
} from './agents.ts';
import { phaseEffects } from './phase-effects.ts';
import { findMaintenanceBlocker } from './readiness.ts';
import { computePhaseEndTimes, maintenanceEndTime } from './scripts.ts';
import type { MaintenanceJob, MaintenanceResult, MaintenanceRun, StoreReport } from './world.ts';

const timerOf = (node: NodeId): string => `run:${node}`;

const getCurrentRun = (tx: Tx, node: NodeId): MaintenanceRun =>
  assertDefined(findActiveMaintenanceRun(tx.get('node', node)));

function patchRun(tx: Tx, node: NodeId, fields: Partial<MaintenanceRun>): void {
  patchAgent(tx, node, ({ runs }) => ({ runs: runs.with(-1, { ...getCurrentRun(tx, node), ...fields }) }));
}

type StoreWork = (located: LocatedStore, report: StoreReport) => StoreReport;

/** Applies `work` to each store in the current run that still exists, and records the reports that it returns. */
function updateRunStores(tx: Tx, node: NodeId, work: StoreWork): void {
  const run = getCurrentRun(tx, node);
  const stores = run.stores.map((report) => {
    const located = locateStore(tx.world, { server: run.evs, ...report });
    return located === undefined ? report : work(located, report);
  });
  patchRun(tx, node, { stores });
}

/**
 * Applies `work` only to the stores that this agent has dismounted. A run restored from a node backup has
 * none.
 */
function updateLockedStores(tx: Tx, node: NodeId, work: StoreWork): void {
  updateRunStores(tx, node, (located, report) =>
    getStoreContext(tx.world, located.store).agent === node ? work(located, report) : report,
  );
}

/** Sets how much of its new file a defragmentation has left next to a store's database (GX-48). */
function leavePartialCopy(tx: Tx, located: LocatedStore, fraction: number): void {
  const database = toLooseDatabase(tx.world, located.evs, located);
  if (database !== undefined) setPartialCopy(tx, located.evs, database, fraction);
}

/** Starts a job (GX-25). The end time of every phase is computed and queued up front. */
export function beginMaintenance(tx: Tx, node: ComputerNode, job: MaintenanceJob, limitMs?: number): void {
  const { world } = tx;
  const evs = findDesignatedEvs(world, node);
  const names = listJobStoreNames(evs, job);
  const run: MaintenanceRun = {
    job: job.name,
    script: job.script,
    evs: assertDefined(node.goexchange).evs,
    ignored: listIgnoredEvsNames(world, node),
    startedAt: world.now,
    phases: computePhaseEndTimes(job.script, findStoresByName(evs, names), world.now),
    phase: 'check',
    stores: names.map((name) => {
      const [store] = findStoresByName(evs, [name]);
      const [size, unused] = store === undefined ? [0, 0] : [databaseMb(store), unusedDatabaseMb(store)];
      return { ...name, beforeMb: size, afterMb: size, unusedMb: unused, passes: [] };
    }),
    result: 'running',
  };
  patchAgent(tx, node.id, ({ runs }) => ({ runs: [...runs, run] }));
  patchMaintenanceJob(tx, node.id, job.name, ({ missedAt: _missed, ...rest }) => rest);
  for (const { endsAt } of run.phases)
    tx.schedule('goexchange', { type: 'PHASE', node: node.id }, endsAt - world.now, timerOf(node.id));
  if (limitMs !== undefined && world.now + limitMs < maintenanceEndTime(run))
    tx.schedule('goexchange', { type: 'LIMIT', node: node.id }, limitMs, timerOf(node.id));
  tx.emit('goexchange.started', node.id, { node: node.name, job: job.name, evs: run.evs });
}

/**
 * Ends a node's current run, returns its stores to their previous mount state, and records the result in the
 * history (GX-32).
 */
export function endMaintenance(tx: Tx, node: NodeId, result: MaintenanceResult): void {
  const { job, evs, script } = getCurrentRun(tx, node);
  const { now } = tx.world;
  updateLockedStores(tx, node, (located, report) => {
    if (result === 'completed' && script === 'preventive')
      updateStore(tx, located.evs.id, located, (store) => ({ ...store, maintainedAt: now }));
    signalStore(tx, located.store, { type: 'RELEASE' });
    return report;
  });
  patchRun(tx, node, { result, endedAt: now });
  tx.cancel('goexchange', timerOf(node));
  const data = { node: tx.get('node', node).name, job, evs };
  if (result === 'completed') tx.emit('goexchange.completed', node, data);
  else tx.emit('goexchange.failed', node, { ...data, maintenanceResult: result }, 'warning');
}

/**
 * Dismounts the stores for maintenance and uses up one run of a single-shot license (GX-50). Cluster
 * resources are not affected (GX-28, GX-49).
 */
function lockStores(tx: Tx, node: ComputerNode): void {
  const license = assertDefined(findNodeLicense(tx.world, node));
  if (license.runs !== undefined) setNodeLicense(tx, node.id, { ...license, runs: license.runs - 1 });
  updateRunStores(tx, node.id, ({ store }, report) => {
    signalStore(tx, store, { type: 'MAINTAIN', agent: node.id });
    return report;
  });
}

/**
 * Completes the current phase, and then starts the next one or ends the run. The initial checks are repeated
 * before any store is changed.
 */
export function finishMaintenancePhase(tx: Tx, node: ComputerNode): void {
  const { phase, phases, script, stores } = getCurrentRun(tx, node.id);
  const problem =
    phase === 'check' || phase === 'services' ? findMaintenanceBlocker(tx.world, node, script, stores) : null;
  const next = phases[phases.findIndex((one) => one.phase === phase) + 1];
  if (problem === null && phase === 'services') lockStores(tx, node);
  const work = phaseEffects[phase];
  if (work !== undefined)
    updateLockedStores(tx, node.id, (located, before) => {
      if (located.store.file === null) return before;
      const { file, report } = work({ file: located.store.file, report: before }, tx.world.now, () =>
        tx.nextNumber(),
      );
      updateDatabase(tx, located.evs.id, located, () => file);
      if (phase === 'defragment') leavePartialCopy(tx, located, 0);
      return report;
    });
  if (problem !== null || next === undefined) endMaintenance(tx, node.id, problem ?? 'completed');
  else patchRun(tx, node.id, { phase: next.phase });
}

/**
 * Returns a failure result if the run has lost its node or disks, or null otherwise. The tools need direct
 * access to the database files (D-83).
 */
function findInterruption({ world }: Tx, node: ComputerNode, run: MaintenanceRun): MaintenanceResult | null {
  if (!isWindowsRunning(world, node.id)) return 'nodeLost';
  if (run.phase === 'check') return null;
  const hasFiles = findStoresByName(findEvsByName(world, run.evs), run.stores).every(({ database, file }) => {
    const disk = findDiskContainingPath(world, database);
    return file !== null && disk !== undefined && listNodesWithDiskMounted(world, disk.id).includes(node.id);
  });
  return hasFiles && hostsDesignatedEvs(world, node) ? null : 'diskLost';
}

/**
 * Aborts a run that has lost its node or a disk. An interrupted error correction has a 50% chance of leaving
 * each database unmountable (GX-48) [SIM].
 */
export function abortInterruptedMaintenance(tx: Tx, node: ComputerNode): void {
  const run = findActiveMaintenanceRun(node);
  const interruption = run === undefined ? null : findInterruption(tx, node, run);
  if (run === undefined || interruption === null) return;
  if (run.phase === 'defragment') {
    const index = run.phases.findIndex(({ phase }) => phase === run.phase);
    const from = assertDefined(run.phases[index - 1]).endsAt;
    const fraction = (tx.world.now - from) / Math.max(1, assertDefined(run.phases[index]).endsAt - from);
    updateLockedStores(tx, node.id, (located, report) => {
      leavePartialCopy(tx, located, fraction);
      return { ...report, left: 'halfFile' };
    });
  }
  if (run.phase === 'correct' || run.phase === 'correctAgain')
    updateLockedStores(tx, node.id, (located, report) => {
      if (tx.draw('goexchange', [0, 1]) === 0) return report;
      updateDatabase(tx, located.evs.id, located, (file) => ({ ...file, damaged: true }));
      return { ...report, left: 'damage' };
    });
  endMaintenance(tx, node.id, interruption);
}
