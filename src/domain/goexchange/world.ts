import type { SimTime } from '#kernel';
import type { NodeId } from '../core/ids.ts';

/** The kind of maintenance that a job performs (GX-17 to GX-20). */
export type MaintenanceScript = 'preventive' | 'errorCorrection' | 'mta' | 'report';

/** The interval at which a schedule repeats (GX-6). */
export type RepeatInterval = 'day' | 'week' | 'month';

/** A phase of a maintenance run (GX-26 to GX-32). */
export type MaintenancePhase =
  | 'check'
  | 'services'
  | 'dismount'
  | 'diagnose'
  | 'correct'
  | 'defragment'
  | 'correctAgain'
  | 'mta'
  | 'mount';

/** The status of a run: running, completed, or the reason that it failed (GX-39). */
export type MaintenanceResult =
  | 'running'
  | 'completed'
  | 'evsNotHere'
  | 'noRoom'
  | LicenseProblem
  | 'storeGone'
  | 'storeBusy'
  | 'noMta'
  | 'stopped'
  | 'timeLimit'
  | 'nodeLost'
  | 'diskLost';

/** The reason that an agent is in demo mode (GX-14, GX-50). */
export type LicenseProblem = 'noLicence' | 'tooManyMailboxes' | 'runsUsedUp';

/** Identifies a store on the designated EVS by name. */
export interface StoreName {
  readonly storageGroup: string;
  readonly store: string;
}

/** The schedule of a maintenance job (GX-6). */
export interface MaintenanceSchedule {
  readonly nextAt: SimTime;
  /** The repeat interval. If absent, the job runs once. */
  readonly every?: RepeatInterval;
  /** The maximum duration before a run is canceled. If absent, there is no limit. */
  readonly limitMs?: number;
}

/** A named combination of a maintenance script and its target stores (GX-5). */
export interface MaintenanceJob {
  readonly name: string;
  readonly script: MaintenanceScript;
  /** The store to maintain. Defaults to all stores on the EVS that is designated when the job runs. */
  readonly only?: StoreName;
  readonly plan?: MaintenanceSchedule;
  /** The time of the last missed scheduled start. Cleared when the job next runs. */
  readonly missedAt?: SimTime;
}

/** The findings of one pass over a database (GX-29, GX-31). */
export interface MaintenancePass {
  readonly phase: MaintenancePhase;
  readonly errors: number;
  readonly warnings: number;
  readonly corrections: number;
}

/** The results of a run for one store (GX-39). */
export interface StoreReport extends StoreName {
  readonly beforeMb: number;
  readonly afterMb: number;
  /** The unused space in the database when the run started. */
  readonly unusedMb: number;
  readonly passes: readonly MaintenancePass[];
  /** The result of losing disk access during the run: a partial file or a damaged database (GX-48). */
  readonly left?: 'halfFile' | 'damage';
  /** Whether error correction discarded unreadable items (D-77). */
  readonly discarded?: true;
}

/** One execution of a job, either in progress or recorded in the history. */
export interface MaintenanceRun {
  readonly job: string;
  readonly script: MaintenanceScript;
  readonly evs: string;
  /** The other EVSs that the node hosted when the run started. */
  readonly ignored: readonly string[];
  readonly startedAt: SimTime;
  /** All phases and their end times, computed when the run starts. */
  readonly phases: readonly { readonly phase: MaintenancePhase; readonly endsAt: SimTime }[];
  /** The current phase, or the phase in which the run ended. */
  readonly phase: MaintenancePhase;
  readonly stores: readonly StoreReport[];
  readonly result: MaintenanceResult;
  readonly endedAt?: SimTime;
}

/**
 * A GOexchange Server installation on a node's local disk. Agents on different nodes share no state (GX-2,
 * GX-46).
 */
export interface GoExchangeAgent {
  /** The name of the only EVS that this agent maintains. */
  readonly evs: string;
  readonly jobs: readonly MaintenanceJob[];
  /** The maintenance history, oldest first. Only the last run can be in progress. */
  readonly runs: readonly MaintenanceRun[];
}

declare module '../windows/world.ts' {
  interface ComputerNode {
    /** The node's GOexchange agent. Absent if GOexchange Server is not installed (GX-2). */
    readonly goexchange?: GoExchangeAgent;
  }
}

/** The limits of a license (GX-50). */
export interface LicenseLimits {
  readonly mailboxes: number;
  /** The number of runs remaining. Set only for a single-shot license. */
  readonly runs?: number;
}

/**
 * A license that the vendor has issued to a node. It survives uninstallation and the loss of the system disk
 * (GX-51).
 */
export interface IssuedLicense extends LicenseLimits {
  readonly node: NodeId;
}

/** The licenses that the company has purchased. All have the same terms. */
export interface PurchasedLicenses extends LicenseLimits {
  readonly licences: number;
}
