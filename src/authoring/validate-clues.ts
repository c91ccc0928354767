import type { CauseSetup, Clue, IncidentCause, World } from '#domain';
import type { CompiledLevel } from '#levels';
import {
  createSession,
  getInitialWorld,
  instantiateLevel,
  listDeclaredClues,
  locateClue,
  runScript,
} from '#session';
import { isClueVisible, matchesCommandOutput } from './clue-visibility.ts';
import type { ValidationCode, ValidationFinding } from './validation.ts';

/** The highest seed to try when searching for a run that includes a cause. */
const MAX_SEED = 1000;

/** A state of the reference run and of one cause in it. */
interface Observation {
  readonly world: World;
  readonly cause: IncidentCause;
}

/** Lists the causes that can occur in a run. A cause that variants share needs one that has its fault. */
export function listPossibleCauses({ setup }: CompiledLevel): readonly CauseSetup[] {
  const { causes = [], faults, colleagues = [] } = setup;
  return causes.filter(
    ({ fault }) => fault === undefined || [...faults, ...colleagues].some(({ id }) => id === fault),
  );
}

/**
 * Checks that every root and contributing cause has a clue, and that every clue is visible at some time
 * before the reference solution fixes its cause. Each cause is checked on the first seed that includes it.
 */
export function findClueProblems(level: CompiledLevel): readonly ValidationFinding[] {
  const findings: ValidationFinding[] = [];
  let unchecked = level.setup.causes ?? [];
  for (let seed = 1; seed <= MAX_SEED && unchecked.length > 0; seed++) {
    const included = listPossibleCauses(instantiateLevel(level, seed));
    const causes = unchecked.filter((cause) => included.includes(cause));
    unchecked = unchecked.filter((cause) => !causes.includes(cause));
    if (causes.length > 0) findings.push(...findClueProblemsInRun(level, seed, causes));
  }
  return findings;
}

function findClueProblemsInRun(
  level: CompiledLevel,
  seed: number,
  causes: readonly CauseSetup[],
): readonly ValidationFinding[] {
  const worlds = recordReferenceRun(level, seed);
  const finding = (code: ValidationCode, params: ValidationFinding['params']) => ({
    code,
    params,
    seed,
    blunder: null,
  });
  return causes.flatMap(({ id, role }) => {
    const clues = listDeclaredClues(level, id);
    if (clues.length === 0 && (role === 'root' || role === 'contributing'))
      return [finding('clueMissing', { cause: id })];
    const history = worlds.flatMap((world) =>
      (world.goal.incident?.causes ?? []).flatMap((cause) => (cause.id === id ? { world, cause } : [])),
    );
    return clues.flatMap((clue, index) => {
      const params = { cause: id, clue: index + 1 };
      if (!history.some((observation) => isVisible(level, observation, clue)))
        return [finding('clueHidden', params)];
      return appearsWithoutCause(level, seed, history, clue) ? [finding('clueNormal', params)] : [];
    });
  });
}

function recordReferenceRun(level: CompiledLevel, seed: number): readonly World[] {
  const session = createSession({ level, seed });
  const worlds = [session.frame().world];
  session.subscribe(({ world }) => worlds.push(world));
  runScript(session, session.level.reference, level.setup.deadlineMs + 1);
  return worlds;
}

const isPresent = ({ occurredAt, fixedAt }: IncidentCause): boolean =>
  occurredAt !== null && fixedAt === null;

function isVisible(level: CompiledLevel, { world, cause }: Observation, clue: Clue): boolean {
  const located = isPresent(cause) ? locateClue(world, cause, clue) : null;
  return located !== null && isClueVisible(level, world, located);
}

/** Whether a healthy system shows the clue too. The other kinds of clue are abnormal by definition. */
function appearsWithoutCause(
  level: CompiledLevel,
  seed: number,
  history: readonly Observation[],
  clue: Clue,
): boolean {
  const [first, last] = [history[0], history.at(-1)];
  if (first === undefined || last === undefined) return false;
  const located = locateClue(last.world, last.cause, clue);
  if (located?.kind === 'command')
    return !history.some(
      ({ world, cause }) => !isPresent(cause) && matchesCommandOutput(world, located) === false,
    );
  if (located === null || !('at' in located) || located.at > 0 || first.cause.for === undefined) return false;
  // The shared setup steps must not have written the log entry.
  const { twists: _, ...withoutVariants } = level;
  const healthy = locateClue(getInitialWorld(withoutVariants, seed), first.cause, clue);
  return healthy !== null && 'at' in healthy && healthy.at === located.at;
}
