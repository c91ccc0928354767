import type { Spare } from '../repair/world.ts';
import type { Diagnosis } from '../run/incident/incident.ts';
import type { Proposal, ProposalId } from '../run/incident/proposal.ts';
import type { RiskReason } from '../run/ledger.ts';
import type { Shelf } from '../shelf/world.ts';
import type { ChangeKind, drawnKinds, ThreatKind, YearFaultKind, YearMark } from './event-kinds.ts';

/** Something that the trainee can buy at a review. Prices are in dollars [SIM]. */
export type Offer = { readonly id: string; readonly price: number } & (
  | { readonly kind: 'spare'; readonly spare: Spare }
  | { readonly kind: 'device' }
  | { readonly kind: 'card' }
);

export type Threat = {
  readonly kind: ThreatKind;
  /** For a `device`, the model that fails. */
  readonly model?: string;
  /** The time after which the failure ends without the trainee. */
  readonly hours?: number;
};

export type PlannedEvent =
  | { readonly kind: (typeof drawnKinds)[number]; readonly fault?: YearFaultKind }
  | (Threat & { readonly followUp?: Threat & { readonly afterHours: number } });

export interface QuarterPlan {
  /** The seed selects one of these. */
  readonly changes: readonly ChangeKind[];
  readonly events: readonly PlannedEvent[];
}

/** What an author decides about a customer's year. */
export interface YearPlan {
  /** The downtime budget, in minutes per user. */
  readonly targetMinutes: number;
  /** The money that each quarter adds, in dollars. */
  readonly quarterlyBudget: number;
  readonly faults: readonly YearFaultKind[];
  readonly proposals: readonly ProposalId[];
  /** One change for each quarter. The seed determines their order. */
  readonly changes: readonly ChangeKind[];
  /** Replaces `changes` and the random number of events. */
  readonly quarters?: readonly QuarterPlan[];
  /** The customer's busiest day, on which downtime counts `weight` times. */
  readonly finale?: { readonly weight: number; readonly threat: Threat };
  /** The time to ship a part. If this is absent, the technician fetches it. */
  readonly deliveryHours?: number;
  /** The time within which a hardware fault must be repaired. */
  readonly repairDays?: number;
  /** The greatest age that a virtual server's newest successful backup may reach. */
  readonly backupDays?: number;
}

/** A failure that comes from outside and ends without a repair. */
export interface OutsideFailure {
  readonly source: 'power' | 'site';
  readonly failuresPerYear: number;
  readonly durationMs: number;
}

/** A plan together with what follows from the challenge and the design. */
export interface YearRules extends YearPlan {
  readonly users: number;
  /** The part of the design budget that was not spent. It is negative if the design cost more. */
  readonly savings: number;
  /** The devices and cards that can be bought. */
  readonly shelf: Shelf;
  readonly offers: readonly Offer[];
  /** The failures per year, keyed by device model. */
  readonly deviceRates: Readonly<Record<string, number>>;
  /** Keyed by the kind of cable. */
  readonly cableRates: Readonly<Record<string, number>>;
  readonly outside: readonly OutsideFailure[];
}

/** A fault of the year. Its target and its repair are recorded in the injected fault that has the same ID. */
export interface YearIncident {
  readonly id: string;
  readonly source: 'hardware' | 'software' | 'proposal' | 'change' | 'vendor' | OutsideFailure['source'];
  /** The proposal that led to the fault. */
  readonly proposal: ProposalId | null;
  /** For a follow-up failure, the incident that preceded it. */
  readonly follows?: string;
  readonly diagnosis: Diagnosis | null;
  /** Whether a consultant has named the cause. */
  readonly isExplained: boolean;
}

/** A change that is announced at the start of a quarter. */
export interface AnnouncedChange {
  /** Identifies the change as a cause in the ledger. */
  readonly id: string;
  readonly kind: ChangeKind;
  readonly announcedAt: number;
  readonly dueAt: number;
  /** The power feed that will be turned off, or the password that must be replaced. Otherwise empty. */
  readonly target: string;
  /** The nodes that still need the trainee's work. */
  readonly pendingNodes: readonly string[];
  readonly state: 'open' | 'done' | 'missed';
}

/** The state of a year in production. */
export interface Year {
  readonly rules: YearRules;
  /** From 1 to 4. */
  readonly quarter: number;
  /** Whether the review that precedes this quarter is open. */
  readonly isInReview: boolean;
  /** Repairs are never refused, so the balance can be negative. */
  readonly money: number;
  /** The offers that were bought at the latest review. */
  readonly purchases: readonly string[];
  /** Whether the trainee can pause during an outage and undo commands. */
  readonly isRelaxed: boolean;
  readonly marks?: readonly YearMark[];
  /** The areas in which the design has no redundancy. They are not reported as risks. Absent if there are none. */
  readonly acceptedRisks?: readonly RiskReason[];
  /** Present if the trainee ended a year that could no longer earn a medal. */
  readonly isEndedEarly?: true;
  /** The number of items that have been drawn from each pool. */
  readonly taken: Readonly<Record<'software' | 'proposal', number>>;
  readonly incidents: readonly YearIncident[];
  readonly proposals: readonly Proposal[];
  readonly changes: readonly AnnouncedChange[];
}
