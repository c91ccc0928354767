import { chartStatePath, clusterServiceChartId } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import type { MachineSpec } from '../../core/machine-spec.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isWindowsResponsive } from '../../windows/network.ts';
import { listNodeIdsInSamePartition, quorumOwner } from '../connectivity.ts';
import { markResourcesLost } from '../groups/failover.ts';
import { quorumResource } from '../members.ts';
import { findDiskProblem, getVolumeCheckMs, startVolumeCheck } from '../resources/volume-checks.ts';
import { isRunningAsClusterMember } from '../states.ts';
import { quorumKind } from './quorum-kind.ts';
import { quorumMachine } from './quorum-machine.ts';
import { hasVoteMajority } from './quorum-votes.ts';

/** Whether the node can access the quorum disk or, in a majority node set, a majority of the shares. */
export function canAccessQuorum(world: World, node: NodeId): boolean {
  const kind = quorumKind(world);
  if (kind === 'mns')
    return isWindowsResponsive(world, node) && hasVoteMajority(world, effectivePartition(world, node));
  if (kind === 'local') return isWindowsResponsive(world, node);
  const resource = quorumResource(world);
  return (
    resource !== undefined &&
    isWindowsResponsive(world, node) &&
    findDiskProblem(world, resource, node) === null
  );
}

/** Returns the node's partition. A node that has not joined yet is in a partition of its own. */
function effectivePartition(world: World, node: NodeId): readonly NodeId[] {
  return isRunningAsClusterMember(world, node) ? listNodeIdsInSamePartition(world, node) : [node];
}

/** Whether the quorum owner is active and can access the quorum, so it renews its reservation. */
export function isQuorumDefended(world: World): boolean {
  const owner = quorumOwner(world);
  return owner !== null && isRunningAsClusterMember(world, owner) && canAccessQuorum(world, owner);
}

function name(world: World, node: unknown): string {
  return world.entities.node[node as NodeId]?.name ?? '';
}

function challengerOf(world: World): NodeId | null {
  return (world.charts.quorum?.context.challenger ?? null) as NodeId | null;
}

/** Returns how long the challenger needs to check the quorum disk. The whole cluster waits for it (H-6). */
function getQuorumCheckMs(world: World): number {
  const challenger = challengerOf(world);
  return challenger === null ? 0 : getVolumeCheckMs(world, quorumResource(world), challenger);
}

export const isWaitingForQuorumCheck = (world: World): boolean =>
  chartStatePath(world, 'quorum') === 'mounting' && getQuorumCheckMs(world) > 0;

/**
 * Rejects a challenge. A node that was trying to form the cluster stays down, and an active partition
 * terminates (Q-17, N-18).
 */
function rejectChallenge(tx: Tx, _chartId: string, params: Readonly<Record<string, unknown>>): void {
  const challenger = params.challenger as NodeId;
  // A node that is still mounting the quorum disk holds the reservation but is not the owner yet.
  const owner = quorumOwner(tx.world) ?? challengerOf(tx.world);
  tx.emit(
    'quorum.defended',
    challenger,
    { owner: name(tx.world, owner), challenger: name(tx.world, challenger) },
    'debug',
  );
  stopChallenger(tx, challenger);
}

function stopChallenger(tx: Tx, challenger: NodeId): void {
  if (chartStatePath(tx.world, clusterServiceChartId(challenger)) === 'arbitrating')
    tx.ask(clusterServiceChartId(challenger), { type: 'QUORUM_REFUSED' });
  else if (isRunningAsClusterMember(tx.world, challenger)) {
    for (const node of listNodeIdsInSamePartition(tx.world, challenger))
      tx.ask(clusterServiceChartId(node), { type: 'TERMINATE' });
  }
}

function acquire(tx: Tx): void {
  const owner = quorumOwner(tx.world);
  tx.emit('quorum.acquired', String(owner), { owner: name(tx.world, owner) });
  if (owner !== null && chartStatePath(tx.world, clusterServiceChartId(owner)) === 'arbitrating')
    tx.ask(clusterServiceChartId(owner), { type: 'QUORUM_WON' });
}

/**
 * Whether the node is an active member or is trying to form the cluster. A hung service cannot arbitrate
 * (N-34).
 */
function canArbitrate(world: World, node: NodeId): boolean {
  const path = chartStatePath(world, clusterServiceChartId(node));
  return path === 'arbitrating' || (isRunningAsClusterMember(world, node) && path !== 'hung');
}

/** The quorum state machine, with its guard inputs and side effects. */
export const quorumMachineSpec: MachineSpec = {
  machine: quorumMachine,
  facts: (world) => {
    const challenger = challengerOf(world);
    const able = challenger !== null && canArbitrate(world, challenger) && canAccessQuorum(world, challenger);
    return { defended: isQuorumDefended(world), challengerAble: able };
  },
  effects: {
    resetBus: (tx) => {
      const data = {
        challenger: name(tx.world, challengerOf(tx.world)),
        defender: name(tx.world, quorumOwner(tx.world)),
      };
      tx.emit('quorum.challenged', 'quorum', data, 'debug');
    },
    checkDisk(tx) {
      const challenger = challengerOf(tx.world);
      if (challenger === null || getQuorumCheckMs(tx.world) === 0) return;
      startVolumeCheck(tx, quorumResource(tx.world), challenger);
      // The regroup cannot end before the check does, but a stopped node's groups must not look online until then.
      for (const group of rows(tx.world, 'group'))
        if (!isRunningAsClusterMember(tx.world, group.owner)) markResourcesLost(tx, group);
    },
    refuse: rejectChallenge,
    acquire,
    settle: (tx) => tx.ask('membership', { type: 'QUORUM_SETTLED' }),
    disappoint: (tx, _chartId, params) => stopChallenger(tx, params.challenger as NodeId),
  },
  delays: { quorumMountMs: ({ world }) => world.timing.quorumMountMs + getQuorumCheckMs(world) },
};
