// What every replay of a run has in common.
import { type FaultOccurrence, type Objective, pinFaultsToOccurrences, type World } from '#domain';

/** Returns the time and target of each fault that occurred. */
const listFaultOccurrences = ({ events }: World): readonly FaultOccurrence[] =>
  events.flatMap(({ type, at, data }) =>
    type === 'fault.struck' ? [{ fault: data.fault, at, hit: data.hit }] : [],
  );

/**
 * Prepares an earlier world of a run for a replay that lasts until the run's `end`. Faults keep their times and, if
 * `pinsTargets`, what they hit. `objectives` must not let the replay end by itself.
 */
export function startReplay(
  start: World,
  end: World,
  objectives: readonly Objective[],
  pinsTargets: boolean,
): World {
  const faults = listFaultOccurrences(end).map(({ fault, at, hit }) => ({
    fault,
    at,
    ...(pinsTargets && { hit }),
  }));
  // A wrap-up can outlast the deadline. That time then completes a shift, but does not end the replay.
  const queue = start.queue.map((item) =>
    item.event.type === 'DEADLINE' && item.at < end.now ? { ...item, event: { type: 'SHIFT_OVER' } } : item,
  );
  const goal = { ...start.goal, objectives, outcome: 'running', endedAt: null } as const;
  return pinFaultsToOccurrences({ ...start, goal, queue }, faults);
}

/** Returns the first fault that affected a different target in the replay than in the original run. */
export function findRedirectedFault(replay: World, original: World): FaultOccurrence | undefined {
  const replayed = listFaultOccurrences(replay);
  return listFaultOccurrences(original).find(({ fault, at, hit }) =>
    replayed.some((other) => other.fault === fault && other.at === at && other.hit !== hit),
  );
}
