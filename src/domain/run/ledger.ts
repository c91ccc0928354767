import type { SimTime } from '#kernel';
import type { Cause } from '../core/domain-event.ts';
import type { EvsId } from '../core/ids.ts';

/** The category to which an interval of downtime is attributed. */
export type DowntimeKind =
  /** A fault has occurred but has not been detected yet (W-5, W-6, R-38). */
  | 'detection'
  /** The cluster is recovering through a regroup, arbitration, restart or failover. */
  | 'failover'
  /** The cluster cannot recover automatically, and the trainee has not acted yet. */
  | 'diagnosis'
  /** The trainee has started a repair, but access has not been restored yet. */
  | 'repair'
  /** The trainee's own command caused the outage. */
  | 'ownAction';

/** A completed interval of downtime with a single kind and cause. The intervals of an EVS never overlap. */
export interface DowntimeEntry {
  readonly evs: EvsId;
  readonly from: SimTime;
  readonly to: SimTime;
  readonly users: number;
  /** The weighted user count, if some users lost only part of their service. Defaults to `users`. */
  readonly counted?: number;
  readonly kind: DowntimeKind;
  readonly cause: Cause;
}

/** An area that lacks redundancy and therefore adds to the time at risk. */
export type RiskReason = 'node' | 'path' | 'network' | 'power' | 'quorum' | 'load';

/** The current interval of an ongoing outage. */
export interface OngoingOutage {
  readonly from: SimTime;
  readonly kind: DowntimeKind;
  readonly cause: Cause;
  /** The number of users who cannot access their mailboxes. It is 0 if inbound mail is merely delayed. */
  readonly users: number;
  /** The weighted user count. Defaults to `users`. */
  readonly counted?: number;
  /** Whether some of the weighted users have empty mailboxes (D-63). */
  readonly hasEmptyMailboxes?: true;
  /** The start of the whole outage, including its earlier intervals. */
  readonly began: SimTime;
  /** Whether the downtime is due only to planned mailbox moves rather than a server outage. */
  readonly moving?: boolean;
}

/** The record of a run's downtime and time at risk. All amounts are integers, in user-ms or ms. */
export interface Ledger {
  readonly entries: readonly DowntimeEntry[];
  readonly open: Readonly<Record<EvsId, OngoingOutage>>;
  readonly riskMs: number;
  /** The start of the current period at risk. Null if there is no risk or an outage is in progress. */
  readonly riskSince: SimTime | null;
  /** The current risks. During an outage, this holds the risks from before the outage. */
  readonly riskReasons: readonly RiskReason[];
}
