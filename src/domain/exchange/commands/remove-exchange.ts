import { listClusterNodes } from '../../cluster/members.ts';
import { isRunningAsClusterMember } from '../../cluster/states.ts';
import { type CheckResult, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { startJob } from '../../windows/jobs.ts';
import { canReachDomainController } from '../../windows/network.ts';
import type { ComputerNode, JobOf } from '../../windows/world.ts';
import { listNonOrphanedEvss } from '../exchange-resources.ts';
import { checkNoConcurrentSetup, checkNoEvsOnNode } from './setup-support.ts';

/** Runs Exchange Setup with the Remove action (E-71). */
export interface RemoveExchange {
  readonly type: 'removeExchange';
  readonly node: string;
}

/** Whether no other cluster node has Exchange installed. */
function isLastExchangeNode(world: World, { id }: ComputerNode): boolean {
  return listClusterNodes(world).every((node) => node.id === id || node.exchange === null);
}

/**
 * Rejects uninstalling from the last Exchange node while any EVS exists, because that would unregister the
 * Exchange resource types.
 */
function checkNoEvsRemains(world: World, node: ComputerNode): CheckResult {
  const [remaining] = listNonOrphanedEvss(world);
  const isBlocked = remaining !== undefined && node.clusterMember && isLastExchangeNode(world, node);
  return rejectIf(isBlocked, 'exchange.evsStillThere', { evs: remaining?.name ?? '', node: node.name });
}

function validateRemoval(world: World, name: string): CommandResult {
  return runChecks([
    () => checkNodeRunning(world, name),
    () => rejectIf(getNodeByName(world, name).exchange === null, 'exchange.notInstalled', { node: name }),
    () => rejectIf(!canReachDomainController(world, getNodeByName(world, name).id), 'directory.unreachable'),
    () => {
      const { clusterMember, id } = getNodeByName(world, name);
      return rejectIf(clusterMember && !isRunningAsClusterMember(world, id), 'exchange.serviceNotRunning', {
        node: name,
      });
    },
    () => checkNoEvsOnNode(world, getNodeByName(world, name)),
    () => checkNoEvsRemains(world, getNodeByName(world, name)),
    () => checkNoConcurrentSetup(world, getNodeByName(world, name)),
  ]);
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    removeExchange: CommandPayload<RemoveExchange>;
  }
}

/**
 * Removes the program files and, on the last node, the Exchange resource types (E-71). Returns null or a
 * failure code.
 */
export function finishRemoveExchange(tx: Tx, { payload }: JobOf<'removeExchange'>): string | null {
  const { node } = payload;
  const result = validateRemoval(tx.world, node);
  if (!result.ok) return result.reason;
  const { startTypes: _startTypes, ...computer } = getNodeByName(tx.world, node);
  const last = computer.clusterMember && isLastExchangeNode(tx.world, computer);
  tx.put('node', computer.id, { ...computer, exchange: null });
  tx.emit('exchange.removed', computer.id, { node: computer.name, last });
  return null;
}

/** Uninstalls Exchange from a node that does not currently host an EVS (E-71). */
export const removeExchange: CommandSpec<RemoveExchange> = {
  type: 'removeExchange',
  schema: () => singleNameCommandSchema('node'),
  query(world, { node }) {
    const result = checkNoRunningJob(world, node) ?? validateRemoval(world, node);
    return result.ok ? { ...result, simSeconds: world.timing.removeExchangeMs / 1000 } : result;
  },
  execute(tx, { node }) {
    startJob(
      tx,
      'removeExchange',
      getNodeByName(tx.world, node).id,
      tx.world.timing.removeExchangeMs,
      ['exchange.checkPrerequisites', 'exchange.unregisterTypes', 'exchange.removeFiles', 'exchange.finish'],
      { node },
    );
  },
};
