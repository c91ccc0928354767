import { z } from 'zod/mini';
import { checkNodeIsMember } from '../../cluster/commands/cluster-checks.ts';
import {
  canExchangeHeartbeats,
  hasUnreachableMembers,
  listOperationalMemberIds,
} from '../../cluster/connectivity.ts';
import { getDynamicQuorum, isQuarantined } from '../../cluster/dynamic-quorum/state.ts';
import { listClusterNodes } from '../../cluster/members.ts';
import { canFindSponsor } from '../../cluster/membership/start-failures.ts';
import { isRunningAsClusterMember } from '../../cluster/states.ts';
import { clusterServiceChartId, quarantineChartId } from '../../core/charts.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { findSiteOfRack } from '../../hardware/sites.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import type { ComputerNode } from '../../windows/world.ts';

export interface StartClusterNode {
  readonly type: 'startClusterNode';
  readonly node: string;
  readonly mode?: 'forceQuorum' | 'preventQuorum';
  readonly clearQuarantine?: boolean;
}

/** Only one cluster is modeled, so quorum cannot be forced while any node is running it (WS-80, WS-81). */
function checkCanForce(world: World, { id, name }: ComputerNode): CheckResult {
  const isReachable = isRunningAsClusterMember(world, id) || canFindSponsor(world, id);
  const reason = isReachable ? 'quorum.forceNotNeeded' : 'quorum.runningElsewhere';
  return (
    rejectIf(isReachable && hasUnreachableMembers(world), 'quorum.undecided') ??
    rejectIf(listOperationalMemberIds(world).length > 0, reason, { node: name })
  );
}

const findSite = (world: World, { device }: ComputerNode): string | undefined =>
  findSiteOfRack(world, world.entities.device[device]?.rack ?? '');

/** Whether an unreachable node at another site is powered on, so that it could form a second cluster (WS-36). */
const isOtherSiteRunning = (world: World, node: ComputerNode): boolean =>
  listClusterNodes(world).some(
    (other) =>
      findSite(world, other) !== findSite(world, node) &&
      isDeviceOn(world, other.device) &&
      !canExchangeHeartbeats(world, node.id, other.id),
  );

const endsQuarantine = ({ mode, clearQuarantine }: StartClusterNode): boolean =>
  clearQuarantine === true || mode === 'forceQuorum'; // WS-82

/** Starts a node's Cluster service, unless it is already running (WS-35, WS-37, WS-39, WS-49). */
export const startClusterNode: CommandSpec<StartClusterNode> = {
  type: 'startClusterNode',
  generation: 'current',
  prompt: 'Start-ClusterNode <node> [-ForceQuorum] [-PreventQuorum] [-ClearQuarantine]',
  schema: () =>
    z.strictObject({
      node: z.string(),
      mode: z.optional(z.enum(['forceQuorum', 'preventQuorum'])),
      clearQuarantine: z.optional(z.boolean()),
    }),
  query(world, command) {
    const { node, mode } = command;
    const result = runChecks([
      () => checkNodeIsMember(world, node),
      () => checkNodeRunning(world, node),
      () => (mode === 'forceQuorum' ? checkCanForce(world, getNodeByName(world, node)) : null),
    ]);
    if (!result.ok || endsQuarantine(command) || !isQuarantined(world, getNodeByName(world, node).id))
      return result;
    return { ok: true, warnings: [{ reason: 'node.quarantined', params: { node } }] };
  },
  unsafe(world, { node, mode }) {
    if (mode !== 'forceQuorum') return null;
    const forced = getNodeByName(world, node);
    if (isOtherSiteRunning(world, forced)) return { rule: 'splitBrain', subject: forced.name };
    const isOutdated = getDynamicQuorum(world).outdatedNodes.includes(forced.id);
    return isOutdated ? { rule: 'outdatedQuorum', subject: forced.name } : null;
  },
  unsafeAttempt(world, { node }, reason) {
    const risksSplitBrain =
      reason === 'quorum.runningElsewhere' ||
      (reason === 'quorum.undecided' && isOtherSiteRunning(world, getNodeByName(world, node)));
    return risksSplitBrain ? { rule: 'splitBrain', subject: getNodeByName(world, node).name } : null;
  },
  execute(tx, command) {
    const { id } = getNodeByName(tx.world, command.node);
    if (isRunningAsClusterMember(tx.world, id)) return;
    if (command.mode !== undefined) tx.patch('node', id, { startMode: command.mode });
    if (endsQuarantine(command)) tx.ask(quarantineChartId(id), { type: 'CLEAR' });
    tx.ask(clusterServiceChartId(id), { type: 'START' });
  },
};
