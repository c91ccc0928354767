import type { World } from '#domain';
import { getConditionProgress } from '#domain/selectors';
import type { CompiledLevel } from '#levels';
import type { Session } from '#session';

/**
 * Reports misleading objective steps while the solution runs: steps that are already complete at the start,
 * and steps that are still incomplete when their objective is met.
 */
export function reportMisleadingObjectiveSteps(
  level: CompiledLevel,
  session: Session,
  addFinding: (code: 'stepDone' | 'stepOpen', params: Readonly<Record<string, string>>) => void,
): void {
  const met = new Set<string>();
  const isDone = (world: World, need: Parameters<typeof getConditionProgress>[1]): boolean => {
    const { done, wanted } = getConditionProgress(world, need);
    return done === wanted;
  };
  const withSteps = level.objectives.filter(({ steps }) => steps !== undefined);
  const start = session.frame().world;
  for (const { id, steps = [] } of withSteps)
    for (const step of steps)
      if (isDone(start, step.need)) addFinding('stepDone', { objective: id, step: step.id });
  session.subscribe(({ world }) => {
    for (const { id, steps = [] } of withSteps) {
      const isMet = world.goal.objectives.some((one) => one.id === id && one.metAt !== null);
      if (!isMet || met.has(id)) continue;
      met.add(id);
      for (const step of steps)
        if (!isDone(world, step.need)) addFinding('stepOpen', { objective: id, step: step.id });
    }
  });
}
