// Detects what a run's avoidable downtime, failed tests and wrong diagnosis were due to.
import {
  type DomainEvent,
  type FailedTest,
  getMedalLimits,
  isWithinMargin,
  medalMargins,
  type ScoreReport,
  type World,
} from '#domain';
import { listRedundancyWeaknesses, listVisibleMissingParts, lostUserMs } from '#domain/selectors';
import {
  type CounterfactualList,
  type Mistake,
  USER_MINUTE,
} from '../counterfactual/counterfactual-types.ts';
import { explainsExcessDowntime } from '../counterfactual/find-mistakes.ts';
import { findLateRepair } from '../counterfactual/outage-reasons.ts';
import type { Moment } from '../counterfactual/replay-without.ts';
import { isEquivalent, type Task } from '../guides/guides.ts';
import { findDueTime, type RunStep, resolveStep } from '../help/open-steps.ts';
import { listDeclaredClues } from '../locate-clues.ts';
import { toWeaknessProblem } from '../repairs/problems.ts';
import { sumLoss } from '../scoring/allowances.ts';
import { isTrue, refineFact } from './facts.ts';
import type { Candidate, Claim, Subject } from './finding-types.ts';
import { holds, type RunHistory } from './run-history.ts';
import { WayOut } from './way-out.ts';

/** Lists the avoidable outages if together they exceed the margin for gold. */
export function listAvoidableOutages({ assessment }: Pick<ScoreReport, 'assessment'>) {
  const avoidable = assessment?.downtime?.avoidable ?? [];
  return sumLoss(avoidable) > medalMargins.graceUserMs.gold ? avoidable : [];
}

/** Lists the overdue incidents if the total downtime is within the margin for gold, and so does not show them. */
export const listDecisiveOverdueIncidents = ({ assessment, lostUserMs, floorUserMs }: ScoreReport) =>
  isWithinMargin({ userMs: lostUserMs, parUserMs: floorUserMs ?? 0 }, 'gold')
    ? (assessment?.downtime?.overdue ?? [])
    : [];

export const listExposures = (spared: CounterfactualList) =>
  spared.find((one) => one.weakness === 'all')?.parts ?? [];

function detectOutages(
  run: RunHistory,
  mistakes: readonly Mistake[],
  rank: Candidate['rank'],
): readonly Candidate[] {
  const costly = mistakes.filter(({ lostUserMinutes, without }) => without < lostUserMinutes);
  const toSeqs = (one: Mistake) =>
    [one, ...(one.together ?? [])].flatMap(
      ({ command }) => run.log.find((entry) => entry.command === command)?.seq ?? [],
    );
  return costly.flatMap((mistake): Candidate | [] => {
    const seqs = toSeqs(mistake);
    const action = run.findEntry(seqs[0]);
    const excessUserMs = (mistake.lostUserMinutes - mistake.without) * USER_MINUTE;
    const isRequired = action !== undefined && run.isSolutionStep(action);
    const how = mistake.outage === 'needless' && isRequired ? 'sideEffect' : mistake.outage;
    if (how) return { subject: { kind: 'outage', how, excessUserMs }, rank, action };
    const isNeedless = run.assessment?.downtime?.avoidable.some(({ seq }) => seq === action?.seq);
    if (!isNeedless && isRequired) return [];
    // A later mistake can overlap an outage, and so hide its cost.
    const later = costly
      .filter((one) => !one.outage)
      .map(toSeqs)
      .filter(([first = 0]) => first > Math.max(...seqs))
      .flat();
    const claims = [later, []].map((apartFrom): Claim => ({ kind: 'cost', seqs, apartFrom }));
    const needs = [claims.slice(-1)];
    return {
      subject: { kind: 'outage', how: isRequired ? 'sideEffect' : isNeedless ? 'needless' : 'prolonged' },
      rank,
      needs,
      adds: later.length > 0 ? [claims.slice(0, 1)] : [],
    };
  });
}

function detectExposures(
  run: RunHistory,
  spared: CounterfactualList,
  rank: Candidate['rank'],
): readonly Candidate[] {
  const all = listExposures(spared);
  return all.map((one): Candidate => {
    const moment = run.momentAt(one.outage - 1);
    const fact = refineFact(run.worldAt(moment), toWeaknessProblem(one));
    // Some weaknesses cost downtime only together.
    const costs = [[one], all].map((weaknesses): Claim => ({ kind: 'exposed', weaknesses }));
    const adds = [run.blame(fact, moment), run.credit(fact, moment)];
    const isOpenWork = !run.isWon && isTrue(run.end.world, fact);
    // The task does not ask for a fix that its solution omits, or for one that would undo its step.
    const [origin] = run.listActionsBefore(fact, moment);
    const isAside =
      run.isInSolution(fact, -1) || (origin?.at === one.since && run.isSolutionStep(origin) && !run.isWon);
    return {
      subject: { kind: 'fact', fact },
      rank: isAside ? 'note' : rank,
      needs: [holds(fact, moment), costs],
      adds,
      at: moment.at,
      isOpenWork,
    };
  });
}

/** Claims that the run has less downtime if Help takes over at a moment, and that it needs these steps for that. */
function adviseSooner(
  run: RunHistory,
  steps: readonly RunStep[],
  moment: Moment,
  toSubject: (task: Task) => Subject,
) {
  const way = steps.length > 0 ? WayOut.find(run, moment) : null;
  const indexes = steps.map(
    (step) =>
      way?.steps.findIndex(({ command }) => isEquivalent(resolveStep(run.end.world, step), command)) ?? -1,
  );
  const [index = -1] = indexes;
  if (!way || index < 0) return [];
  const fact = { kind: 'downtime', userMs: lostUserMs(way.worlds.at(-1) as World) + USER_MINUTE } as const;
  if (fact.userMs > lostUserMs(run.end.world)) return [];
  return [
    {
      subject: toSubject(way.getTask(index)),
      rank: 'readiness',
      needs: [way.advise(index, fact, steps.length > 1 ? indexes.filter((one) => one >= index) : undefined)],
      // The finding of the weakness that the step removes has the same remedy.
      yieldsTo: ({ subject, rank, action }: Candidate) =>
        subject.kind === 'fact' &&
        (rank === 'readiness' || action !== undefined) &&
        way.isEndedBy(index, subject.fact),
    } as const,
  ];
}

/** Finds a call that kept the technician from the repair with which the reference solution begins. */
function detectRepairOrder(run: RunHistory): readonly Candidate[] {
  const [step] = run.steps;
  const action = run.states.find(({ action }) => action?.command.type === 'callTechnician')?.action;
  if (step?.command.type !== 'callTechnician' || action === undefined || step.givenSeq === action.seq)
    return [];
  const hadToWait = step.given !== undefined && (findDueTime(run.end.world, step) ?? Infinity) <= action.at;
  const found = hadToWait
    ? adviseSooner(run, [step], run.momentBefore(action), () => ({ kind: 'repairOrder' }))
    : [];
  return found.map((one) => ({ ...one, action, yieldsTo: undefined }));
}

/** Finds the first step that the trainee took only after a failure for which it would have prepared the cluster. */
function detectLateStep(run: RunHistory): readonly Candidate[] {
  const { world } = run.end;
  const outages = world.events.filter(({ type, cause }) => type === 'users.lost' && cause.kind === 'fault');
  for (const [index, step] of run.steps.entries()) {
    const dueAt = findDueTime(world, { ...step, untilObjective: null }) ?? Infinity;
    // The solution itself takes the step only after these faults.
    const awaited = run.steps.slice(0, index + 1).map(({ follows }) => follows);
    const isOwnFault = ({ cause }: DomainEvent) =>
      cause.kind === 'fault' && [step.fault, step.cause?.fault, ...awaited].some((id) => id === cause.fault);
    const givenAt = run.findEntry(step.givenSeq)?.at ?? 0;
    const outage = outages.findLast((one) => dueAt < one.at && one.at < givenAt && !isOwnFault(one));
    if (outage === undefined) continue;
    const found = adviseSooner(run, [step], run.momentAt(dueAt), (task) => ({
      kind: 'step',
      task,
      state: 'late',
    }));
    return found.map((one) => ({ ...one, at: outage.at - 1 }));
  }
  return [];
}

/** Lists the first step that the trainee left out or took after a later one, and those left out right after it. */
function listSkippedSteps({ steps }: RunHistory): readonly RunStep[] {
  const isSkipped = ({ givenSeq }: RunStep, index: number) =>
    givenSeq === undefined || steps.slice(index).some((later) => (later.givenSeq ?? Infinity) < givenSeq);
  const start = steps.findIndex(isSkipped);
  const end = steps.findIndex(({ given }, index) => index > start && given);
  return start < 0 ? [] : steps.slice(start, end < 0 ? undefined : end);
}

/** Finds where the trainee left the solution: an action that cost downtime, or else steps that would have saved it. */
function detectDeparture(run: RunHistory): readonly Candidate[] {
  const last = run.findDeparture();
  const { action } = run.states[run.states.indexOf(last) + 1] ?? {};
  const costs: readonly Claim[] =
    action && !run.isSolutionStep(action) ? [{ kind: 'cost', seqs: [action.seq], apartFrom: [] }] : [];
  const steps = listSkippedSteps(run);
  const previous = run.findEntry(run.steps[run.steps.indexOf(steps[0] as RunStep) - 1]?.givenSeq);
  const next = run.states.find((one) => one.action && one.action.seq > (previous?.seq ?? 0))?.action;
  const moments = [run.momentAfter(previous), ...(next ? [run.momentAt(next.at - 1)] : [])];
  const skipped = moments.flatMap((moment) =>
    adviseSooner(run, steps, moment, (task) => ({ kind: 'step', task, state: 'never' })),
  );
  const yieldsTo = ({ subject }: Candidate) => subject.kind === 'outage' || subject.kind === 'step';
  return [
    { subject: { kind: 'outage', how: 'prolonged' }, rank: 'downtime', needs: [costs] },
    ...skipped.map((one) => ({ ...one, yieldsTo })),
  ];
}

/** Says why users waited for the trainee, if that accounts for most of the downtime above par. */
function detectWaiting({ session, end: { world } }: RunHistory, report: ScoreReport): readonly Candidate[] {
  const userMs = sumLoss(report.causes.filter(({ kind }) => kind === 'diagnosis'));
  if (userMs <= (report.lostUserMs - (report.floorUserMs ?? 0)) / 2) return [];
  const late = findLateRepair(session);
  if (late)
    return [{ subject: { kind: 'lateRepair', fault: late.fault }, rank: 'downtime', at: late.nextFaultAt }];
  const [longest] = world.ledger.entries
    .filter(({ kind }) => kind === 'diagnosis')
    .toSorted((a, b) => b.to - b.from - (a.to - a.from));
  const during = world.goal.incident === undefined ? 'lab' : 'case';
  return [
    {
      subject: { kind: 'waiting', userMs, during },
      rank: 'downtime',
      at: longest && Math.max(0, longest.from),
    },
  ];
}

/** Adds what a late objective lacked when its test began, unless that was before the run's upgrade. */
function detectFailedTest(run: RunHistory, { at, ...test }: FailedTest): Candidate {
  const subject = { kind: 'failedTest', ...test } as const;
  const moment = run.momentAt(at - 1);
  const world = run.worldAt(moment);
  const objective = world.goal.objectives.find(({ id }) => id === test.lateObjective);
  if (objective === undefined || moment.at >= at) return { subject, rank: 'readiness', at };
  const gaps = (objective.predicate.kind === 'redundancyRestored' ? listRedundancyWeaknesses(world) : []).map(
    (one) => refineFact(world, toWeaknessProblem(one)),
  );
  const part = gaps.length === 0 ? listVisibleMissingParts(world, objective)[0] : undefined;
  const adds = gaps.map((fact) => holds(fact, moment));
  return { subject: { ...subject, gaps, part }, rank: 'readiness', at, adds };
}

export function detectLostTime(
  run: RunHistory,
  mistakes: readonly Mistake[],
  spared: CounterfactualList,
): readonly Candidate[] {
  const report = run.session.report();
  const { failedTests = [], lateObjectives = [] } = run.assessment ?? {};
  const isSlow = !run.isWon || report.assessment === undefined || getMedalLimits(report).downtime !== 'gold';
  const rank = isSlow ? 'downtime' : 'note';
  // These say why the cluster was not ready.
  const reason = failedTests.length > 0 ? 'readiness' : rank;
  const outages = detectOutages(run, mistakes, reason);
  const exposures = detectExposures(run, spared, reason);
  const tests = failedTests.map((test) => detectFailedTest(run, test));
  const deadlines = run.end.world.goal.objectives
    .filter(({ id }) => lateObjectives.includes(id))
    .map(
      ({ id, dueMs }): Candidate => ({
        subject: { kind: 'missedDeadline', due: id },
        rank: 'handover',
        at: dueMs,
      }),
    );
  const found = [...exposures, ...outages, ...deadlines];
  if (!run.isWon) return found;
  if (!isSlow) return [...found, ...(tests.length > 0 ? detectLateStep(run) : []), ...tests];
  const overdue = listDecisiveOverdueIncidents(report).map(
    ({ at, userMs }): Candidate => ({ subject: { kind: 'waiting', userMs, during: 'incident' }, rank, at }),
  );
  const { without = Infinity } = spared.find(({ weakness }) => weakness === 'all') ?? {};
  const isExplained =
    explainsExcessDowntime(mistakes[0], report) ||
    without * USER_MINUTE <= (report.floorUserMs ?? 0) + medalMargins.graceUserMs.gold;
  const waiting = overdue.length > 0 || isExplained ? overdue : detectWaiting(run, report);
  const isUnexplained = [...exposures, ...outages, ...waiting].every((one) => one.rank === 'note');
  const late = isUnexplained || tests.length > 0 ? detectLateStep(run) : [];
  const skipped = isUnexplained && late.length === 0 ? detectDeparture(run) : [];
  return [...detectRepairOrder(run), ...found, ...late, ...tests, ...waiting, ...skipped];
}

/** The advice names the kind of evidence that the level's root cause has. */
export function detectWrongDiagnosis({ session, end: { world } }: RunHistory): readonly Candidate[] {
  const { grade = 'correct' } = session.report().diagnosis ?? {};
  const kinds = (world.goal.incident?.causes ?? [])
    .filter(({ role, occurredAt }) => role === 'root' && occurredAt !== null)
    .flatMap(({ id }) => listDeclaredClues(session.level, id).map(({ kind }) => kind));
  const evidence = /^(event|clusterLog)$/.test(kinds[0] ?? '')
    ? 'logs'
    : /Led$|Light$|Port$/.test(kinds[0] ?? '')
      ? 'lights'
      : 'tools';
  return grade === 'correct'
    ? []
    : [{ subject: { kind: 'wrongDiagnosis', grade, evidence }, rank: 'diagnosis' }];
}
