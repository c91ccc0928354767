import { listWaitingSides, type QuorumSide } from '../cluster/dynamic-quorum/majority.ts';
import { hasLatestConfiguration } from '../cluster/dynamic-quorum/outdated-nodes.ts';
import {
  findWitnessResource,
  getCoreGroup,
  getDynamicQuorum,
  patchDynamicQuorum,
} from '../cluster/dynamic-quorum/state.ts';
import { hasMajority } from '../cluster/dynamic-quorum/vote-table.ts';
import { canAccessWitness } from '../cluster/dynamic-quorum/witness-access.ts';
import { changeGroupOwner } from '../cluster/groups/failover.ts';
import { nameOf } from '../cluster/membership/start-failures.ts';
import { clusterServiceChartId } from '../core/charts.ts';
import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { StartMode } from '../windows/world.ts';
import { notifyWitness } from './witness-actions.ts';

const findStartedWith = (world: World, { nodes }: QuorumSide, mode: StartMode): NodeId | undefined =>
  nodes.find((node) => world.entities.node[node]?.startMode === mode);

/** The new members start a witness whose vote they need, even if it was stopped or had failed (WS-78). */
function claimWitness(tx: Tx, { nodes, holdsWitness }: QuorumSide): void {
  const witness = findWitnessResource(tx.world);
  if (witness === undefined) return;
  if (holdsWitness && !hasMajority(getDynamicQuorum(tx.world).votes, nodes, false)) {
    tx.patch('resource', witness.id, { wantOnline: true });
    // On a node that cannot reach it, the witness would fail and stop the new cluster.
    const able = nodes.filter((node) => canAccessWitness(tx.world, [node]));
    const group = getCoreGroup(tx.world);
    if (able[0] !== undefined && able.length < nodes.length && !able.includes(group.owner))
      changeGroupOwner(tx, group, able[0]);
  }
  notifyWitness(tx, holdsWitness ? 'ONLINE' : 'FAIL');
}

function formCluster(tx: Tx, side: QuorumSide, founder: NodeId): void {
  const { name, startMode } = tx.get('node', founder);
  const cluster = tx.world.cluster?.name ?? '';
  patchDynamicQuorum(tx, { isForced: startMode === 'forceQuorum' });
  claimWitness(tx, side);
  if (startMode === 'forceQuorum') tx.emit('quorum.forced', founder, { node: name }, 'warning');
  tx.emit('cluster.formed', founder, { cluster, node: name });
  for (const node of side.nodes) {
    if (node !== founder) tx.emit('node.joined', node, { cluster, node: nameOf(tx.world, node) });
    tx.ask(clusterServiceChartId(node), { type: 'QUORUM_REACHED' });
  }
  tx.ask('membership', { type: 'SET_MEMBERS', members: side.nodes });
  for (const node of side.nodes) tx.ask('cluster', { type: 'NODE_UP', node });
}

/** Returns the node that can form the cluster. One that was started with PreventQuorum never does (WS-39). */
function findFounder(world: World, side: QuorumSide): NodeId | undefined {
  const canForm = side.hasQuorum && hasLatestConfiguration(world, side.nodes);
  return (
    findStartedWith(world, side, 'forceQuorum') ??
    (canForm ? findStartedWith(world, side, 'normal') : undefined)
  );
}

/** Starts a stopped cluster on the first set of waiting nodes that can form it (WS-35, WS-37, WS-41). */
export function formClusterIfPossible(tx: Tx): void {
  for (const side of listWaitingSides(tx.world)) {
    const founder = findFounder(tx.world, side);
    if (founder !== undefined) {
      formCluster(tx, side, founder);
      return;
    }
    // The witness identifies the latest version of the configuration (WS-27).
    if ((side.holdsWitness || side.hasQuorum) && !hasLatestConfiguration(tx.world, side.nodes))
      for (const node of side.nodes) tx.ask(clusterServiceChartId(node), { type: 'CONFIGURATION_OUTDATED' });
  }
}
