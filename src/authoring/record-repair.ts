import type { Command } from '#domain';
import { areObjectivesMet, isIncidentCommand } from '#domain/selectors';
import { HOUR_MS } from '#kernel';
import { msToDuration, type ScriptStepInput } from '#levels';
import { listCausesFixedBy, type Session } from '#session';
import { recordSolutionSteps } from './recording.ts';

/** The shortest time limit of a lab. */
export const MIN_LAB_DEADLINE_MS = 4 * HOUR_MS;
/** Trainees get this many times as long as the recorded repair took. */
const DEADLINE_FACTOR = 3;

/** The parts of a case that follow from its recorded repair. */
export interface RecordedRepair {
  readonly steps: readonly ScriptStepInput[];
  readonly deadline: string;
  /** The commands that led to each cause's fix, by cause ID. */
  readonly fixes: Readonly<Record<string, readonly Command[]>>;
}

/** Converts a played case into its reference solution. Returns null if an objective has not been met. */
export function recordRepair(session: Session): RecordedRepair | null {
  const { world } = session.frame();
  if (!areObjectivesMet(world)) return null;
  const tookMs = Math.max(...world.goal.objectives.map(({ metAt }) => metAt ?? 0));
  const causes = (world.goal.incident?.causes ?? []).toSorted(
    (a, b) => Number(a.fixedAt) - Number(b.fixedAt),
  );
  const deeds = session
    .deeds()
    .filter(({ command }) => !isIncidentCommand(command.type))
    .map((entry) => ({ ...entry, neededBy: causes.length > 1 ? listCausesFixedBy(session, entry) : [] }));
  const fixes = causes.map(({ id, fixedAt }, index) => {
    // A command that no cause needs, such as one that restores service afterward, is assigned by its time.
    const until = index === causes.length - 1 ? tookMs : Number(fixedAt);
    const since = causes[index - 1]?.fixedAt ?? -1;
    const commands = deeds.filter(
      ({ at, neededBy }) => neededBy.includes(id) || (neededBy.length === 0 && at <= until),
    );
    const own = commands.filter(({ at, neededBy }) => neededBy.length > 0 || at > since);
    return [id, (own.length > 0 ? own : commands).map(({ command }) => command)];
  });
  return {
    steps: recordSolutionSteps(session).map(({ untilObjective, ...step }, index) => {
      // An objective that the previous command met immediately is nothing to wait for, and would bind Help to that order.
      const metAt = world.goal.objectives.find(({ id }) => id === untilObjective)?.metAt;
      return metAt === undefined || metAt === deeds[index - 1]?.at ? step : { ...step, untilObjective };
    }),
    deadline: msToDuration(
      Math.max(MIN_LAB_DEADLINE_MS, Math.ceil((DEADLINE_FACTOR * tookMs) / HOUR_MS) * HOUR_MS),
    ),
    fixes: Object.fromEntries(fixes),
  };
}
