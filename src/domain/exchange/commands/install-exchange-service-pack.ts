import { z } from 'zod/mini';
import { minutes } from '#kernel';
import { resourceState } from '../../cluster/states.ts';
import { deliverStatechartEvent } from '../../core/chart-runner.ts';
import { computerChartId, resourceChartId } from '../../core/charts.ts';
import {
  assertDefined,
  type CheckResult,
  rejectIf,
  runChecks,
  singleNameCommandSchema,
} from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { checkExchangeFullAdmin, checkLocalAdmin } from '../../windows/commands/permission-checks.ts';
import { computerMachineSpec } from '../../windows/computer-actions.ts';
import { runningJobs } from '../../windows/computers.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import { startJob } from '../../windows/jobs.ts';
import { canReachDomainController } from '../../windows/network.ts';
import type { ComputerNode, Job, JobOf, ServicePack } from '../../windows/world.ts';
import { findSystemAttendant, listNonOrphanedEvss } from '../exchange-resources.ts';
import { getLowestInstallablePack } from '../versions.ts';
import { checkNoConcurrentSetup, clusterSetupChecks } from './setup-support.ts';

/** The command to install an Exchange 2003 service pack on a node, which restarts at the end (Y-9). */
export interface InstallExchangeServicePack {
  readonly type: 'installExchangeServicePack';
  readonly node: string;
  readonly pack: ServicePack;
}

/** The command to end service pack Setup before it completes (F2-28). */
export interface CancelExchangeServicePack {
  readonly type: 'cancelExchangeServicePack';
  readonly node: string;
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    installExchangeServicePack: CommandPayload<InstallExchangeServicePack>;
  }
}

/** The time that Setup takes before the restart (Y-9) [SIM]. */
const SETUP_MS = minutes(25);

/** Lists the System Attendant resources that are running or starting on the node. */
const listActiveAttendants = (world: World, { id }: ComputerNode) =>
  listNonOrphanedEvss(world)
    .filter((evs) => world.entities.group[evs.group]?.owner === id)
    .map((evs) => ({ evs, attendant: assertDefined(findSystemAttendant(world, evs)) }))
    .filter(({ attendant }) => resourceState(world, attendant.id).startsWith('Online'));

function checkInstallation(world: World, node: ComputerNode, pack: ServicePack): CheckResult {
  const { name, exchange } = node;
  const lowest = getLowestInstallablePack(world, node);
  return (
    rejectIf(exchange === null, 'exchange.notInstalled', { node: name }) ??
    rejectIf(exchange?.version === '2000', 'exchange.nodeOld', { node: name }) ??
    rejectIf(pack < lowest && exchange?.partlyUpdated === true, 'exchangeUpdate.repeatSetup', {
      node: name,
      pack: lowest,
    }) ??
    rejectIf(pack < lowest, 'exchangeUpdate.installed', { node: name, pack: lowest - 1 })
  );
}

/** Completes Setup and restarts the node. Returns a failure code if the cluster is no longer ready (Y-24). */
export function finishInstallExchangeServicePack(
  tx: Tx,
  job: JobOf<'installExchangeServicePack'>,
): string | null {
  const { id, name, exchange } = tx.get('node', job.node);
  const result = runChecks(clusterSetupChecks(tx.world, name));
  if (!result.ok) return result.reason;
  const { partlyUpdated: _done, ...files } = assertDefined(exchange ?? undefined);
  const { pack } = job.payload;
  tx.patch('node', id, { exchange: { ...files, servicePack: pack } });
  tx.emit('exchange.servicePackInstalled', id, { node: name, pack });
  // The shutdown begins in this transaction, so that the node never appears ready before its restart.
  deliverStatechartEvent(tx, computerChartId(id), computerMachineSpec, { type: 'RESTART' });
  return null;
}

/** Setup stops the Exchange services on the node, which the cluster treats as a failure (Y-23). */
export const installExchangeServicePack: CommandSpec<InstallExchangeServicePack> = {
  type: 'installExchangeServicePack',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), pack: z.union([z.literal(1), z.literal(2)]) }),
  prompt: 'update.exe',
  query(world, { node, pack }) {
    const result = runChecks([
      () => checkNodeRunning(world, node),
      () => checkNoRunningJob(world, node),
      () => checkInstallation(world, getNodeByName(world, node), pack),
      () => checkLocalAdmin(world, node, node),
      () =>
        rejectIf(!canReachDomainController(world, getNodeByName(world, node).id), 'directory.unreachable'),
      () => checkExchangeFullAdmin(world, node),
      ...clusterSetupChecks(world, node), // Y-24
      () => checkNoConcurrentSetup(world, getNodeByName(world, node)),
    ]);
    if (!result.ok) return result;
    const warnings = listActiveAttendants(world, getNodeByName(world, node)).map(
      ({ evs }): Reason => ({ reason: 'exchangeUpdate.activeNode', params: { node, evs: evs.name } }),
    );
    return { ok: true, warnings, simSeconds: SETUP_MS / 1000 };
  },
  execute(tx, { node, pack }) {
    const row = getNodeByName(tx.world, node);
    tx.patch('node', row.id, {
      exchange: { ...assertDefined(row.exchange ?? undefined), partlyUpdated: true },
    });
    startJob(
      tx,
      'installExchangeServicePack',
      row.id,
      SETUP_MS,
      ['exchange.stopServices', 'exchange.copyFiles', 'exchange.registerTypes', 'exchange.finish'],
      { node, pack },
    );
    for (const { attendant } of listActiveAttendants(tx.world, row))
      tx.ask(resourceChartId(attendant.id), { type: 'FAIL', reason: 'exchangePartlyUpdated' });
  },
};

function findRunningSetup(world: World, name: string): Job | undefined {
  const node = findNodeByName(world, name);
  return node && runningJobs(world, node).find(({ jobKind }) => jobKind === 'installExchangeServicePack');
}

export const cancelExchangeServicePack: CommandSpec<CancelExchangeServicePack> = {
  type: 'cancelExchangeServicePack',
  schema: () => singleNameCommandSchema('node'),
  query: (world, { node }) =>
    rejectIf(findRunningSetup(world, node) === undefined, 'exchangeUpdate.notRunning', { node }) ?? {
      ok: true,
      warnings: [{ reason: 'exchangeUpdate.leavesMixedFiles', params: { node } }],
    },
  execute: (tx, { node }) => failJob(tx, assertDefined(findRunningSetup(tx.world, node)), 'cancelled'),
};
