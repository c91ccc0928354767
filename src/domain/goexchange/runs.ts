import { must } from '../core/checks.ts';
import type { NodeId } from '../core/ids.ts';
import { evsNamed } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { patchStores } from '../exchange/store-building.ts';
import { databaseMb } from '../exchange/stores.ts';
import { isRunning } from '../windows/computers.ts';
import { diskHolders } from '../windows/storage.ts';
import { diskOfPath } from '../windows/volumes.ts';
import type { ComputerNode } from '../windows/world.ts';
import { patchAgent, patchJob, putLicence } from './agent-changes.ts';
import {
  designatedServer,
  hasDesignatedServer,
  ignoredServers,
  licenceOf,
  runningMaintenance,
  storesCalled,
  storesOfJob,
} from './agents.ts';
import { hindrance } from './readiness.ts';
import { maintenanceEnd, maintenancePhases } from './scripts.ts';
import { phaseWork, unusedMb, type Worked, withDamage, withHalfFile } from './store-work.ts';
import type { MaintenanceJob, MaintenanceResult, MaintenanceRun } from './world.ts';

const timerOf = (node: NodeId): string => `run:${node}`;

const theRun = (tx: Tx, node: NodeId): MaintenanceRun => must(runningMaintenance(tx.get('node', node)));

function patchRun(tx: Tx, node: NodeId, fields: Partial<MaintenanceRun>): void {
  patchAgent(tx, node, ({ runs }) => ({ runs: runs.with(-1, { ...theRun(tx, node), ...fields }) }));
}

/** Applies `work` to each store in the current run that still exists. */
function workOnStores(tx: Tx, node: NodeId, work: (before: Worked) => Worked): void {
  const run = theRun(tx, node);
  const stores = run.stores.map((report) => {
    const evs = evsNamed(tx.world, run.evs);
    const [store] = storesCalled(evs, [report]);
    if (evs === undefined || store === undefined) return report;
    const worked = work({ store, report });
    patchStores(tx, evs, [store], () => worked.store);
    return worked.report;
  });
  patchRun(tx, node, { stores });
}

/**
 * Applies `work` only to the stores that this agent has dismounted. A run restored from a node backup has
 * none.
 */
function workOnHeld(tx: Tx, node: NodeId, work: (before: Worked) => Worked): void {
  workOnStores(tx, node, (before) => (before.store.maintainedBy === node ? work(before) : before));
}

/** Starts a job (GX-25). The end time of every phase is computed and queued up front. */
export function beginMaintenance(tx: Tx, node: ComputerNode, job: MaintenanceJob, limitMs?: number): void {
  const { world } = tx;
  const evs = designatedServer(world, node);
  const names = storesOfJob(evs, job);
  const run: MaintenanceRun = {
    job: job.name,
    script: job.script,
    evs: must(node.goexchange).evs,
    ignored: ignoredServers(world, node),
    startedAt: world.now,
    phases: maintenancePhases(job.script, storesCalled(evs, names), world.now),
    phase: 'check',
    stores: names.map((name) => {
      const [store] = storesCalled(evs, [name]);
      const [size, unused] = store === undefined ? [0, 0] : [databaseMb(store), unusedMb(store)];
      return { ...name, beforeMb: size, afterMb: size, unusedMb: unused, passes: [] };
    }),
    result: 'running',
  };
  patchAgent(tx, node.id, ({ runs }) => ({ runs: [...runs, run] }));
  patchJob(tx, node.id, job.name, ({ missedAt: _missed, ...rest }) => rest);
  for (const { endsAt } of run.phases)
    tx.schedule('goexchange', { type: 'PHASE', node: node.id }, endsAt - world.now, timerOf(node.id));
  if (limitMs !== undefined && world.now + limitMs < maintenanceEnd(run))
    tx.schedule('goexchange', { type: 'LIMIT', node: node.id }, limitMs, timerOf(node.id));
  tx.emit('goexchange.started', node.id, { node: node.name, job: job.name, evs: run.evs });
}

/**
 * Ends a node's current run, returns its stores to their previous mount state, and records the result in the
 * history (GX-32).
 */
export function endMaintenance(tx: Tx, node: NodeId, result: MaintenanceResult): void {
  const { job, evs, script } = theRun(tx, node);
  const { now } = tx.world;
  const done = result === 'completed' && script === 'preventive' ? { maintainedAt: now } : {};
  workOnHeld(tx, node, ({ store: { maintainedBy: _node, ...store }, report }) => ({
    store: { ...store, ...done },
    report,
  }));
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
function takeStores(tx: Tx, node: ComputerNode): void {
  const licence = must(licenceOf(tx.world, node));
  if (licence.runs !== undefined) putLicence(tx, node.id, { ...licence, runs: licence.runs - 1 });
  workOnStores(tx, node.id, ({ store, report }) => ({ store: { ...store, maintainedBy: node.id }, report }));
}

/**
 * Completes the current phase, and then starts the next one or ends the run. The initial checks are repeated
 * before any store is changed.
 */
export function finishPhase(tx: Tx, node: ComputerNode): void {
  const { phase, phases, script, stores } = theRun(tx, node.id);
  const problem =
    phase === 'check' || phase === 'services' ? hindrance(tx.world, node, script, stores) : null;
  const next = phases[phases.findIndex((one) => one.phase === phase) + 1];
  if (problem === null && phase === 'services') takeStores(tx, node);
  const work = phaseWork[phase];
  if (work !== undefined) workOnHeld(tx, node.id, (before) => work(before, tx.world.now));
  if (problem !== null || next === undefined) endMaintenance(tx, node.id, problem ?? 'completed');
  else patchRun(tx, node.id, { phase: next.phase });
}

/**
 * Returns a failure result if the run has lost its node or disks, or null otherwise. The tools need direct
 * access to the database files (D-83).
 */
function lossOf({ world }: Tx, node: ComputerNode, run: MaintenanceRun): MaintenanceResult | null {
  if (!isRunning(world, node.id)) return 'nodeLost';
  if (run.phase === 'check') return null;
  const hasFiles = storesCalled(evsNamed(world, run.evs), run.stores).every(({ database, filesMissing }) => {
    const disk = diskOfPath(world, database);
    return filesMissing !== true && disk !== undefined && diskHolders(world, disk.id).includes(node.id);
  });
  return hasFiles && hasDesignatedServer(world, node) ? null : 'diskLost';
}

/**
 * Aborts a run that has lost its node or a disk. An interrupted error correction has a 50% chance of leaving
 * each database unmountable (GX-48) [SIM].
 */
export function settleRun(tx: Tx, node: ComputerNode): void {
  const run = runningMaintenance(node);
  const loss = run === undefined ? null : lossOf(tx, node, run);
  if (run === undefined || loss === null) return;
  if (run.phase === 'defragment') {
    const place = run.phases.findIndex(({ phase }) => phase === run.phase);
    const from = must(run.phases[place - 1]).endsAt;
    const part = (tx.world.now - from) / Math.max(1, must(run.phases[place]).endsAt - from);
    workOnHeld(tx, node.id, (before) => withHalfFile(before, part));
  }
  if (run.phase === 'correct' || run.phase === 'correctAgain')
    workOnHeld(tx, node.id, (before) => (tx.draw('goexchange', [0, 1]) === 1 ? withDamage(before) : before));
  endMaintenance(tx, node.id, loss);
}
