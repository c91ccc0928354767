import type { Cause } from '../core/domain-event.ts';
import type { UnsafeAct } from './conduct/unsafe-act.ts';
import type { Aid } from './goal.ts';
import type { IntroducedWeakness } from './handover/handover.ts';
import type { GradedDiagnosis } from './incident/diagnosis.ts';
import type { DowntimeKind } from './ledger.ts';
import type { Weakness } from './weaknesses/weakness-id.ts';

/**
 * The SLA service credit band: 0 for at least 99.9% availability (no credit), 1 below 99.9%, 2 below 99%, and
 * 3 below 95%.
 */
export type SlaCreditBand = 0 | 1 | 2 | 3;

/** The medal for a run, which follows from its {@link Assessment}. */
export type Medal = 'gold' | 'silver' | 'bronze' | 'none';

/** One row in the breakdown of downtime by cause. */
export interface DowntimeCauseRow {
  readonly kind: DowntimeKind;
  readonly cause: Cause;
  /** The downtime in whole user-milliseconds. All rows add up to exactly `lostUserMs`. */
  readonly userMs: number;
  /** In an `ownAction` row, the part of `userMs` for users whom an incident had already affected. */
  readonly incidentUserMs?: number;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Downtime and its par, in user-milliseconds. */
export interface DowntimeAccount {
  readonly userMs: number;
  readonly parUserMs: number;
}

/** A self-inflicted outage, or the part of one, that par does not cover. */
export interface AvoidableOutage {
  /** The sequence number of the command that began it. */
  readonly seq: number;
  readonly userMs: number;
  /** Whether a shorter outage of this kind would have been covered. */
  readonly isOverrun: boolean;
}

/** An incident that exceeded the margin of its own par because users waited for the trainee. */
export interface OverdueIncident {
  /** The start of its outage. */
  readonly at: number;
  /** The downtime above its par. */
  readonly userMs: number;
}

/** A planned failure for which the trainee was not ready. */
export interface FailedTest {
  readonly fault: string;
  readonly at: number;
  /** The preparation that was still open. If absent, service would not have returned without help. */
  readonly lateObjective?: string;
}

/** The facts from which a finished run's medal follows. */
export interface Assessment {
  /** The users who were down at closing. It is 0 if the reference solution leaves as many. */
  readonly usersDown: number;
  /** Null if par is unknown. */
  readonly downtime: {
    readonly incident: DowntimeAccount;
    readonly own: DowntimeAccount;
    /** The part of the self-inflicted downtime that covered failover tests account for. */
    readonly testsUserMs: number;
    /** Costliest first. */
    readonly avoidable: readonly AvoidableOutage[];
    /** Absent if there are none. */
    readonly overdue?: readonly OverdueIncident[];
  } | null;
  readonly unsafeActs: readonly UnsafeAct[];
  /** The IDs of the standing objectives that the trainee undid. */
  readonly undoneObjectives: readonly string[];
  /** The IDs of the objectives that were met after their due time. Absent if there are none. */
  readonly lateObjectives?: readonly string[];
  /** Absent if there are none. */
  readonly failedTests?: readonly FailedTest[];
  /** The weaknesses that the trainee left behind. Absent if there are none. */
  readonly weaknesses?: readonly IntroducedWeakness[];
}

/** The two scores of a design. */
export interface DesignScores {
  readonly cost: number;
  /** The expected downtime in minutes per user and year. Null if the design cannot be built. */
  readonly downtimeMinutes: number | null;
  /** The weaknesses that the console changes introduce, which rule out gold. Absent if there are none. */
  readonly weaknesses?: readonly Weakness[] | undefined;
}

/** The scores of a year in production. */
export interface YearScores {
  /** The downtime that counts against the target, in minutes per user. */
  readonly downtimeMinutes: number;
  readonly targetMinutes: number;
  readonly metTarget: boolean;
  /** The money that is left, in dollars. It can be negative. */
  readonly money: number;
  /** Whether the trainee could pause during an outage and undo commands. */
  readonly isRelaxed: boolean;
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
  /** `isBlocked` is present if an objective could not be met because an earlier one was not. */
  readonly objectives: readonly {
    readonly id: string;
    readonly metAtMs: number | null;
    readonly isBlocked?: true;
  }[];
  /** The sum of the pars of both downtime accounts, in user-ms. Null if unknown. */
  readonly floorUserMs: number | null;
  readonly medal: Medal;
  /** Absent while the run is in progress, and in a stored report from before rules version 12. */
  readonly assessment?: Assessment;
  /** The IDs of the required causes that were neither fixed nor being repaired, which rule out gold. Present only in a case. */
  readonly unfixedCauses?: readonly string[];
  /** The graded incident report. Absent if the trainee gave no diagnosis. */
  readonly diagnosis?: GradedDiagnosis;
  /** The scores of the submitted design. Present only in a design challenge, where they decide the medal. */
  readonly design?: DesignScores;
  /** Present only in a year in production, where these scores decide the medal. */
  readonly year?: YearScores;
  /** Present if the run was played without pause and undo. */
  readonly realTime?: true;
  /** Present if the trainee did the job on their own. It lists the aids that they used. */
  readonly onYourOwn?: readonly Aid[];
  /** The number of times that the trainee used undo. Absent if they never did. */
  readonly takenBack?: number;
}
