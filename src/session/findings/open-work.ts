// Finds what a run has left undone, with the same analyses that Help uses.
import type { Command, ScoreReport, World } from '#domain';
import {
  isObjectiveUnlocked,
  listRedundancyWeaknesses,
  listUnfixedCauses,
  listVisibleMissingParts,
  type MissingPart,
  type MissingPartCode,
} from '#domain/selectors';
import { canPlanHelp } from '../help/availability.ts';
import { listRoutes, matchSteps, type RunStep, resolveStep } from '../help/open-steps.ts';
import { getWorldAtLogStart } from '../initial-world.ts';
import { findLogEntry } from '../recorded-run.ts';
import {
  isProblemPresent,
  listDamage,
  listFaultProblems,
  type Problem,
  previewRepair,
  toWeaknessProblem,
} from '../repairs/problems.ts';
import type { Session } from '../session-types.ts';
import { createFinding } from './create-finding.ts';
import type { Finding } from './finding-types.ts';

/** These say that users or nodes are down, which follows from a mistake and does not name it (F5). */
const CONSEQUENCES: readonly MissingPartCode[] = [
  'risk',
  'mailboxesDismounted',
  'usersAffected',
  'groupOffline',
  'evsDown',
  'nodesUp',
  'noQuorum',
];

const isConsequence = ({ code }: MissingPart): boolean => CONSEQUENCES.includes(code);

/** Whether a finding says only what followed, so that one that names the mistake should precede it. */
export const namesOnlyConsequence = (finding: Finding): boolean =>
  finding.kind === 'missingPart' && isConsequence(finding.part);

/** Returns a function that finds the first step of the solution that the run lacks. */
function createStepFinder(session: Session): (matches: (step: RunStep) => boolean) => Command | null {
  const { world } = session.frame();
  let open: readonly RunStep[] | undefined;
  return (matches) => {
    open ??= canPlanHelp(session) ? (listRoutes(world, matchSteps(session))[0] ?? []) : [];
    const step = open.find((one) => one.given === undefined && matches(one));
    return step === undefined ? null : resolveStep(world, step);
  };
}

const findRepair = (session: Session, problem: Problem): Command | null =>
  previewRepair(session.frame().world, problem, getWorldAtLogStart(session)).next().value?.command ?? null;

const toOpenProblem = (session: Session, problem: Problem): Finding =>
  createFinding({ kind: 'openProblem', problem, repair: findRepair(session, problem) });

/** Lists the weaknesses and faults behind missing redundancy. Those that the level began with come first. */
function listRedundancyProblems(session: Session, world: World): readonly Problem[] {
  const weaknesses = listRedundancyWeaknesses(world).map(toWeaknessProblem);
  const initial = weaknesses.filter((one) => isProblemPresent(getWorldAtLogStart(session), one));
  const faults = world.goal.incident === undefined ? listFaultProblems(world) : [];
  return initial.length > 0 || faults.length === 0 ? [...new Set([...initial, ...weaknesses])] : faults;
}

/** Explains the objective at which a run stopped, or its users who are down. */
export function listObstacles(session: Session): readonly Finding[] {
  const { world } = session.frame();
  const current = world.goal.objectives.find((one) => one.metAt === null && isObjectiveUnlocked(world, one));
  const parts = current === undefined ? [] : listVisibleMissingParts(world, current);
  const step = createStepFinder(session)((one) => current === undefined || one.objective === current.id);
  const problems = parts.some(({ code }) => code === 'risk') ? listRedundancyProblems(session, world) : [];
  const findings = [
    ...parts
      .filter((part) => !isConsequence(part))
      .map((part, index) => createFinding({ kind: 'missingPart', part, step: index === 0 ? step : null })),
    // A problem that another kind of step would have prevented is only a consequence.
    ...problems
      .filter((problem) => step === null || findRepair(session, problem)?.type === step.type)
      .map((problem) => toOpenProblem(session, problem)),
  ];
  if (findings.length > 0) return findings;
  const part = parts.find(({ code }) => code !== 'risk' || step === null) ?? null;
  if (step !== null)
    return [createFinding({ kind: 'omittedStep', objective: current?.id ?? null, part, step })];
  if (part !== null) return [createFinding({ kind: 'missingPart', part, step })];
  return [...listFaultProblems(world), ...listDamage(world)]
    .slice(0, 1)
    .map((one) => toOpenProblem(session, one));
}

/** Lists the required causes of a case that are open, those that were never fixed first. */
export function listOpenCauses(session: Session): readonly Finding[] {
  const findStep = createStepFinder(session);
  return listUnfixedCauses(session.frame().world)
    .filter(({ isRequired }) => isRequired)
    .toSorted((a, b) => Number(a.fixedAt !== null) - Number(b.fixedAt !== null))
    .map(({ id, fixedAt, lapse }) =>
      createFinding(
        {
          kind: 'unfixedCause',
          cause: id,
          wasFixed: fixedAt !== null,
          step: fixedAt === null ? findStep(({ cause }) => cause?.id === id) : null,
        },
        lapse?.kind === 'command' ? findLogEntry(session, lapse.seq) : undefined,
      ),
    );
}

export function listUndoneObjectives(session: Session, { assessment }: ScoreReport): readonly Finding[] {
  const { world } = session.frame();
  return world.goal.objectives
    .filter(({ id }) => assessment?.undoneObjectives.includes(id))
    .map((one) =>
      createFinding(
        { kind: 'undoneObjective', objective: one.id, part: listVisibleMissingParts(world, one)[0] ?? null },
        one.lapse?.kind === 'command' ? findLogEntry(session, one.lapse.seq) : undefined,
      ),
    );
}
