// Detects what is still wrong or open at the end of a run, with the steps that Help would take.
import type { Cause } from '#domain';
import {
  countUsersDown,
  isObjectiveUnlocked,
  listNeglectedCauses,
  listRedundancyWeaknesses,
  listVisibleMissingParts,
} from '#domain/selectors';
import type { ExistingWeakness } from '../counterfactual/counterfactual-types.ts';
import { isRepairCall } from '../counterfactual/suspect-actions.ts';
import { getGuide, isEquivalent, isSameAction } from '../guides/guides.ts';
import { resolveStep } from '../help/open-steps.ts';
import { isUndoAllowed } from '../help/plan-help.ts';
import { findFirstMatch, listReturnPoints } from '../help/return-points.ts';
import { listDamage, toWeaknessProblem } from '../repairs/problems.ts';
import { isSameAs, isTrue, refineFact } from './facts.ts';
import type { Candidate, Claim, Fact } from './finding-types.ts';
import { holds, type RunHistory } from './run-history.ts';
import { WayOut } from './way-out.ts';
import { listOwnFacts } from './wrong-work.ts';

/** The most steps of the solution that are tested for being the one at which the run stopped, or a skipped one. */
const MAX_OPEN_STEPS = 4;

const INCOMPLETE: Fact = { kind: 'objective', objective: null };
const USERS_DOWN: Fact = { kind: 'usersDown' };

/** A fact at the end of the run, and the command to which the engine attributes it. */
type Suspected = readonly [fact: Fact, seq?: number | undefined];

const toSeq = (cause: Cause | null) => (cause?.kind === 'command' ? cause.seq : undefined);

const findCurrentObjective = ({ end: { world } }: RunHistory) =>
  world.goal.objectives.find((one) => one.metAt === null && isObjectiveUnlocked(world, one));

/** Lists what the verdict holds against the run. */
function listLeftBehind({ end: { world }, assessment }: RunHistory): readonly Suspected[] {
  const undone = world.goal.objectives.filter(({ id }) => assessment?.undoneObjectives.includes(id));
  return [
    ...listNeglectedCauses(world).map(
      ({ id, lapse }): Suspected => [{ kind: 'cause', cause: id }, toSeq(lapse)],
    ),
    ...undone.map(({ id, lapse }): Suspected => [{ kind: 'objective', objective: id }, toSeq(lapse)]),
    ...(assessment?.weaknesses ?? []).map((one): Suspected => [toWeaknessProblem(one), one.seq]),
  ];
}

/** Lists what else is wrong with a run that was not completed: what Help repairs, and what a lab began with. */
function listObstacles(run: RunHistory, way: WayOut | null): readonly Fact[] {
  const { world } = run.end;
  const repaired =
    way?.steps.flatMap(({ purpose }) => (purpose.kind === 'repair' ? purpose.problem : [])) ?? [];
  const needsRedundancy =
    findCurrentObjective(run)?.predicate.kind === 'redundancyRestored' && !world.goal.incident;
  const gaps = needsRedundancy ? listRedundancyWeaknesses(run.start).map(toWeaknessProblem) : [];
  const stopped = countUsersDown(world) > 0 ? listDamage(world, ['groupStopped', 'storeDismounted']) : [];
  // The lab's own failure only exposed the gaps.
  const others = gaps.some((fact) => isTrue(world, fact))
    ? repaired.filter(({ kind }) => kind !== 'fault')
    : repaired;
  return [...listOwnFacts(run, run.end), ...others, ...gaps, ...stopped].filter((fact) =>
    isTrue(world, fact),
  );
}

function toCandidate(
  run: RunHistory,
  way: WayOut | null,
  [found, seq]: Suspected,
  exposures: readonly ExistingWeakness[],
): Candidate {
  const { end, assessment } = run;
  const fact = refineFact(end.world, found);
  const steps = way?.listFixingSteps(fact) ?? [];
  const [first] = steps;
  const objective = end.world.goal.objectives.find(
    ({ id }) => fact.kind === 'objective' && id === fact.objective,
  );
  // An earlier mistake can be the reason for which something has stopped.
  const isDamage = fact.kind === 'damage';
  const earlier = isDamage ? [...(assessment?.weaknesses ?? []), ...(assessment?.unsafeActs ?? [])] : [];
  const exposed = (
    isDamage ? [...exposures.map((one) => [one]), ...(exposures.length > 1 ? [exposures] : [])] : []
  ).map((weaknesses): Claim => ({ kind: 'exposed', weaknesses, fact }));
  const origin =
    fact.kind === 'fault'
      ? []
      : [...run.blame(fact, end, [seq, ...earlier.map((one) => one.seq)]), ...exposed];
  const fix = steps.flatMap((index) => way?.advise(index, fact) ?? []);
  const isNeeded = first !== undefined && way?.isNeededToComplete(first);
  // Work that is half done leaves much behind, so that counts only with its origin or its remedy.
  // A call to the technician is such an origin, although it is never blamed.
  const entry = run.findEntry(seq);
  const isCertain =
    run.isWon || fact.kind === 'cause' || fact.kind === 'objective' || (entry && isRepairCall(entry));
  // Something that differs from the solution is wrong only if it has to be changed.
  const reasons = fact.kind === 'conflict' ? [fix] : isCertain ? [] : [[...origin, ...fix]];
  return {
    subject: { kind: 'fact', fact, part: objective && listVisibleMissingParts(end.world, objective)[0] },
    rank: !run.isWon && (isNeeded || ('deviation' in fact && origin.length > 0)) ? 'obstacle' : 'handover',
    needs: [holds(fact, end), ...reasons],
    adds: [origin, fix, way && isNeeded && !run.isWon ? way.advise(first, USERS_DOWN) : []],
    position: first,
    isOpenWork: !run.isWon,
  };
}

/** Classifies a step by the commands of the run. It is `open` only if its result is still missing. */
function getStepState(run: RunHistory, way: WayOut, index: number) {
  const { world } = run.end;
  const { command, purpose } = way.getStep(index);
  const given = run.findEntry(purpose.kind === 'solution' ? purpose.givenSeq : undefined);
  if (given?.command.type === command.type && !run.isSolutionStep(given))
    return { state: 'otherValues', action: given } as const;
  if (
    given &&
    getGuide(command).perform === undefined &&
    command.type !== 'connectCable' &&
    isSameAction(command, given.command)
  )
    return { state: 'repeated' } as const;
  const isDone = getGuide(command).isDone?.(world, command, {
    solution: [command],
    before: [command],
    isStrict: true,
  });
  return {
    state: isDone || way.getTask(index, world).key !== way.getTask(index).key ? 'next' : 'open',
  } as const;
}

/** Proposes the first step of the solution that is open, those that were skipped, and those taken with other values. */
function listOpenSteps(run: RunHistory, way: WayOut): readonly Candidate[] {
  const { world } = run.end;
  const objective = findCurrentObjective(run);
  const parts = (objective ? listVisibleMissingParts(world, objective) : []).map((deviation) =>
    toWeaknessProblem({ weakness: 'planDeviation', subject: '', deviation }),
  );
  const candidates = way.steps.flatMap(({ command, purpose }, index): readonly Candidate[] => {
    if (purpose.kind !== 'solution' || purpose.isPreparation || !way.isNeededToComplete(index)) return [];
    if (way.beginsMove(index)) return [];
    const { state, action } = getStepState(run, way, index);
    const position = run.steps.findIndex(
      (one) => !one.given && isSameAction(resolveStep(world, one), command),
    );
    const wasTried = run.log.some((entry) => isSameAction(command, entry.command));
    const isSkipped = !wasTried && position >= 0 && run.steps.slice(position).some((one) => one.given);
    return [
      {
        subject: { kind: 'step', task: way.getTask(index), state },
        rank: 'obstacle',
        needs: [way.advise(index, INCOMPLETE), holds(INCOMPLETE, run.end)],
        adds: [way.advise(index, USERS_DOWN), action ? parts.flatMap((part) => way.advise(index, part)) : []],
        action,
        position: index,
        isOpenWork: true,
        yieldsTo: isSkipped || action ? undefined : ({ subject }) => subject.kind === 'step',
      },
    ];
  });
  return candidates.filter(({ action }, index) => action !== undefined || index < MAX_OPEN_STEPS);
}

/** Finds the action, or else the delay, after which Help can no longer complete the run, and the step that was due. */
function detectDeadEnd(run: RunHistory): readonly Candidate[] {
  if (!isUndoAllowed(run.session.fork(run.start.now, 0))) return [];
  // The run can be completed for as long as it follows the solution.
  const { logLength } = run.findDeparture();
  const points = listReturnPoints(run.session)
    .toReversed()
    .map(({ at, undone: [next], isBeforeAction }) => ({
      moment: { at, logLength: next ? run.log.indexOf(next) : run.log.length },
      action: isBeforeAction ? next : undefined,
    }));
  const open = points.filter(({ moment }) => moment.logLength >= logLength);
  const ways = new Map<unknown, WayOut | null>();
  const lost = findFirstMatch(
    open,
    (point) => ways.set(point, WayOut.find(run, point.moment, true)).get(point) === null,
  );
  const last = lost === undefined ? points.at(-1) : points[points.indexOf(lost) - 1];
  const way = last && (ways.get(last) ?? WayOut.find(run, last.moment));
  if (!last || !way || way.steps.length === 0) return [];
  const { action } = last;
  const [task, advice] = [way.getTask(0), way.advise(0, INCOMPLETE)];
  if (action === undefined)
    return [
      {
        subject: { kind: 'step', task, state: 'missed' },
        rank: 'obstacle',
        needs: [advice],
        isOpenWork: true,
      },
    ];
  // Help knows only the reference solution. Another solution is no mistake, and a card can be exchanged at any time.
  const isAlternative =
    action.command.type === 'fitCard' ||
    run.session.level.alternatives?.some(({ script }) =>
      script.some(({ command }) => isEquivalent(command, action.command)),
    );
  if (isAlternative && !run.isSolutionStep(action)) return [];
  const deadEnd = { rank: 'obstacle', action } as const;
  return [
    { ...deadEnd, subject: { kind: 'deadEnd', task }, needs: [advice] },
    { ...deadEnd, subject: { kind: 'deadEnd' }, yieldsTo: ({ subject }) => subject.kind === 'deadEnd' },
  ];
}

/** `exposures` are the weaknesses without which a replay has less downtime. */
export function detectOpenWork(
  run: RunHistory,
  exposures: readonly ExistingWeakness[],
): readonly Candidate[] {
  const { world } = run.end;
  const left = listLeftBehind(run);
  const needsHelp = !run.isWon || left.some(([{ kind }]) => kind === 'cause');
  const from = world.goal.outcome === 'running' ? run.momentAt(world.now) : run.findLastAction(world.now);
  const way = needsHelp ? WayOut.find(run, from) : null;
  const exposed = exposures
    .map(toWeaknessProblem)
    .filter((fact) => isTrue(world, fact) && way?.listFixingSteps(fact).length);
  // A cause that the trainee has repaired can stay open through other damage, which has its own finding.
  const isRepaired = ([fact, lapse]: Suspected) =>
    fact.kind === 'cause' &&
    lapse === undefined &&
    way?.findOwnStep(fact) === -1 &&
    run.steps.some(({ cause, given }) => cause?.id === fact.cause && given);
  const all = [
    ...left.filter((one) => run.isWon || !isRepaired(one)),
    ...[...(run.isWon ? [] : listObstacles(run, way)), ...exposed].map((fact): Suspected => [fact]),
  ];
  const facts = all.filter(([fact], index) => all.findIndex(([other]) => isSameAs(fact)(other)) === index);
  const candidates = facts.map((one) => toCandidate(run, way, one, exposures));
  if (run.isWon) return candidates;
  const objective = findCurrentObjective(run);
  const fact: Fact = objective ? { kind: 'objective', objective: objective.id } : USERS_DOWN;
  const part = objective && listVisibleMissingParts(world, objective)[0];
  return [
    ...candidates,
    ...(way ? listOpenSteps(run, way) : run.steps.length > 0 ? detectDeadEnd(run) : []),
    {
      subject: objective ? { kind: 'objective', objective: objective.id, part } : { kind: 'fact', fact },
      rank: 'obstacle',
      needs: [holds(fact, run.end)],
      isOpenWork: true,
      yieldsTo: ({ rank }) => rank === 'obstacle',
    },
  ];
}
