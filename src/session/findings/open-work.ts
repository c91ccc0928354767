// Finds what a run has left undone, with the same analyses that Help uses.
import type { Command, DomainEvent, ScoreReport, World } from '#domain';
import {
  isObjectiveUnlocked,
  listNeglectedCauses,
  listRedundancyWeaknesses,
  listVisibleMissingParts,
  type MissingPart,
  type MissingPartCode,
} from '#domain/selectors';
import { canPlanHelp } from '../help/availability.ts';
import {
  findDueTime,
  isStepDone,
  listConflicts,
  listRoutes,
  matchSteps,
  type RunStep,
  resolveStep,
} from '../help/open-steps.ts';
import { getWorldAtLogStart } from '../initial-world.ts';
import { findLogEntry } from '../recorded-run.ts';
import {
  isProblemPresent,
  listDamage,
  listFaultProblems,
  type Problem,
  toWeaknessProblem,
} from '../repairs/problems.ts';
import type { Session } from '../session-types.ts';
import { createFinding } from './create-finding.ts';
import type { Finding } from './finding-types.ts';
import { getWorldAt } from './list-fixes.ts';
import type { WayOut } from './way-out.ts';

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
    const [first = null, second] = open
      .filter((one) => one.given === undefined && matches(one))
      .map((step) => resolveStep(world, step));
    // Unplugging a cable that is to be moved is only half of a repair.
    return first?.type === 'disconnectCable' && second?.type === 'connectCable' ? second : first;
  };
}

/** Whether a command names the device or object that has a problem. */
function concerns(command: Command, problem: Problem): boolean {
  const getObject = (name: unknown) => String(name).split('/')[0];
  const object = getObject(problem.kind === 'fault' ? problem.hit : problem.subject);
  return Object.values(command).some((value) => getObject(value) === object);
}

/** Lists the weaknesses and faults behind missing redundancy. Those that the level began with come first. */
function listRedundancyProblems(session: Session, world: World): readonly Problem[] {
  const weaknesses = listRedundancyWeaknesses(world).map(toWeaknessProblem);
  const initial = weaknesses.filter((one) => isProblemPresent(getWorldAtLogStart(session), one));
  const faults = world.goal.incident === undefined ? listFaultProblems(world) : [];
  return initial.length > 0 || faults.length === 0 ? [...new Set([...initial, ...weaknesses])] : faults;
}

/**
 * Lists the gaps in redundancy that a lab began with and that are still open. The lab's own failure can open a
 * closed gap again, so each must also have been open just before it.
 */
function listInitialGaps(session: Session, world: World): readonly Problem[] {
  if (world.goal.incident !== undefined) return [];
  const failure = world.events.find(({ type, at }) => type === 'fault.struck' && at > 0);
  const worlds = failure === undefined ? [world] : [world, getWorldAt(session, failure.at - 1)];
  return listRedundancyWeaknesses(getWorldAtLogStart(session))
    .map(toWeaknessProblem)
    .filter((problem) => worlds.every((one) => isProblemPresent(one, problem)));
}

/** Explains the objective at which a run stopped, or its users who are down. Only `wayOut` supplies a step. */
export function listObstacles(session: Session, wayOut: WayOut | null): readonly Finding[] {
  const { world } = session.frame();
  const current = world.goal.objectives.find((one) => one.metAt === null && isObjectiveUnlocked(world, one));
  const parts = current === undefined ? [] : listVisibleMissingParts(world, current);
  if (wayOut?.kind === 'undo')
    return [
      createFinding({ kind: 'deadEnd', part: parts.find(({ code }) => code !== 'risk') ?? null }, wayOut),
    ];
  const step = wayOut?.command ?? null;
  const moment = wayOut?.at == null ? undefined : { at: wayOut.at };
  const gaps = current?.predicate.kind === 'redundancyRestored' ? listInitialGaps(session, world) : [];
  const first = gaps.find((problem) => step !== null && concerns(step, problem));
  if (gaps.length > 0)
    return gaps
      .toSorted((a, b) => Number(b === first) - Number(a === first))
      .map((problem) =>
        createFinding(
          { kind: 'openProblem', problem, step: problem === first ? step : null, isInitial: true },
          moment,
        ),
      );
  const problems = parts.some(({ code }) => code === 'risk') ? listRedundancyProblems(session, world) : [];
  const named = [
    ...parts.filter((part) => !isConsequence(part)).map((part) => ({ kind: 'missingPart', part }) as const),
    // A problem that a step elsewhere would have prevented is only a consequence.
    ...problems
      .filter((problem) => step === null || concerns(step, problem))
      .map((problem) => ({ kind: 'openProblem', problem }) as const),
  ];
  const findings = named.map((one, index) =>
    index === 0 ? createFinding({ ...one, step }, moment) : createFinding({ ...one, step: null }),
  );
  if (findings.length > 0) return findings;
  const part = parts.find(({ code }) => code !== 'risk' || step === null) ?? null;
  if (wayOut?.problem) return [createFinding({ kind: 'openProblem', problem: wayOut.problem, step }, moment)];
  if (step !== null)
    return [createFinding({ kind: 'omittedStep', objective: current?.id ?? null, part, step }, moment)];
  if (part !== null) return [createFinding({ kind: 'missingPart', part, step })];
  return [...listFaultProblems(world), ...listDamage(world)]
    .slice(0, 1)
    .map((problem) => createFinding({ kind: 'openProblem', problem, step }));
}

/** Finds the first step that the trainee took only after a failure for which it would have prepared the cluster. */
function findLateStep(world: World, steps: readonly RunStep[]): Finding | undefined {
  const outages = world.events.filter(({ type, cause }) => type === 'users.lost' && cause.kind === 'fault');
  const late = steps.flatMap((step, index) => {
    const dueAt = findDueTime(world, { ...step, untilObjective: null }) ?? Number.POSITIVE_INFINITY;
    // The solution itself takes the step only after these faults.
    const awaited = steps.slice(0, index + 1).map(({ untilFault }) => `fault:${untilFault}`);
    const isOwnFault = ({ cause }: DomainEvent) =>
      cause.kind === 'fault' && [step.fault, step.cause?.fault, ...awaited].includes(cause.fault);
    const outage = outages.findLast(
      (one) => dueAt < one.at && one.at < (step.givenAt ?? 0) && !isOwnFault(one),
    );
    return outage && step.given
      ? createFinding({ kind: 'lateStep', step: step.given, dueAt }, { at: outage.at - 1 })
      : [];
  });
  return late[0];
}

/** Explains downtime that no replay explains, by a step of the solution that came too late or not at all. */
export function listMissedSteps(session: Session): readonly Finding[] {
  const { world } = session.frame();
  const steps = canPlanHelp(session) ? matchSteps(session) : [];
  const late = findLateStep(world, steps);
  if (late !== undefined) return [late];
  const [resource] = listConflicts(world, steps).flatMap((one) =>
    one.kind === 'conflict' && one.conflict === 'wrongQuorum' ? one.wanted : [],
  );
  // The trainee may have reached a step's result in another way.
  const skipped = steps.find((step) => step.given === undefined && !isStepDone(world, step, steps));
  const step =
    resource === undefined
      ? skipped && resolveStep(world, skipped)
      : ({ type: 'setQuorum', resource } as const);
  return step ? [createFinding({ kind: 'slowRecovery', step })] : [];
}

/** Lists the required causes of a case that are open, those that were never fixed first. */
export function listOpenCauses(session: Session): readonly Finding[] {
  const findStep = createStepFinder(session);
  return listNeglectedCauses(session.frame().world)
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
