// Decides what the first two hints say (H5). In a case or a year, it reads only what the trainee can see (H6).
import {
  type Command,
  findOpenChange,
  listYearIncidents,
  needsDiagnosis,
  type ServiceId,
  type World,
} from '#domain';
import {
  isRequestWorkRunning,
  listNeglectedServices,
  listRedundancyWeaknesses,
  listScoredServices,
  type MissingPart,
  rows,
} from '#domain/selectors';
import { type ExplainedRisk, explainRisks } from '../explain-risks.ts';
import { haveSameObject } from '../guides/guides.ts';
import { getWorldAtLogStart } from '../initial-world.ts';
import type { ObjectiveView } from '../objective-tracker.ts';
import { listOpenRisks } from '../open-risks.ts';
import {
  isProblemPresent,
  isSameProblem,
  listDamage,
  listFaultProblems,
  type Problem,
  previewRepair,
  toWeaknessProblem,
} from '../repairs/problems.ts';
import { listHandoverWeaknesses } from '../scoring/handover.ts';
import type { Session } from '../session-types.ts';
import { hidesCauses } from './availability.ts';
import { findEarlyTest } from './early-test.ts';
import { type NextStep, serves } from './follow-plan.ts';
import { isStepDone, matchSteps, type RunStep } from './open-steps.ts';
import { canBlockObjective, isOneOfSeveralRepairs } from './own-problems.ts';
import { traceSolution } from './solution-trace.ts';

/** Something that is still open, as the trainee can see it. */
export type Symptom =
  | {
      readonly kind: 'outage';
      readonly service: string;
      readonly users: number;
      readonly isNeglected: boolean;
    }
  | { readonly kind: 'problem'; readonly problem: Problem }
  | { readonly kind: 'risk'; readonly risk: ExplainedRisk }
  | { readonly kind: 'missing'; readonly part: MissingPart }
  /** A year's announced change, a colleague's proposal or the report of a cause is open. */
  | { readonly kind: 'change' | 'proposal' | 'report' }
  /** Users have reported a problem that is not an outage. */
  | { readonly kind: 'complaint' }
  /** The colleague has the virtual servers offline, or offers to roll back a change that has failed. */
  | { readonly kind: 'colleagueWork' | 'rollback' }
  | { readonly kind: 'battery'; readonly name: string };

export interface Clues {
  /** Whether the level's own first two hints are still true. */
  readonly isAuthoredTrue: boolean;
  /** The subjects of the first hint, the most urgent first. */
  readonly symptoms: readonly Symptom[];
  /** The command whose place the second hint names. If it is null, the place follows from the first symptom. */
  readonly command: Command | null;
}

const toSymptom = (problem: Problem): Symptom => ({ kind: 'problem', problem });

function findOutage(world: World): readonly Symptom[] {
  const neglected = listNeglectedServices(world);
  const [id] = neglected.length > 0 ? neglected : Object.keys(world.ledger.open);
  const outage = world.ledger.open[id as ServiceId];
  const service = listScoredServices(world).find((one) => one.id === id)?.name;
  if (outage === undefined || service === undefined) return [];
  return [{ kind: 'outage', service, users: outage.users, isNeglected: neglected.length > 0 }];
}

const repeatsOutage = (symptom: Symptom): boolean =>
  symptom.kind === 'missing' && symptom.part.code === 'usersAffected';

const listRiskSymptoms = (session: Session, world: World): readonly Symptom[] =>
  explainRisks(session, world, listOpenRisks(session, world)).map((risk) => ({ kind: 'risk', risk }));

/** Lists what an objective lacks. Missing redundancy is explained by the failures and weaknesses behind it. */
export function listOpenSymptoms(world: World, { missing }: ObjectiveView): readonly Symptom[] {
  const parts = missing.map((part): Symptom => ({ kind: 'missing', part }));
  if (!missing.some(({ code }) => code === 'risk')) return parts;
  const problems = [...listFaultProblems(world), ...listRedundancyWeaknesses(world).map(toWeaknessProblem)];
  const others = parts.filter((_, index) => missing[index]?.code !== 'risk');
  return problems.length === 0 ? parts : [...others, ...problems.map(toSymptom)];
}

/** Whether an objective only tests earlier work, so that the solution has no step for it. */
const isTest = (session: Session, { id, need }: ObjectiveView): boolean =>
  'fault' in need && !matchSteps(session).some(({ objective }) => objective === id);

/** Whether the trainee has taken a step for an objective. Before an upgrade, only the step's result shows that. */
function hasBegun(session: Session, id: string): boolean {
  const { base, level, seed } = session;
  const steps = matchSteps(session);
  const wasDone = (step: RunStep) =>
    base !== null &&
    isStepDone(base.world, step, steps) &&
    !isStepDone(traceSolution(level, seed).worlds[0] ?? base.world, step, steps);
  return steps.some((step) => step.objective === id && (step.given !== undefined || wasDone(step)));
}

function getLabClues(session: Session, view: ObjectiveView | null, step: NextStep): Clues {
  const { world } = session.frame();
  const purpose = step.kind === 'act' ? step.purpose : step.kind === 'wait' ? step.next : undefined;
  const command = step.kind === 'act' ? step.command : null;
  const isDetour = step.kind === 'act' && view !== null && !serves(step.purpose, view.id);
  const isOnCourse = !isDetour && (purpose?.kind === 'solution' || purpose?.kind === 'close');
  const isUntouched = (one: ObjectiveView) =>
    !one.isUndone &&
    findEarlyTest(world) === null &&
    (one.progress.isAwaited || !isTest(session, one)) &&
    !hasBegun(session, one.id);
  const isAuthoredTrue =
    view !== null &&
    (view.colleague?.state === 'flawed' ? command !== null : isOnCourse && isUntouched(view));
  if (isAuthoredTrue) return { isAuthoredTrue, symptoms: [], command };
  const unrepaired = step.kind === 'none' ? listFaultProblems(world).map(toSymptom) : [];
  const open = view === null ? unrepaired : listOpenSymptoms(world, view);
  const outage = findOutage(world);
  const other = open.find((one) => outage.length === 0 || !repeatsOutage(one));
  // The last commands of a repair can follow after its problem is gone.
  const isRepair =
    step.kind === 'act' && purpose?.kind === 'repair' && isProblemPresent(world, purpose.problem);
  const subjects = [
    ...(other && (isDetour || !isRepair) ? [other] : []),
    ...(isRepair ? [toSymptom(purpose.problem)] : []),
  ];
  return { isAuthoredTrue, symptoms: [...outage, ...subjects], command };
}

const findFirstCommand = (session: Session, problem: Problem): Command | null =>
  previewRepair(session.frame().world, problem, getWorldAtLogStart(session)).next().value?.command ?? null;

/** Lists what the trainee has broken, which is no secret. A device that they have turned off explains the rest. */
function listOwnProblems(session: Session): readonly Problem[] {
  const { world } = session.frame();
  const weaknesses = world.year === undefined ? listHandoverWeaknesses(session).map(toWeaknessProblem) : [];
  const isOwn = (problem: Problem) => {
    const repair = findFirstCommand(session, problem);
    return repair !== null && session.deeds().some(({ command }) => haveSameObject(command, repair));
  };
  return weaknesses.length === 0 ? [] : [...listDamage(world, ['deviceOff']).filter(isOwn), ...weaknesses];
}

function listYearTasks(world: World): readonly Symptom[] {
  if (world.year === undefined) return [];
  if (world.year.proposals.some(({ state }) => state === 'open')) return [{ kind: 'proposal' }];
  if (listYearIncidents(world).some(needsDiagnosis)) return [{ kind: 'report' }];
  return findOpenChange(world) === undefined ? [] : [{ kind: 'change' }];
}

const listComplaintSymptoms = (world: World): readonly Symptom[] =>
  world.year !== undefined && rows(world, 'evs').some(({ complaints }) => complaints !== undefined)
    ? [{ kind: 'complaint' }]
    : [];

const listRollbackOffers = ({ year }: World): readonly Symptom[] =>
  year?.proposals.some(({ request }) => request?.progress === 'failed') ? [{ kind: 'rollback' }] : [];

/** In a year, the pager reports a UPS that has lost its input, and that is the most urgent risk. */
const listDischargingUnits = (world: World): readonly Symptom[] =>
  rows(world, 'device').flatMap(({ name, battery }) =>
    world.year !== undefined && battery?.state === 'onBattery' ? { kind: 'battery', name } : [],
  );

/** Whether the fault that tests an objective of a case has occurred. */
const isTestOver = ({ goal }: World, { need }: ObjectiveView): boolean =>
  'fault' in need &&
  goal.incident?.causes.some(
    ({ role, fault, occurredAt }) =>
      role === 'test' && fault === `fault:${need.fault}` && occurredAt !== null,
  ) === true;

function getVisibleClues(session: Session, view: ObjectiveView | null): Clues {
  const { world } = session.frame();
  const outage = findOutage(world);
  const problems = listOwnProblems(session);
  const own = problems.find((problem) => view === null || canBlockObjective(world, problem, view));
  if (own !== undefined)
    return {
      isAuthoredTrue: false,
      symptoms: [...outage, toSymptom(own)],
      command: findFirstCommand(session, own),
    };
  // A risk could come from a change of the trainee, or from a fault, that does not concern this objective.
  const isAmbiguous = problems.length > 0 || (view !== null && isOneOfSeveralRepairs(world, view));
  const risks = isAmbiguous ? [] : listRiskSymptoms(session, world);
  const open = [...(view === null ? [] : listOpenSymptoms(world, view)), ...risks];
  const isPartlyDone = view?.need.kind === 'redundancyRestored' && view.progress.done > 0 && open.length > 0;
  const isOverdue = view?.progress.isAwaited === true && listNeglectedServices(world).length > 0;
  return {
    isAuthoredTrue:
      view !== null && !view.isUndone && !isPartlyDone && !isOverdue && !isTestOver(world, view),
    symptoms: isRequestWorkRunning(world)
      ? [{ kind: 'colleagueWork' }]
      : [
          ...listRollbackOffers(world),
          ...(outage.length > 0 ? outage : listComplaintSymptoms(world)),
          ...listDischargingUnits(world),
          ...open.slice(0, 1).filter((one) => outage.length === 0 || !repeatsOutage(one)),
          ...listYearTasks(world),
        ],
    command: null,
  };
}

/**
 * Returns the subjects of the first two hints, or null if they depend on a step that Help has not found yet.
 * `view` is null if no objective is open.
 */
export function getClues(session: Session, view: ObjectiveView | null, step: NextStep | null): Clues | null {
  if (hidesCauses(session)) return getVisibleClues(session, view);
  return step === null ? null : getLabClues(session, view, step);
}

/** Whether a step would tell the trainee the root cause of a case. */
export function revealsRootCause(session: Session, step: NextStep): boolean {
  const { goal } = session.frame().world;
  const roots =
    goal.incident?.causes.filter(({ role, occurredAt }) => role === 'root' && occurredAt !== null) ?? [];
  if (step.kind !== 'act' || step.purpose.kind === 'close') return false;
  const { purpose } = step;
  if (
    purpose.kind === 'repair' &&
    listOwnProblems(session).some((one) => isSameProblem(one, purpose.problem))
  )
    return false;
  return purpose.kind === 'solution'
    ? roots.some(({ id }) => id === purpose.cause)
    : roots.some(({ fixed, fixedAt }) => fixed.length > 0 && fixedAt === null);
}
