import { type DomainEvent, listUnrepairedFaults, type World } from '#domain';

/**
 * Returns the injection events of faults that were still active when the run ended. A level can be completed
 * without repairing them.
 */
export function listUnrepairedFaultEvents(
  world: World,
  except: readonly string[] = [],
): readonly DomainEvent[] {
  if (world.goal.outcome === 'running') return [];
  const activeFaultIds = new Set<string>(listUnrepairedFaults(world).map(({ id }) => id));
  return world.events.filter(
    (event) =>
      event.type === 'fault.struck' &&
      activeFaultIds.has(event.data.fault) &&
      !except.includes(event.data.fault),
  );
}
