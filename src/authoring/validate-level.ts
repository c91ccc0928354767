import {
  type DowntimeKind,
  type EvsDowntimeRow,
  getChallengeState,
  listDowntimeRows,
  listInvariantViolations,
  type Medal,
  medalOrder,
  type ScoreReport,
  type World,
} from '#domain';
import { listIncidentComponents, listServices, rows } from '#domain/selectors';
import { exhaust } from '#kernel';
import type { CompiledLevel, CompiledScriptStep, FaultyRun, LevelWithFaultyRuns } from '#levels';
import {
  createSession,
  evaluateDesign,
  filterByVariants,
  getInitialWorld,
  getLevelActivity,
  instantiateLevel,
  runScript,
  type ScriptResult,
  type Session,
} from '#session';
import {
  type BlindStrategyId,
  blindStrategyIds,
  listBlindGolds,
  MAX_BLIND_GOLD_SHARE,
} from './blind-strategies.ts';
import { findSetupStepProblems } from './find-located-setup-errors.ts';
import { findStartWarnings } from './find-start-warnings.ts';
import { findUncheckedPlanValues } from './stated-values.ts';
import { findUnknownConstraintName, listUnknownConditionNames, wasInjected } from './unknown-names.ts';
import { findClueProblems } from './validate-clues.ts';
import { findDelegationProblems } from './validate-delegations.ts';
import type {
  LevelValidationOptions,
  LevelValidationResult,
  ValidationCode,
  ValidationFinding,
  ValidationProgress,
} from './validation.ts';
import { reportMisleadingObjectiveSteps } from './watch-objective-steps.ts';

const isBetter = (medal: Medal, other: Medal): boolean =>
  medalOrder.indexOf(medal) > medalOrder.indexOf(other);

const formatUnmetObjectives = ({ objectives }: ScoreReport): string =>
  objectives.flatMap(({ id, metAtMs }) => (metAtMs === null ? id : [])).join(', ');

/** Results accumulated across the validation runs. */
interface ValidationState {
  readonly medals: Set<Medal>;
  /** The medals that faulty runs were expected to earn but did not. Null stands for any medal. */
  readonly missed: Set<Medal | null>;
  readonly faults: ValidationFinding[];
  readonly remarks: ValidationFinding[];
  /** Whether the solution ends with a virtual server. Without one, no downtime can lead to bronze. */
  hasUsers: boolean;
}

/** Records a finding for the current run. */
type FindingReporter = (
  code: ValidationCode,
  params?: ValidationFinding['params'],
  because?: ValidationFinding['because'],
) => void;

interface ScriptedSession {
  readonly session: Session;
  readonly run: ScriptResult;
}

/** Runs {@link validateLevelIncrementally} to completion. */
export function validateLevel(
  level: LevelWithFaultyRuns,
  options: LevelValidationOptions,
): LevelValidationResult {
  return exhaust(validateLevelIncrementally(level, options));
}

/**
 * Validates a level by playing it, and yields progress after each run. Checks that the solution earns gold on
 * every seed, that doing nothing fails, that each faulty run has its expected result, that every medal is
 * attainable, that no invariant is violated and that blind strategies do not earn gold in a case.
 */
export function* validateLevelIncrementally(
  level: LevelWithFaultyRuns,
  { seeds, deepSeeds }: LevelValidationOptions,
): Generator<ValidationProgress, LevelValidationResult> {
  const state: ValidationState = {
    medals: new Set(),
    missed: new Set(),
    faults: [],
    remarks: [],
    hasUsers: false,
  };
  const { hasDiagnosis, score } = getLevelActivity(level);
  const total = seeds * (hasDiagnosis ? 2 : 1) + deepSeeds * (1 + level.blunders.length);
  let done = 0;
  const setupFindings = validateSetupSteps(level, seeds);
  if (setupFindings.length > 0) return { faults: setupFindings, remarks: [] };
  for (let seed = 1; seed <= seeds; seed++) {
    validateSolution(level, seed, seed <= deepSeeds, state);
    // Every other run would fail for the same reason.
    if (state.faults.some(({ code }) => code === 'objectiveName' || code === 'objectiveFault'))
      return { faults: state.faults, remarks: [] };
    yield { done: ++done, of: total };
  }
  for (let seed = 1; seed <= deepSeeds; seed++) {
    const addFinding = createReporter(state.faults, seed);
    const { session } = playOnce(level, seed, [], addFinding);
    if (session.report().outcome !== 'lost') addFinding('nothingWins');
    explainMissingTargets(session, seed, null, state);
    yield { done: ++done, of: total };
  }
  for (const faultyRun of level.blunders)
    for (const seed of findSeedsForVariant(level, faultyRun.for, deepSeeds)) {
      validateFaultyRun(level, faultyRun, seed, state);
      yield { done: ++done, of: total };
    }
  for (const { id, for: variant } of level.alternatives ?? [])
    for (const seed of findSeedsForVariant(level, variant, deepSeeds))
      validateAlternative(level, id, seed, state);
  state.faults.push(...findClueProblems(level), ...findDelegationProblems(level));
  state.remarks.push(...findStartWarnings(level));
  // Skip the medal check for levels with variants, where a mistake's cost relative to par depends on the
  // variant, and for challenges, whose medals have fixed limits.
  const attainable = medalOrder.slice(medalOrder.indexOf(state.hasUsers ? 'bronze' : 'silver'));
  const requiredMedals = level.twists === undefined && score === 'downtime' ? attainable : [];
  // The solution must earn gold, and has its own finding if it does not.
  for (const medal of requiredMedals.filter((one) => one !== 'gold' && !state.medals.has(one))) {
    const wasAttempted = state.missed.has(medal) || state.missed.has(null);
    createReporter(wasAttempted ? state.remarks : state.faults, null)('noMedal', { medal });
  }
  if (!hasDiagnosis) return { faults: state.faults, remarks: state.remarks };
  const blindGolds = Object.fromEntries(blindStrategyIds.map((id) => [id, 0])) as Record<
    BlindStrategyId,
    number
  >;
  for (let seed = 1; seed <= seeds; seed++) {
    for (const id of listBlindGolds(level, seed)) blindGolds[id] += 1;
    yield { done: ++done, of: total };
  }
  for (const [strategy, count] of Object.entries(blindGolds))
    if (count > seeds * MAX_BLIND_GOLD_SHARE)
      createReporter(state.faults, null)('blindGold', { strategy, golds: count, seeds });
  return { faults: state.faults, remarks: state.remarks, blindGolds };
}

/**
 * Returns the first `count` seeds that select the variant, or simply the first `count` seeds if none is
 * given.
 */
function findSeedsForVariant(
  level: CompiledLevel,
  variant: string | undefined,
  count: number,
): readonly number[] {
  const found: number[] = [];
  for (let seed = 1; found.length < count && seed <= MAX_SEEDS; seed++)
    if (variant === undefined || instantiateLevel(level, seed).drawn?.includes(variant)) found.push(seed);
  return found;
}

function createReporter(
  list: ValidationFinding[],
  seed: number | null,
  faultyRun: string | null = null,
): FindingReporter {
  return (code, params = {}, because) => {
    list.push({ code, params, seed, blunder: faultyRun, ...(because === undefined ? {} : { because }) });
  };
}

/** Checks that the setup steps succeed on every seed. Otherwise, the level cannot be played at all. */
function validateSetupSteps(level: CompiledLevel, seeds: number): readonly ValidationFinding[] {
  const faults: ValidationFinding[] = [];
  const codes = {
    'past.refused': 'pastRefused',
    'past.tooShort': 'pastTooShort',
    'past.busy': 'pastBusy',
  } as const;
  for (let seed = 1; seed <= seeds && faults.length === 0; seed++)
    for (const { step, code, params, because } of findSetupStepProblems(level, seed))
      createReporter(faults, seed)(codes[code], { ...params, step: (step ?? 0) + 1 }, because);
  return faults;
}

function validateSolution(level: CompiledLevel, seed: number, deep: boolean, state: ValidationState): void {
  const addFinding = createReporter(state.faults, seed);
  const { session, run } = playOnce(
    level,
    seed,
    instantiateLevel(level, seed).reference,
    deep ? addFinding : null,
    addFinding,
  );
  const report = session.report();
  state.medals.add(report.medal);
  const { world } = session.frame();
  state.hasUsers ||= listServices(world).length > 0;
  const stuck = report.objectives.filter(({ metAtMs, isBlocked }) => metAtMs === null && isBlocked !== true);
  for (const { id, predicate } of world.goal.objectives.filter((one) =>
    stuck.some(({ id }) => id === one.id),
  )) {
    for (const name of listUnknownConditionNames(world, predicate))
      addFinding('objectiveName', { objective: id, name });
    if (predicate.kind === 'initialFaultRepaired' && !wasInjected(world, predicate))
      addFinding('objectiveFault', { objective: id, kind: predicate.faultKind, target: predicate.target });
  }
  if (report.design !== undefined) reportDesignShortfall(session, addFinding);
  else if (report.outcome !== 'won') addFinding('notWon', { open: formatUnmetObjectives(report) });
  else if (report.medal !== 'gold') addFinding('notGold', { medal: report.medal });
  for (const { step, command, verdict } of run.refused)
    addFinding('stepRefused', { step, command: command.type, code: verdict.reason }, verdict);
  for (const { id, fixedAt } of getInitialWorld(level, seed).goal.incident?.causes ?? [])
    if (fixedAt !== null) addFinding('causeFixed', { cause: id });
  const known = listIncidentComponents(world).map(({ name }) => name);
  for (const { id, components } of world.goal.incident?.causes ?? [])
    for (const component of components.filter((name) => !known.includes(name)))
      addFinding('causeComponent', { cause: id, component });
  for (const constraint of deep ? world.goal.constraints : []) {
    const name = findUnknownConstraintName(world, constraint);
    if (name !== null) addFinding('constraintName', { kind: constraint.kind, name });
  }
  if (seed === 1) state.remarks.push(...findUncheckedPlanValues(level, world));
  const { length } = session.level.reference;
  if (run.given < length) addFinding('stepSpare', { given: run.given, length });
  for (const text of listInvariantViolations(world)) addFinding('invariant', { text });
  explainMissingTargets(session, seed, null, state);
}

/** Explains why the design that the reference solution submitted does not earn gold. */
function reportDesignShortfall(session: Session, addFinding: FindingReporter): void {
  const { design, medal } = session.report();
  const { submitted } = getChallengeState(session.frame().world);
  if (medal === 'gold' || design === undefined || submitted === null) return;
  const { cost, downtimeMinutes: minutes } = design;
  if (minutes !== null) addFinding('designNotGold', { cost, minutes });
  else
    for (const problem of evaluateDesign(session.level, submitted).problems)
      addFinding('designRejected', {}, problem);
}

function validateAlternative(level: CompiledLevel, id: string, seed: number, state: ValidationState): void {
  const addFinding = createReporter(state.faults, seed);
  const script = instantiateLevel(level, seed).alternatives?.find((one) => one.id === id)?.script ?? [];
  const { session, run } = playOnce(level, seed, script, null);
  const { medal } = session.report();
  if (medal !== 'gold') addFinding('alternativeNotGold', { id, medal });
  for (const { step, command, verdict } of run.refused)
    addFinding('alternativeRefused', { id, step, command: command.type }, verdict);
}

/**
 * If a run has errors, reports each fault that did not find its target. The finding is listed first, because it
 * is the likely cause of the others. A missing target alone is not an error, since a run can delete the target.
 */
function explainMissingTargets(
  session: Session,
  seed: number,
  faultyRun: string | null,
  { faults }: ValidationState,
): void {
  if (!faults.some((finding) => finding.seed === seed && finding.blunder === faultyRun)) return;
  for (const { id: faultId, faultKind, target, state, hit } of rows(session.frame().world, 'fault')) {
    if (state !== 'healed' || hit !== null) continue;
    const id = faultId.replace(/^fault:/, '');
    if (faults.some(({ code, params }) => code === 'faultTarget' && params.id === id)) continue;
    const fields = Object.entries(target).filter(([, value]) => typeof value === 'string');
    const params = { id, kind: faultKind, target: fields.map((field) => field.join(': ')).join(', ') };
    faults.unshift({ code: 'faultTarget', params, seed, blunder: faultyRun });
  }
}

function validateFaultyRun(
  level: CompiledLevel,
  faultyRun: FaultyRun,
  seed: number,
  state: ValidationState,
): void {
  const addFinding = createReporter(state.faults, seed, faultyRun.id);
  const script = filterByVariants(instantiateLevel(level, seed).drawn ?? [], faultyRun.script);
  const { session, run } = playOnce(level, seed, script, addFinding);
  const report = session.report();
  const { outcome, medal, loss, refused, unmet } = faultyRun.expect;
  state.medals.add(report.medal);
  // The scoring rules can change between releases, so a difference in the verdict is only a warning.
  const addWarning = createReporter(state.remarks, seed, faultyRun.id);
  const isVerdictOnly = outcome === 'won' && report.objectives.every(({ metAtMs }) => metAtMs !== null);
  if (report.outcome !== outcome)
    (isVerdictOnly ? addWarning : addFinding)('outcome', { is: report.outcome, wanted: outcome });
  if (outcome === 'won' && !isVerdictOnly) {
    addFinding('unmet', { open: formatUnmetObjectives(report) });
    for (const { step, command, verdict } of run.refused.filter((one) => one.verdict.reason !== refused))
      addFinding('runRefused', { step, command: command.type }, verdict);
  }
  if (outcome === 'won' && report.medal !== medal) state.missed.add(medal);
  if (medal !== null && report.medal !== medal)
    addWarning(isBetter(report.medal, medal) ? 'betterMedal' : 'medal', { is: report.medal, wanted: medal });
  if (loss !== null) {
    const lostMs = sumDowntimeOfKind(session.frame().world, loss.kind);
    if (lostMs < loss.userMinutes * 60_000)
      addWarning('loss', { is: Math.floor(lostMs / 60_000), kind: loss.kind, wanted: loss.userMinutes });
  }
  if (refused !== null && !run.refused.some(({ verdict }) => verdict.reason === refused))
    addFinding('notRefused', { reason: refused });
  for (const id of unmet) {
    if (report.objectives.some((objective) => objective.id === id && objective.metAtMs !== null))
      addFinding('met', { objective: id });
  }
  explainMissingTargets(session, seed, faultyRun.id, state);
}

/**
 * Totals the downtime in a category. An outage that the script caused counts in full, even if a scheduled fault
 * takes over its later minutes at a time that depends on the seed.
 */
function sumDowntimeOfKind(world: World, kind: DowntimeKind): number {
  const counted: EvsDowntimeRow[] = [];
  for (const row of listDowntimeRows(world)) {
    const continuesOwnOutage =
      kind === 'ownAction' &&
      row.cause.kind === 'fault' &&
      counted.some(({ evs, toMs }) => evs === row.evs && toMs === row.fromMs);
    if (row.kind === kind || continuesOwnOutage) counted.push(row);
  }
  return counted.reduce((sum, { userMs }) => sum + userMs, 0);
}

/** The highest seed to try when searching for seeds that select a variant. */
const MAX_SEEDS = 1000;
/** The maximum number of invariant violations that are reported for one run. */
const MAX_VIOLATIONS = 20;

/**
 * Plays a script in a new session. `onViolation` receives invariant violations after each time step, and
 * `onStep` receives findings about misleading objective steps.
 */
function playOnce(
  level: CompiledLevel,
  seed: number,
  script: readonly CompiledScriptStep[],
  onViolation: FindingReporter | null,
  onStep: FindingReporter | null = null,
): ScriptedSession {
  const session = createSession({ level, seed });
  if (onStep !== null) reportMisleadingObjectiveSteps(level, session, onStep);
  if (onViolation !== null) watchInvariants(session, onViolation);
  return { session, run: runScript(session, script, level.setup.deadlineMs + 1) };
}

function watchInvariants(session: Session, addFinding: FindingReporter): void {
  let count = 0;
  const where = (world: World): string => `${world.now} ms: `;
  session.subscribe(({ world }) => {
    if (count >= MAX_VIOLATIONS) return;
    for (const text of listInvariantViolations(world)) {
      addFinding('invariant', { text: where(world) + text });
      count += 1;
    }
  });
}
