import { z } from 'zod/mini';
import {
  checkClusterReachable,
  checkNodeIsMember,
  checkNodeNotStopping,
  checkNodeState,
} from '../../cluster/commands/cluster-checks.ts';
import { msUntilFailbackWindow } from '../../cluster/groups/failback.ts';
import { runChecks, withErrorCode } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { listDrainedGroups, setPaused } from '../drain-actions.ts';

export interface ResumeClusterNode {
  readonly type: 'resumeClusterNode';
  readonly node: string;
  /** When the drained groups return: now, or in their failback hours. By default, they do not (WS-84). */
  readonly failback?: 'immediate' | 'policy';
}

/** Lets a paused node own groups again, and optionally returns the groups that a drain moved (WS-55). */
export const resumeClusterNode: CommandSpec<ResumeClusterNode> = {
  type: 'resumeClusterNode',
  generation: 'current',
  prompt: 'Resume-ClusterNode <node> [-Failback <policy>]',
  schema: () => z.strictObject({ node: z.string(), failback: z.optional(z.enum(['immediate', 'policy'])) }),
  query: (world, { node }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkNodeIsMember(world, node),
      () => checkNodeNotStopping(world, node),
      () => withErrorCode(5050, checkNodeState(world, node, ['Up', 'Paused'], 'node.notPaused')),
      () => checkNodeState(world, node, ['Paused'], 'node.notPaused'),
    ]),
  errorCodes: { 'node.notPaused': 5058 },
  execute(tx, { node, failback }) {
    const { id } = getNodeByName(tx.world, node);
    setPaused(tx, id, false);
    if (failback === undefined) return;
    for (const group of listDrainedGroups(tx.world, id)) {
      const delayMs = failback === 'immediate' ? 0 : msUntilFailbackWindow(tx.world, group.failback);
      if (delayMs !== null)
        tx.schedule('drainFailback', { type: 'RETURN', group: group.id, node: id }, delayMs);
    }
  },
};
