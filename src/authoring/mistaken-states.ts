import { minutes, ms } from '#kernel';
import type { CompiledScriptStep, LevelWithFaultyRuns } from '#levels';
import {
  createSession,
  filterByVariants,
  instantiateLevel,
  runScriptAsTrainee,
  type Session,
} from '#session';

/** A run in which a trainee has gone wrong, at the moment when they ask for help. */
export interface MistakenState {
  /** `name` is the number of the omitted step, the ID of the faulty run, or the minutes of the late start. */
  readonly kind: 'omitted' | 'faulty' | 'late';
  readonly name: string;
  readonly create: () => Session;
}

/** How long a trainee looks at the result of their last command before they ask. */
const PUZZLED_MS = minutes(3);
/** The share of the time limit for which a trainee waits for something that never comes. */
const WAITED_SHARE = 0.6;

/** Plays a script as a trainee, and returns the run at a moment after its last command at which it is still open. */
export function playUntilStuck(
  level: LevelWithFaultyRuns,
  seed: number,
  script: readonly CompiledScriptStep[],
) {
  const session = createSession({ level, seed });
  const { deadlineMs } = level.setup;
  runScriptAsTrainee(session, script, deadlineMs - 1, { mayClose: false });
  const { now, goal } = session.frame().world;
  const askedAt = (session.deeds().at(-1)?.at ?? 0) + PUZZLED_MS;
  const isStuck = goal.outcome === 'running' && goal.wrapUpFrom === null;
  const at = isStuck ? Math.max(askedAt, Math.floor(deadlineMs * WAITED_SHARE)) : askedAt;
  return session.fork(ms(Math.max(0, Math.min(at, goal.outcome === 'running' ? now : now - 1))));
}

/** Lists the states that follow from omitting one step of the solution, from each faulty run and from a late start. */
export function listMistakenStates(level: LevelWithFaultyRuns, seed: number): readonly MistakenState[] {
  const { reference, drawn = [] } = instantiateLevel(level, seed);
  const omitted = reference.map(
    (_, index): MistakenState => ({
      kind: 'omitted',
      name: String(index + 1),
      create: () => playUntilStuck(level, seed, omitStep(reference, index)),
    }),
  );
  const faulty = filterByVariants(drawn, level.blunders).map(
    ({ id, script }): MistakenState => ({
      kind: 'faulty',
      name: id,
      create: () => playUntilStuck(level, seed, filterByVariants(drawn, script)),
    }),
  );
  const lateMinutes = Math.floor((level.setup.deadlineMs * WAITED_SHARE) / minutes(1));
  const create = () => playUntilStuck(level, seed, []);
  return [...omitted, ...faulty, { kind: 'late', name: String(lateMinutes), create }];
}

/** The next step waits for whatever the omitted one waited for. */
function omitStep(script: readonly CompiledScriptStep[], index: number): readonly CompiledScriptStep[] {
  const [step, next] = [script[index], script[index + 1]];
  if (step === undefined || next === undefined) return script.slice(0, index);
  const untilFault = next.untilFault ?? step.untilFault;
  const untilObjective = next.untilObjective ?? step.untilObjective;
  return script.toSpliced(index, 2, { ...next, untilObjective, ...(untilFault && { untilFault }) });
}
