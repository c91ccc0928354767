import type { Reason } from '#domain';
import type { BlindStrategyId } from './blind-strategies.ts';

/** The problems that level validation can report. Their messages are in `level-validation:<code>`. */
export const validationCodes = [
  'invariant',
  'pastRefused',
  'pastTooShort',
  'pastBusy',
  'faultTarget',
  'notWon',
  'notGold',
  'designNotGold',
  'designRejected',
  'alternativeNotGold',
  'alternativeRefused',
  'constraintName',
  'objectiveName',
  'objectiveFault',
  'unmet',
  'runRefused',
  'stepRefused',
  'stepSpare',
  'stepDone',
  'metAtStart',
  'sheetNode',
  'planUnchecked',
  'stepOpen',
  'nothingWins',
  'blindGold',
  'causeFixed',
  'causeComponent',
  'outcome',
  'medal',
  'betterMedal',
  'loss',
  'notRefused',
  'met',
  'noMedal',
  'colleagueNotOffered',
  'colleagueStepRefused',
  'colleagueMistakeMissing',
  'colleagueMistakeStays',
  'clueMissing',
  'clueHidden',
  'clueNormal',
] as const;

export type ValidationCode = (typeof validationCodes)[number];

/** A problem found by level validation, and the run in which it occurred. */
export interface ValidationFinding {
  readonly code: ValidationCode;
  readonly params: Readonly<Record<string, string | number>>;
  /** The seed of the run that produced the finding, or null if it applies to the runs as a whole. */
  readonly seed: number | null;
  /** The ID of the faulty run. Null for the reference solution and for the run without any commands. */
  readonly blunder: string | null;
  /** The reason the engine rejected a step. */
  readonly because?: Reason;
}

export interface LevelValidationResult {
  /** Validation errors. Empty if the level is valid. */
  readonly faults: readonly ValidationFinding[];
  /** Warnings, such as a faulty run whose medal or downtime category differs from the expected one. */
  readonly remarks: readonly ValidationFinding[];
  /** The number of seeds on which each blind strategy earned gold. Present only for a case. */
  readonly blindGolds?: Readonly<Record<BlindStrategyId, number>>;
}

/** Controls how many seeds are validated. */
export interface LevelValidationOptions {
  /** The solution must complete the level on seeds 1 through this number. */
  readonly seeds: number;
  /** The number of seeds on which faulty runs are tested and invariants are checked after every time step. */
  readonly deepSeeds: number;
}

export const defaultValidationOptions: LevelValidationOptions = { seeds: 25, deepSeeds: 3 };

/** The number of completed validation runs (`done`) and the total (`of`). */
export interface ValidationProgress {
  readonly done: number;
  readonly of: number;
}
