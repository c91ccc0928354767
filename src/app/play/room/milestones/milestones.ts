import type { DomainEvent, Medal, World } from '#domain';
import { eventsSinceRunStart, findEvsByName, getFaultTargetAndNewOwner } from '#domain/selectors';

/** An achievement that is shown on a card: the users' first access, a survived failure or a medal. */
export type Milestone =
  | { readonly kind: 'firstMail' | 'firstFiles'; readonly users: number; readonly evs: string }
  /** The cluster failed over from node `hit` to node `taker` without intervention. */
  | { readonly kind: 'held'; readonly hit: string; readonly taker: string }
  /** Redundancy absorbed the failure of `hit`. */
  | { readonly kind: 'unnoticed'; readonly hit: string }
  | { readonly kind: 'medal'; readonly medal: Medal };

/** Returns the first milestone in the new events, or null. Medals come from the score report instead. */
export function findMilestone(world: World, newEvents: readonly DomainEvent[]): Milestone | null {
  for (const event of newEvents) {
    if (event.type === 'objective.met') {
      const predicate = world.goal.objectives.find(({ id }) => id === event.data.objective)?.predicate;
      const survival =
        predicate?.kind === 'faultSurvived'
          ? (findAutomaticFailover(world, predicate.fault) ?? findUnnoticedFailure(world, predicate.fault))
          : null;
      if (survival !== null) return survival;
    }
    if (event.type === 'users.connected' && isFirstConnection(world, event))
      return {
        kind: findEvsByName(world, event.data.evs) === undefined ? 'firstFiles' : 'firstMail',
        ...event.data,
      };
  }
  return null;
}

const isFirstConnection = (world: World, { id }: DomainEvent): boolean =>
  eventsSinceRunStart(world.events).find(({ type }) => type === 'users.connected')?.id === id;

/** Names a device that failed without an outage. In a case, finding the device is the trainee's task. */
function findUnnoticedFailure({ entities, events, goal }: World, fault: string): Milestone | null {
  const { hit = null, strikesAt = null, target } = entities.fault[`fault:${fault}`] ?? {};
  if (goal.incident !== undefined || target?.kind !== 'device' || hit === null || strikesAt === null)
    return null;
  const hadOutage = events.some(
    ({ type, at }) => (type === 'users.lost' || type === 'users.restored') && at >= strikesAt,
  );
  return hadOutage ? null : { kind: 'unnoticed', hit };
}

/** Returns the failover that followed a fault, or null if the trainee intervened. */
function findAutomaticFailover(world: World, fault: string): Milestone | null {
  const { taker } = getFaultTargetAndNewOwner(world, fault);
  const struckAt = world.entities.fault[`fault:${fault}`]?.strikesAt ?? world.now;
  const restored = world.events.find(({ type, at }) => type === 'users.restored' && at > struckAt);
  if (taker === null || restored === undefined) return null;
  // A fault can hit a port or a process, and a group can restart on the same node without a failover.
  const [hit] = world.events.flatMap(({ type, data, at }) =>
    type === 'group.failingOver' && at >= struckAt && at <= restored.at ? data.from : [],
  );
  if (hit === undefined || hit === taker) return null;
  const hadHelp = world.events.some(
    ({ type, at }) => type === 'command.accepted' && at >= struckAt && at <= restored.at,
  );
  return hadHelp ? null : { kind: 'held', hit, taker };
}
