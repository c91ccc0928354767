import {
  canExchangeHeartbeats,
  hasUnreachableMembers,
  listAgreedMemberIds,
} from '../cluster/connectivity.ts';
import { hasActiveResources } from '../cluster/groups/failover.ts';
import {
  clusterServiceMachineSpec,
  listOwnedGroups,
  memberEffects,
  startHostedGroups,
} from '../cluster/membership/cluster-service-actions.ts';
import { isJoinBarred } from '../cluster/membership/join-barriers.ts';
import { canFindSponsor, clearStartSwitches } from '../cluster/membership/start-failures.ts';
import { chartStatePath, drainChartId, groupChartId, nodeIdFromChartId } from '../core/charts.ts';
import { assertDefined } from '../core/checks.ts';
import type { NodeId } from '../core/ids.ts';
import type { MachineSpec } from '../core/machine-spec.ts';
import type { World } from '../core/world.ts';
import { isWindowsRunning } from '../windows/computers.ts';
import { JOIN_TIMEOUT_MS, reportJoinFailure } from './join-failures.ts';
import { type FailoverServiceFacts, failoverServiceMachine } from './service-machine.ts';

/** Whether the members agree on who they are. Until then, the votes do not change and no node is admitted. */
export const isMembershipSettled = (world: World): boolean =>
  chartStatePath(world, 'membership') === 'stable' && !hasUnreachableMembers(world);

/** A node must be able to communicate with every member, and not only with its sponsor (WS-3). */
export const canJoinCluster = (world: World, node: NodeId): boolean =>
  isMembershipSettled(world) &&
  canFindSponsor(world, node) &&
  listAgreedMemberIds(world).every((other) => other === node || canExchangeHeartbeats(world, node, other)) &&
  !isJoinBarred(world, node);

function facts(world: World, chartId: string): FailoverServiceFacts {
  const { id, clusterMember, serviceAutomatic, paused } = assertDefined(
    world.entities.node[nodeIdFromChartId(chartId)],
  );
  return {
    canStart: clusterMember && isWindowsRunning(world, id),
    startsWithWindows: clusterMember && serviceAutomatic,
    canJoin: canJoinCluster(world, id),
    isPaused: paused,
    groupsGone: !listOwnedGroups(world, id).some((group) => hasActiveResources(world, group)),
  };
}

export const failoverServiceMachineSpec: MachineSpec = {
  ...clusterServiceMachineSpec,
  machine: failoverServiceMachine,
  facts,
  delays: { ...clusterServiceMachineSpec.delays, joinTimeoutMs: () => JOIN_TIMEOUT_MS },
  effects: {
    ...memberEffects,
    // Failback is a parameter of the command that resumes the node (WS-55).
    resume(tx, chartId) {
      tx.ask(drainChartId(nodeIdFromChartId(chartId)), { type: 'RESUME' });
      startHostedGroups(tx, nodeIdFromChartId(chartId));
    },
    clearStartSwitches: (tx, chartId) => clearStartSwitches(tx, nodeIdFromChartId(chartId)),
    reportJoinFailure: (tx, chartId) => reportJoinFailure(tx, nodeIdFromChartId(chartId)),
    reportOutdated(tx, chartId) {
      const { id, name } = tx.get('node', nodeIdFromChartId(chartId));
      tx.emit('node.outdated', id, { node: name }, 'error');
    },
    takeGroupsOffline(tx, chartId) {
      for (const { id } of listOwnedGroups(tx.world, nodeIdFromChartId(chartId)))
        tx.ask(groupChartId(id), { type: 'OFFLINE' });
    },
  },
};
