import type { QueuedEvent } from '#kernel';
import { clusterServiceChartId } from '../core/charts.ts';
import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import { listOperationalMemberIds } from './connectivity.ts';
import { failOverOrphanedGroup, orphanedGroups } from './groups/failover.ts';
import { startGroupsOnNodeUp } from './membership/cluster-service-actions.ts';
import { settleMissedHeartbeats } from './membership/missed-heartbeats.ts';
import { noticesQuorumLoss } from './membership/quorum-actions.ts';
import { quorumKind } from './membership/quorum-kind.ts';

/**
 * Terminates the Cluster service on the quorum owner, or on every member of a majority node set that
 * has lost its majority.
 */
function loseQuorum(tx: Tx, owner: NodeId): void {
  const mns = quorumKind(tx.world) === 'mns';
  if (!mns) tx.emit('quorum.lost', owner, { node: tx.get('node', owner).name }, 'error');
  for (const node of mns ? listOperationalMemberIds(tx.world) : [owner])
    tx.ask(clusterServiceChartId(node), { type: 'TERMINATE' });
}

/** Handles a membership change, missed heartbeats or a check of the quorum reservation. */
export function handleClusterEvent(tx: Tx, event: QueuedEvent): void {
  const node = event.node as NodeId;
  if (event.type === 'NODE_UP') startGroupsOnNodeUp(tx, node);
  else if (event.type === 'NODE_LEFT')
    for (const group of orphanedGroups(tx.world)) failOverOrphanedGroup(tx, group);
  else if (event.type === 'HEARTBEATS_MISSED') settleMissedHeartbeats(tx);
  else if (event.type === 'RESERVATION' && noticesQuorumLoss(tx.world, node)) loseQuorum(tx, node);
}
