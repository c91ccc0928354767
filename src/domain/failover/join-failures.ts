import { seconds } from '#kernel';
import { canExchangeHeartbeats, listOperationalMemberIds } from '../cluster/connectivity.ts';
import { listQuorumSides } from '../cluster/dynamic-quorum/majority.ts';
import { getDynamicQuorum, isWaitingForQuorum } from '../cluster/dynamic-quorum/state.ts';
import { countNeededVotes } from '../cluster/dynamic-quorum/vote-table.ts';
import { isJoinBarred } from '../cluster/membership/join-barriers.ts';
import { nameOf, reportClockSkew } from '../cluster/membership/start-failures.ts';
import { chartStatePath, clusterServiceChartId } from '../core/charts.ts';
import type { DomainEventType } from '../core/event-types.ts';
import type { NodeId } from '../core/ids.ts';
import { isBlockedByFirewall } from '../core/network-environment.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { listClusterNodes } from '../windows/computers.ts';

/** How long a node waits before it logs why it has not joined [SIM]. */
export const JOIN_TIMEOUT_MS = seconds(60);

/** Lists the types of the events that the node has logged while waiting, or returns null before the timeout. */
function listLoggedFailures({ events, now }: World, node: NodeId): readonly DomainEventType[] | null {
  const start = events.findLastIndex(({ type, subject }) => type === 'node.stateChanged' && subject === node);
  if (now - (events[start]?.at ?? now) < JOIN_TIMEOUT_MS) return null;
  return events.slice(start).flatMap(({ type, subject }) => (subject === node ? type : []));
}

/** Logs that the node can neither reach a running cluster nor form one (WS-35). */
function reportVotes(tx: Tx, node: NodeId): void {
  const { world } = tx;
  const side = listQuorumSides(world).find(({ nodes }) => nodes.includes(node));
  if (side === undefined || side.hasQuorum) return;
  const { votes } = getDynamicQuorum(world);
  const lacksWitness = votes.hasWitness && !side.holdsWitness && listOperationalMemberIds(world).length === 0;
  const counts = { present: side.votes, needed: countNeededVotes(votes) };
  tx.emit('node.tooFewVotes', node, { node: nameOf(world, node), ...counts, lacksWitness }, 'error');
}

/** Logs why a node is still waiting (WS-3). A real node repeats these events, but here each is logged once [SIM]. */
export function reportJoinFailure(tx: Tx, node: NodeId): void {
  const { world } = tx;
  const isWaiting = chartStatePath(world, clusterServiceChartId(node)) === 'waitingForQuorum';
  const logged = isWaiting ? listLoggedFailures(world, node) : null;
  if (logged === null) return;
  const members = listOperationalMemberIds(world);
  const others = listClusterNodes(world).flatMap(({ id }) => (id === node ? [] : id));
  const running = others.filter((other) => members.includes(other) || isWaitingForQuorum(world, other));
  const reached = running.filter((other) => canExchangeHeartbeats(world, node, other));
  // If no node responds, only a firewall distinguishes a running node from one that is down.
  const blocked = running.filter((other) =>
    reached.length > 0
      ? !reached.includes(other)
      : isBlockedByFirewall(world.surroundings, 'heartbeat', node, other),
  );
  const hasSponsor = reached.some((other) => members.includes(other));
  const data = { node: nameOf(world, node) };
  if (blocked.length > 0) {
    const nodes = blocked.map((other) => nameOf(world, other)).join(', ');
    if (!logged.includes('node.connectionFailed'))
      tx.emit('node.connectionFailed', node, { ...data, nodes }, 'error');
  } else if (reached.length === 0 && others.length > 0) {
    if (!logged.includes('node.cannotReachMembers')) tx.emit('node.cannotReachMembers', node, data, 'error');
  } else if (hasSponsor && isJoinBarred(world, node) && !logged.includes('node.joinFailed')) {
    reportClockSkew(tx, node);
    tx.emit('node.joinFailed', node, data, 'error');
  }
  if (!hasSponsor && !logged.includes('node.tooFewVotes')) reportVotes(tx, node);
}
