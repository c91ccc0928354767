import { z } from 'zod/mini';
import {
  checkClusterReachable,
  checkNodeIsMember,
  checkNodeNotStopping,
  checkNodeState,
  unlessInSetup,
} from '../../cluster/commands/cluster-checks.ts';
import { nodeState } from '../../cluster/states.ts';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { listClusterNodes } from '../../windows/computers.ts';
import { getDrainStatus, startDrain } from '../drain-actions.ts';

export interface DrainNode {
  readonly type: 'drainNode';
  readonly node: string;
  /** The node that receives all groups. By default, each goes to its best possible node. */
  readonly to?: string;
  /** Whether a group that cannot move goes offline, instead of failing the drain. */
  readonly force?: boolean;
}

function hasDrainTarget(world: World, { node, to }: DrainNode): boolean {
  return listClusterNodes(world).some(
    ({ id, name }) => !sameName(name, node) && sameName(name, to ?? name) && nodeState(world, id) === 'Up',
  );
}

/** Pauses a node and moves its groups to other nodes (WS-53, WS-54, WS-83). */
export const drainNode: CommandSpec<DrainNode> = {
  type: 'drainNode',
  generation: 'current',
  prompt: 'Suspend-ClusterNode <node> -Drain [-ForceDrain] [-TargetNode <node>]',
  schema: () =>
    z.strictObject({ node: z.string(), to: z.optional(z.string()), force: z.optional(z.boolean()) }),
  query: (world, command) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkNodeIsMember(world, command.node),
      () => checkNodeNotStopping(world, command.node),
      () => checkNodeState(world, command.node, ['Up', 'Paused'], 'node.notUp'),
      () =>
        unlessInSetup(
          world,
          rejectIf(
            getDrainStatus(world, getNodeByName(world, command.node).id) === 'InProgress',
            'drain.inProgress',
            { node: command.node },
          ),
        ),
      () => (command.to === undefined ? null : checkNodeIsMember(world, command.to)),
      () => rejectIf(!hasDrainTarget(world, command), 'drain.noTarget', { node: command.node }),
    ]),
  errorCodes: { 'node.notUp': 5050, 'drain.inProgress': 5962, 'drain.noTarget': 5050 },
  execute(tx, { node, to, force = false }) {
    const target = to === undefined ? undefined : getNodeByName(tx.world, to).id;
    startDrain(tx, getNodeByName(tx.world, node).id, target, force);
  },
};
