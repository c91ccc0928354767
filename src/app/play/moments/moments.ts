import type { DomainEvent, Medal, World } from '#domain';
import { happened, runEvents } from '#domain/selectors';

/** An achievement that is highlighted with a card. */
export type Moment =
  | { readonly kind: 'firstMail'; readonly users: number; readonly evs: string }
  /** The cluster failed over from node `hit` to node `taker` without intervention. */
  | { readonly kind: 'held'; readonly hit: string; readonly taker: string }
  | { readonly kind: 'medal'; readonly medal: Medal };

/** Returns the first milestone in the new events, or null. Medals come from the score report instead. */
export function momentIn(world: World, newest: readonly DomainEvent[]): Moment | null {
  for (const event of newest) {
    if (event.type === 'objective.met') {
      const held = heldBy(world, event.data.objective);
      if (held !== null) return held;
    }
    if (event.type === 'users.connected' && isFirst(world, event))
      return { kind: 'firstMail', ...event.data };
  }
  return null;
}

const isFirst = (world: World, { id }: DomainEvent): boolean =>
  runEvents(world.events).find(({ type }) => type === 'users.connected')?.id === id;

/** Returns the failover that met a `faultSurvived` objective, or null if the trainee intervened. */
function heldBy(world: World, objective: string): Moment | null {
  const predicate = world.goal.objectives.find(({ id }) => id === objective)?.predicate;
  if (predicate?.kind !== 'faultSurvived') return null;
  const { hit, taker } = happened(world, predicate.fault);
  const struckAt = world.entities.fault[`fault:${predicate.fault}`]?.strikesAt ?? world.now;
  const back = world.events.find(({ type, at }) => type === 'users.restored' && at > struckAt);
  if (hit === null || taker === null || back === undefined) return null;
  const hadHelp = world.events.some(
    ({ type, at }) => type === 'command.accepted' && at >= struckAt && at <= back.at,
  );
  return hadHelp ? null : { kind: 'held', hit, taker };
}
