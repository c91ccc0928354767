import type { SimTime } from '#kernel';
import type { Cause } from '../core/domain-event.ts';
import type { FaultKind, FaultTarget } from '../core/faults.ts';
import type { FaultId } from '../core/ids.ts';
import type { ChallengeState } from '../design/world.ts';
import type { MailLoss } from '../exchange/databases/world.ts';
import type { Constraint, UnsafeAct } from './conduct/unsafe-act.ts';
import type { Delegation } from './delegation/delegation.ts';
import type { Handover } from './handover/handover.ts';
import type { Incident } from './incident/incident.ts';
import type { PlannedSetting } from './objectives/planned-setting.ts';
import type { Predicate } from './predicate.ts';

export interface Objective {
  readonly id: string;
  readonly predicate: Predicate;
  /** Objectives that must be met first. */
  readonly after: readonly string[];
  /** The time at which the objective was first met, or null. */
  readonly metAt: SimTime | null;
  /** The time by which the task says that it must be met. Being late rules out gold. */
  readonly dueMs?: number;
  /** Whether the objective must still hold at closing. Otherwise, it is a milestone. */
  readonly isStanding: boolean;
  /** The command or fault that ended a standing objective. Null if it holds or has not been met. */
  readonly lapse: Cause | null;
  /** The planned faults that do not excuse a lapse, because the trainee's task is to repair them. */
  readonly despite?: readonly string[];
  /** The values from the level's plan that the objective also requires. They must always hold at closing. */
  readonly plan?: readonly PlannedSetting[];
  /** The command or fault that has changed one of those values since the objective was met. */
  readonly planLapse?: Cause | null;
}

/** What a trainee on their own can fall back on: help, which shows the steps, or a pause while users are affected. */
export const aids = ['help', 'pause'] as const;
export type Aid = (typeof aids)[number];

/** The objectives, deadline and outcome of a run. */
export interface Goal {
  readonly objectives: readonly Objective[];
  /** The deadline. The run fails if the objectives are not met by this time. */
  readonly deadlineMs: number;
  readonly outcome: 'running' | 'won' | 'lost';
  readonly endedAt: SimTime | null;
  /** The start of the wrap-up, during which the trainee can finish their work and close the run. */
  readonly wrapUpFrom: SimTime | null;
  /** The latest end of the wait for a recovery in progress. Null unless the run is closing. */
  readonly closesBy: SimTime | null;
  readonly constraints: readonly Constraint[];
  readonly unsafeActs: readonly UnsafeAct[];
  /** The constraints that the current state breaks, by their position in `constraints`. */
  readonly brokenConstraints?: readonly number[];
  /**
   * Present while a level's setup steps run. They describe a starting state, so the refusals that only order an
   * administrator's steps ([MS-CMRP]) do not apply to them, and a group without an eligible node stays where it is.
   */
  readonly isInSetup?: true;
  readonly handover: Handover;
  /** Present if the trainee does the job on their own. */
  readonly onYourOwn?: { readonly aids: readonly Aid[]; readonly isGraded: boolean };
  /** Absent unless the run has been migrated. */
  readonly exemptions?: Exemptions;
  /** The colleague actions that have not been triggered yet. Absent if the level has none. */
  readonly colleagues?: readonly ColleagueAction[];
  /** The work that the trainee can hand to a colleague. Absent if the level offers none. */
  readonly delegations?: readonly Delegation[];
  /** The faults that were injected during the run, oldest first. Absent if there are none. */
  readonly injectedFaults?: readonly InjectedFault[];
  /** The state of a case. Absent if the level declares no causes. */
  readonly incident?: Incident;
  /** The state of a design challenge. Absent in any other level. */
  readonly challenge?: ChallengeState;
}

/** What happened in a run before its migration, at a time when no rule charged it. */
export interface Exemptions {
  /** The commands whose outages count only toward the total downtime, by sequence number. */
  readonly outages?: readonly number[];
  /** The downtime of the failovers that par covered, in user-milliseconds. */
  readonly coveredUserMs?: number;
  /** A test or an incident that began before this time counts only toward the total downtime. */
  readonly pooledUntil?: SimTime;
  readonly mailLosses?: readonly MailLoss[];
}

/**
 * The trigger for a planned fault or action. When its condition becomes true, a seeded random delay starts.
 */
export interface DelayedTrigger {
  /** The trigger condition. If null, the delay starts when the run starts. */
  readonly when: Predicate | null;
  /** The inclusive range from which the delay is drawn, in ms. */
  readonly delayMs: readonly [number, number];
}

/** A scripted command that a colleague issues during the run. It may be a mistake (O-59). */
export interface ColleagueAction extends DelayedTrigger {
  readonly id: FaultId;
  /** The command to issue. Typed loosely because the full `Command` union is in the engine layer. */
  readonly command: { readonly type: string };
}

/** The cycle of an intermittent fault, which fails for `badMs` and then works for `goodMs` (K-51, W-21). */
export interface FlappingCycle {
  readonly badMs: number;
  readonly goodMs: number;
  /** The number of failure periods before the fault clears. If absent, it repeats until it is repaired. */
  readonly times?: number;
}

/** A fault that a level schedules, with its current state. */
export interface PlannedFault extends DelayedTrigger {
  readonly id: FaultId;
  readonly faultKind: FaultKind;
  readonly target: FaultTarget;
  /** The failure cycle of an intermittent fault. Absent if the fault is continuous. */
  readonly flapping?: FlappingCycle;
  /** `resting` means that an intermittent fault is between two failure periods. */
  readonly state: 'waiting' | 'scheduled' | 'active' | 'resting' | 'healed';
  /** Whether enough time has passed since the fault occurred for its effects to appear. */
  readonly felt?: boolean;
  /** Present once the fault's early symptom has appeared. */
  readonly isAnnounced?: true;
  readonly strikesAt: SimTime | null;
  /** The name of the affected object, such as a node or device. Null until the fault occurs. */
  readonly hit: string | null;
}

/** A fault that was injected during the run, as opposed to one that the level planned. */
export interface InjectedFault {
  /** The ID that identifies the fault in events and in the ledger. */
  readonly id: string;
  readonly faultKind: FaultKind;
  readonly target: FaultTarget;
  readonly hit: string;
  readonly at: SimTime;
  /** Whether the target has needed repair. Some faults take effect after a delay, and some never do. */
  readonly hasTakenEffect: boolean;
  readonly repairedAt: SimTime | null;
  /** Whether the instructor withdrew the fault before it was repaired. */
  readonly isWithdrawn: boolean;
}
