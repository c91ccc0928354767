import { members } from '../../cluster/members.ts';
import { isActive } from '../../cluster/states.ts';
import { judge, nameOnly, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec, FieldsOf } from '../../core/command-spec.ts';
import type { Verdict } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { noJob, runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { startJob } from '../../windows/jobs.ts';
import { reachesDirectory } from '../../windows/network.ts';
import type { ComputerNode, JobOf } from '../../windows/world.ts';
import { builtServers } from '../exchange-resources.ts';
import { setupElsewhere, virtualServerHere } from './setup-support.ts';

/** Runs Exchange Setup with the Remove action (E-71). */
export interface RemoveExchange {
  readonly type: 'removeExchange';
  readonly node: string;
}

/** Whether no other cluster node has Exchange installed. */
function isLastOne(world: World, { id }: ComputerNode): boolean {
  return members(world).every((node) => node.id === id || node.exchange === null);
}

/**
 * Uninstalling from the last node unregisters the Exchange resource types, so every EVS must be removed
 * first.
 */
function leftoverRefusal(world: World, node: ComputerNode): Refusal {
  const [left] = builtServers(world);
  const isLeft = left !== undefined && node.clusterMember && isLastOne(world, node);
  return refuseIf(isLeft, 'exchange.evsStillThere', { evs: left?.name ?? '', node: node.name });
}

function judgeRemoval(world: World, name: string): Verdict {
  return judge([
    () => runningNode(world, name),
    () => refuseIf(theNode(world, name).exchange === null, 'exchange.notInstalled', { node: name }),
    () => refuseIf(!reachesDirectory(world, theNode(world, name).id), 'directory.unreachable'),
    () => {
      const { clusterMember, id } = theNode(world, name);
      return refuseIf(clusterMember && !isActive(world, id), 'exchange.serviceNotRunning', { node: name });
    },
    () => virtualServerHere(world, theNode(world, name)),
    () => leftoverRefusal(world, theNode(world, name)),
    () => setupElsewhere(world, theNode(world, name)),
  ]);
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    removeExchange: FieldsOf<RemoveExchange>;
  }
}

/**
 * Removes the program files and, on the last node, the Exchange resource types (E-71). Returns null or a
 * failure code.
 */
export function finishRemoveExchange(tx: Tx, { payload }: JobOf<'removeExchange'>): string | null {
  const { node } = payload;
  const verdict = judgeRemoval(tx.world, node);
  if (!verdict.ok) return verdict.reason;
  const { startTypes: _gone, ...computer } = theNode(tx.world, node);
  const last = computer.clusterMember && isLastOne(tx.world, computer);
  tx.put('node', computer.id, { ...computer, exchange: null });
  tx.emit('exchange.removed', computer.id, { node: computer.name, last });
  return null;
}

/** Uninstalls Exchange from a node that does not currently host an EVS (E-71). */
export const removeExchange: CommandSpec<RemoveExchange> = {
  type: 'removeExchange',
  schema: () => nameOnly('node'),
  place: 'Exchange Setup on the node ▸ Remove',
  query(world, { node }) {
    const verdict = noJob(world, node) ?? judgeRemoval(world, node);
    return verdict.ok ? { ...verdict, simSeconds: world.timing.removeExchangeMs / 1000 } : verdict;
  },
  execute(tx, { node }) {
    startJob(
      tx,
      'removeExchange',
      theNode(tx.world, node).id,
      tx.world.timing.removeExchangeMs,
      ['exchange.checkPrerequisites', 'exchange.unregisterTypes', 'exchange.removeFiles', 'exchange.finish'],
      { node },
    );
  },
};
