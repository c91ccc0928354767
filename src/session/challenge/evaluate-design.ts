import type { Design, DesignScores, Reliability } from '#domain';
import { exhaust, invariant } from '#kernel';
import type { CompiledLevel } from '#levels';
import { isDataDriveLetter } from '../cluster-plan/shared-disks.ts';
import { type FailedPart, listRatedFailures } from '../failure-test/list-failures.ts';
import { runTrial, type Trial } from '../failure-test/run-trial.ts';
import { getBill } from './bill.ts';
import { buildDesign } from './build-design.ts';
import { getChallengeRules, isSiteLink, listDesignParts } from './design-parts.ts';
import { type DesignProblem, problemIf } from './design-problem.ts';
import { listDesignWeaknesses } from './design-weaknesses.ts';
import { getDiskFailureFactor } from './storage-options.ts';
import { listTestStates, type TestState } from './test-states.ts';

/** A trial together with its contribution to the expected downtime. */
export type RatedTrial = Trial &
  Reliability &
  Pick<TestState, 'maintenance'> & {
    /** The failure rate, times the share of the year in this state, times the loss per user. */
    readonly minutesPerYear: number;
  };

export interface DesignEvaluation {
  readonly scores: DesignScores;
  /** Empty if the design was built and tested. */
  readonly problems: readonly DesignProblem[];
  readonly trials: readonly RatedTrial[];
}

export interface EvaluationProgress {
  readonly state: TestState;
  readonly trial: RatedTrial;
  readonly done: number;
  readonly of: number;
}

function getReliability(level: CompiledLevel, design: Design, part: FailedPart): Reliability {
  const { catalog } = getChallengeRules(level);
  if (part.kind === 'disk') {
    const factor = getDiskFailureFactor(design.sheet, isDataDriveLetter(part.letter));
    return { ...catalog.disk, failuresPerYear: catalog.disk.failuresPerYear * factor };
  }
  if (part.kind === 'cable')
    return isSiteLink(level.setup, listDesignParts(level.setup, design), part)
      ? catalog.siteLink
      : catalog.cables[part.cableKind];
  invariant(part.kind !== 'part', "a device's failure rate includes its parts");
  invariant(part.kind !== 'witness', 'a design has no witness resource');
  if (part.kind !== 'device') return catalog[part.kind];
  const device = catalog.devices[part.model];
  invariant(device !== undefined, `the catalog has no ${part.model}`);
  return device;
}

/** Returns how long the failure of a part lasts in a challenge. */
export const getRepairMs = (level: CompiledLevel, design: Design, part: FailedPart): number =>
  getReliability(level, design, part).repairMs;

const checkMaintenance = ({ maintenance, fork }: TestState): readonly DesignProblem[] =>
  problemIf(Object.keys(fork.ledger.open).length > 0, 'design.maintenanceOutage', {
    device: maintenance?.device ?? '',
  });

/** A device that is down for maintenance cannot fail. */
const listStateFailures = ({ maintenance, fork }: TestState) =>
  listRatedFailures(fork).filter(({ part }) => part.kind !== 'device' || part.name !== maintenance?.device);

/** Builds a design and tests every failure in every state. Yields after each trial. */
export function* evaluateDesignStepwise(
  level: CompiledLevel,
  design: Design,
): Generator<EvaluationProgress, DesignEvaluation> {
  const cost = getBill(level, design).total;
  const built = buildDesign(level, design);
  const states = built.ok ? listTestStates(level, design, built.value) : [];
  const problems = built.ok ? states.flatMap(checkMaintenance) : built.error;
  if (problems.length > 0) return { scores: { cost, downtimeMinutes: null }, problems, trials: [] };
  const planned = states.flatMap((state) => listStateFailures(state).map((failure) => ({ state, failure })));
  const trials: RatedTrial[] = [];
  for (const { state, failure } of planned) {
    const { failuresPerYear, repairMs } = getReliability(level, design, failure.part);
    const result = runTrial(state.fork, failure, repairMs);
    const minutesPerYear = (failuresPerYear * state.share * result.lostUserMinutes) / level.setup.mailUsers;
    const trial = { ...result, failuresPerYear, repairMs, maintenance: state.maintenance, minutesPerYear };
    trials.push(trial);
    yield { state, trial, done: trials.length, of: planned.length };
  }
  // The medal follows from the figure that the trainee sees.
  const scores = { cost, downtimeMinutes: Math.round(sumYearlyMinutes(trials) * 10) / 10 };
  const weaknesses = built.ok ? listDesignWeaknesses(level, design, built.value) : [];
  return { scores: weaknesses.length === 0 ? scores : { ...scores, weaknesses }, problems, trials };
}

/** Returns the expected downtime of a design in minutes per year, before rounding. */
export const sumYearlyMinutes = (trials: readonly RatedTrial[]): number =>
  trials.reduce((sum, { minutesPerYear }) => sum + minutesPerYear, 0);

export function evaluateDesign(level: CompiledLevel, design: Design): DesignEvaluation {
  return exhaust(evaluateDesignStepwise(level, design));
}
