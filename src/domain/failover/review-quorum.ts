import { hasUnreachableMembers, listAgreedMemberIds } from '../cluster/connectivity.ts';
import {
  findDynamicQuorum,
  getDynamicQuorum,
  isQuarantined,
  isWaitingForQuorum,
  patchDynamicQuorum,
} from '../cluster/dynamic-quorum/state.ts';
import { deliverStatechartEvent, spawnStatechart } from '../core/chart-runner.ts';
import { chartStatePath, clusterServiceChartId, drainChartId, quarantineChartId } from '../core/charts.ts';
import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { listClusterNodes } from '../windows/computers.ts';
import { drainMachineSpec, finishDrains } from './drain-actions.ts';
import { formClusterIfPossible } from './form-cluster.ts';
import { reportJoinFailure } from './join-failures.ts';
import { quarantineMachineSpec } from './quarantine-actions.ts';
import { canJoinCluster, failoverServiceMachineSpec, isMembershipSettled } from './service-actions.ts';
import type { FailoverServiceEvent } from './service-machine.ts';
import { updateVotes } from './update-votes.ts';
import { keepWitnessHosted, syncWitness } from './witness-actions.ts';

const isReviewScheduled = ({ queue }: World): boolean => queue.some(({ to }) => to === 'quorumReview');

/**
 * Schedules a review after any change. A timer runs after the immediate messages that are queued, so the review
 * never sees a membership change that is half done.
 */
export function scheduleQuorumReview(tx: Tx): void {
  if (findDynamicQuorum(tx.world) === undefined || isReviewScheduled(tx.world)) return;
  tx.schedule('quorumReview', { type: 'REVIEW' }, 0);
}

function startNodeStatecharts(tx: Tx, node: NodeId): void {
  if (tx.world.charts[drainChartId(node)] !== undefined) return;
  spawnStatechart(tx, drainChartId(node), drainMachineSpec);
  spawnStatechart(tx, quarantineChartId(node), quarantineMachineSpec);
}

/** Tells a waiting node that it is quarantined (WS-49), or that it can join the running cluster (WS-3). */
function answerWaitingNode(tx: Tx, node: NodeId): void {
  const send = (type: FailoverServiceEvent['type']) =>
    deliverStatechartEvent(tx, clusterServiceChartId(node), failoverServiceMachineSpec, { type });
  if (isQuarantined(tx.world, node)) send('QUARANTINED');
  else if (canJoinCluster(tx.world, node)) send('CLUSTER_FOUND');
}

/** Brings the waiting nodes, the witness, the votes and the drains up to date. It changes nothing if they are. */
export function reviewQuorum(tx: Tx): void {
  if (findDynamicQuorum(tx.world) === undefined) return;
  for (const { id } of listClusterNodes(tx.world)) {
    startNodeStatecharts(tx, id);
    if (isWaitingForQuorum(tx.world, id)) answerWaitingNode(tx, id);
  }
  // A failure is judged against the votes and the witness as they were before it (WS-11, WS-76).
  if (hasUnreachableMembers(tx.world)) return;
  const isRunning = listAgreedMemberIds(tx.world).length > 0;
  if (isRunning) {
    syncWitness(tx);
    updateVotes(tx);
  } else if (getDynamicQuorum(tx.world).isForced) patchDynamicQuorum(tx, { isForced: false });
  if (!isMembershipSettled(tx.world)) return;
  finishDrains(tx);
  if (isRunning) keepWitnessHosted(tx);
  else formClusterIfPossible(tx); // WS-81
  for (const { id } of listClusterNodes(tx.world)) reportJoinFailure(tx, id);
}

/** Whether a started node has been reviewed, and must keep waiting for quorum or for its quarantine to end. */
export const isNodeKeptWaiting = (world: World, node: NodeId): boolean =>
  !isReviewScheduled(world) &&
  (isWaitingForQuorum(world, node) || chartStatePath(world, clusterServiceChartId(node)) === 'quarantined');
