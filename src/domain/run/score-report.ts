import type { Cause } from '../core/domain-event.ts';
import type { GradedDiagnosis } from './incident/diagnosis.ts';
import type { DowntimeKind } from './ledger.ts';

/**
 * The SLA service credit band: 0 for at least 99.9% availability (no credit), 1 below 99.9%, 2 below 99%, and
 * 3 below 95%.
 */
export type SlaCreditBand = 0 | 1 | 2 | 3;

/** The medal for a run, based on how its downtime compares with par. */
export type Medal = 'gold' | 'silver' | 'bronze' | 'none';

/** One row in the breakdown of downtime by cause. */
export interface DowntimeCauseRow {
  readonly kind: DowntimeKind;
  readonly cause: Cause;
  /** The downtime in whole user-milliseconds. All rows add up to exactly `lostUserMs`. */
  readonly userMs: number;
  readonly fromMs: number;
  readonly toMs: number;
}

/** The score of a run so far: its outcome, downtime, availability, time at risk and medal. */
export interface ScoreReport {
  readonly outcome: 'running' | 'won' | 'lost';
  readonly seed: number;
  readonly endedAtMs: number;
  readonly lostUserMs: number;
  readonly lostUserMinutesByEvs: Readonly<Record<string, number>>;
  /** Whether any EVS has entered service. If not, `availability` is meaningless. */
  readonly served: boolean;
  /** The fraction of user time with mailbox access over the scoring period, from 0 to 1. */
  readonly availability: number;
  readonly slaBand: SlaCreditBand;
  readonly timeAtRiskMs: number;
  /** Whether delivered mail was permanently lost, which limits the medal to bronze. */
  readonly dataLoss: boolean;
  readonly causes: readonly DowntimeCauseRow[];
  readonly objectives: readonly { readonly id: string; readonly metAtMs: number | null }[];
  /**
   * Par in user-ms: the reference solution's downtime for this seed, plus an allowance for good practice.
   * Null if unknown.
   */
  readonly floorUserMs: number | null;
  readonly medal: Medal;
  /** The IDs of the required causes that were not fixed, which rule out gold. Present only in a case. */
  readonly unfixedCauses?: readonly string[];
  /** The graded incident report. Absent if the trainee gave no diagnosis. */
  readonly diagnosis?: GradedDiagnosis;
  /** Present if the run was played without pause and undo. */
  readonly realTime?: true;
  /** The number of times that the trainee used undo. Absent if they never did. */
  readonly takenBack?: number;
}
