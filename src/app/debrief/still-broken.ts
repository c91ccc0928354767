import { type DomainEvent, unhealedFaults, type World } from '#domain';

/**
 * Returns the injection events of faults that were still active when the run ended. A level can be completed
 * without repairing them.
 */
export function stillBroken(world: World): readonly DomainEvent[] {
  if (world.goal.outcome === 'running') return [];
  const left = new Set<string>(unhealedFaults(world).map(({ id }) => id));
  return world.events.filter((event) => event.type === 'fault.struck' && left.has(event.data.fault));
}
