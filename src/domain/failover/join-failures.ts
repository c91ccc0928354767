import { hashOf, seconds } from '#kernel';
import { canExchangeHeartbeats, listOperationalMemberIds } from '../cluster/connectivity.ts';
import { listQuorumSides } from '../cluster/dynamic-quorum/majority.ts';
import { getDynamicQuorum, isWaitingForQuorum } from '../cluster/dynamic-quorum/state.ts';
import { countNeededVotes } from '../cluster/dynamic-quorum/vote-table.ts';
import { isJoinBarred } from '../cluster/membership/join-barriers.ts';
import { nameOf, reportClockSkew } from '../cluster/membership/start-failures.ts';
import { chartStatePath, clusterServiceChartId } from '../core/charts.ts';
import type { DomainEvent } from '../core/domain-event.ts';
import type { DomainEventDataByType } from '../core/event-types.ts';
import type { NodeId } from '../core/ids.ts';
import { isBlockedByFirewall } from '../core/network-environment.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { listClusterNodes } from '../windows/computers.ts';

/** How long a node waits before it logs why it has not joined [SIM]. */
export const JOIN_TIMEOUT_MS = seconds(60);

const joinFailureTypes = [
  'node.connectionFailed',
  'node.cannotReachMembers',
  'node.joinFailed',
  'node.tooFewVotes',
] as const;

/** A reason why a node is waiting, as the event that reports it. */
type JoinFailure = {
  [T in (typeof joinFailureTypes)[number]]: { readonly type: T; readonly data: DomainEventDataByType[T] };
}[(typeof joinFailureTypes)[number]];

/** Lists the failures that the node last reported together while waiting, or returns null before the timeout. */
function listLastReport({ events, now }: World, node: NodeId): readonly DomainEvent[] | null {
  const start = events.findLastIndex(({ type, subject }) => type === 'node.stateChanged' && subject === node);
  if (now - (events[start]?.at ?? now) < JOIN_TIMEOUT_MS) return null;
  const logged = events
    .slice(start)
    .filter(({ type, subject }) => subject === node && joinFailureTypes.some((one) => one === type));
  return logged.filter(({ at }) => at === logged.at(-1)?.at);
}

/** Reports that the node can neither reach a running cluster nor form one (WS-35). */
function listVoteFailures(world: World, node: NodeId): readonly JoinFailure[] {
  const side = listQuorumSides(world).find(({ nodes }) => nodes.includes(node));
  if (side === undefined || side.hasQuorum) return [];
  const { votes } = getDynamicQuorum(world);
  const lacksWitness = votes.hasWitness && !side.holdsWitness && listOperationalMemberIds(world).length === 0;
  const counts = { present: side.votes, needed: countNeededVotes(votes) };
  return [{ type: 'node.tooFewVotes', data: { node: nameOf(world, node), ...counts, lacksWitness } }];
}

function listJoinFailures(world: World, node: NodeId): readonly JoinFailure[] {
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
  const votes = hasSponsor ? [] : listVoteFailures(world, node);
  if (blocked.length > 0) {
    const nodes = blocked.map((other) => nameOf(world, other)).join(', ');
    return [{ type: 'node.connectionFailed', data: { ...data, nodes } }, ...votes];
  }
  if (reached.length === 0 && others.length > 0) return [{ type: 'node.cannotReachMembers', data }, ...votes];
  return hasSponsor && isJoinBarred(world, node) ? [{ type: 'node.joinFailed', data }] : votes;
}

/** Logs why a node is still waiting (WS-3), whenever the reasons change. `listOccurrences` derives the repeats. */
export function reportJoinFailure(tx: Tx, node: NodeId): void {
  const { world } = tx;
  const isWaiting = chartStatePath(world, clusterServiceChartId(node)) === 'waitingForQuorum';
  const logged = isWaiting ? listLastReport(world, node) : null;
  if (logged === null) return;
  const failures = listJoinFailures(world, node);
  const added = failures.filter(
    ({ type, data }) => !logged.some((one) => one.type === type && hashOf(one.data) === hashOf(data)),
  );
  if (added.length === 0 && failures.length === logged.length) return;
  for (const { type, data } of logged[0]?.at === world.now ? added : failures) {
    if (type === 'node.joinFailed') reportClockSkew(tx, node);
    tx.emit(type, node, data, 'error');
  }
}
