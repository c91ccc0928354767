import type { DomainEvent, Medal, World } from '#domain';
import { eventsSinceRunStart, findEvsByName, getFaultTargetAndNewOwner } from '#domain/selectors';

/** An achievement that is shown on a card: the users' first access, an automatic failover or a medal. */
export type Milestone =
  | { readonly kind: 'firstMail' | 'firstFiles'; readonly users: number; readonly evs: string }
  /** The cluster failed over from node `hit` to node `taker` without intervention. */
  | { readonly kind: 'held'; readonly hit: string; readonly taker: string }
  | { readonly kind: 'medal'; readonly medal: Medal };

/** Returns the first milestone in the new events, or null. Medals come from the score report instead. */
export function findMilestone(world: World, newEvents: readonly DomainEvent[]): Milestone | null {
  for (const event of newEvents) {
    if (event.type === 'objective.met') {
      const failover = findAutomaticFailover(world, event.data.objective);
      if (failover !== null) return failover;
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

/** Returns the failover that met a `faultSurvived` objective, or null if the trainee intervened. */
function findAutomaticFailover(world: World, objective: string): Milestone | null {
  const predicate = world.goal.objectives.find(({ id }) => id === objective)?.predicate;
  if (predicate?.kind !== 'faultSurvived') return null;
  const { taker } = getFaultTargetAndNewOwner(world, predicate.fault);
  const struckAt = world.entities.fault[`fault:${predicate.fault}`]?.strikesAt ?? world.now;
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
