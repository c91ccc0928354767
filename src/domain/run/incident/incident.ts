import type { SimTime } from '#kernel';
import type { Cause } from '../../core/domain-event.ts';
import type { FaultKind } from '../../core/faults.ts';
import type { FaultId } from '../../core/ids.ts';
import type { PlannedSetting } from '../objectives/planned-setting.ts';
import type { Predicate } from '../predicate.ts';
import type { WeaknessId } from '../weaknesses/weakness-id.ts';
import type { Proposal } from './proposal.ts';

/** The root causes that an incident report can name. A case offers all that its generation can have. */
export const causeKinds = [
  'powerLoss',
  'turnedOff',
  'singlePowerFeed',
  'powerOverload',
  'cableUnplugged',
  'hardwareFailure',
  'systemDiskFailure',
  'lunMasking',
  'diskFull',
  'networkPartition',
  'networkRole',
  'adapterSettings',
  'gatewayFailure',
  'dnsServerAddress',
  'dnsRegistration',
  'duplicateAddress',
  'duplicateName',
  'windowsHang',
  'clockSkew',
  'servicePassword',
  'accountRights',
  'computerObject',
  'groupPolicy',
  'exchangeGroups',
  'directoryAccess',
  'controllerRestart',
  'clusterServiceStopped',
  'nodePaused',
  'quorumLog',
  'possibleOwners',
  'restartPolicy',
  'kerberosDisabled',
  'takenOffline',
  'processFailure',
  'exchangeMissing',
  'exchangeVersion',
  'storeDismounted',
  'logReplay',
  'backupFailure',
  'databaseCorruption',
  'logFileMissing',
  'mailLoop',
  'recoveryStorageGroup',
  'dirtyVolume',
  'diskSignature',
  'driveLetter',
  'staticWins',
  'subnetMask',
  'firewall',
  'filterDriver',
  'offloading',
  'memoryFragmented',
  'hostHeader',
  'nlbNetwork',
  'falseAlarm',
  'dnsRecord',
  'dnsServer',
  'serviceDisabled',
  'nlbStopped',
  'sslWithoutCertificate',
  'witnessAccess',
  'witnessKey',
  'witnessLocation',
  'nodeVotes',
  'heartbeatThreshold',
] as const;

export type CauseKind = (typeof causeKinds)[number];

/**
 * The parts that causes play, in the order in which a debrief lists them. A `trigger` exposes the root cause,
 * a `test` is a later failure that tests the repair, and `noise` clears automatically.
 */
export const causeRoles = ['root', 'trigger', 'contributing', 'test', 'noise'] as const;

export type CauseRole = (typeof causeRoles)[number];

/** A condition that shows that a cause has been fixed. Evaluated in `fix-conditions.ts`. */
export type FixCondition =
  | Predicate
  | PlannedSetting
  /** The node is up, is not paused and can reach the clients. Defaults to the target of the cause's fault. */
  | { readonly kind: 'nodeReady'; readonly node?: string | undefined }
  /** Nothing would prevent the group's resources from coming online on the node. */
  | { readonly kind: 'canHost'; readonly group: string; readonly node: string }
  /** All members can exchange heartbeats over the network. */
  | { readonly kind: 'heartbeatPath'; readonly network: string }
  /** A working network connects the two devices. */
  | { readonly kind: 'devicesLinked'; readonly from: string; readonly to: string }
  /** Windows is running on the computer, and its web service responds. */
  | { readonly kind: 'webResponds'; readonly node: string }
  /** The fault is not present on the cluster, so a workaround does not satisfy this condition. */
  | { readonly kind: 'noFault'; readonly faultKind: FaultKind }
  /** The cluster was formed without a recovery switch that bypasses the quorum or its log. */
  | { readonly kind: 'startedNormally' }
  | { readonly kind: 'portConnected'; readonly port: string }
  | { readonly kind: 'noWeakness'; readonly weakness: WeaknessId; readonly subject: string };

/** A cause as a level declares it. */
export interface CauseSetup {
  readonly id: string;
  /** The variant to which the cause belongs. */
  readonly for?: string;
  readonly role: CauseRole;
  readonly kind: CauseKind;
  /** Other kinds that a correct report can name. */
  readonly otherKinds?: readonly CauseKind[];
  /** The components that a correct report can name. If empty, the target of `fault` is the component. */
  readonly components: readonly string[];
  /** The fault or colleague action that creates the cause. If absent, the cause exists from the start. */
  readonly fault?: FaultId;
  /** The conditions that must all be true. Empty if the cause needs no repair. */
  readonly fixed: readonly FixCondition[];
  /** Whether gold requires the fix. */
  readonly isRequired: boolean;
}

/** A cause and its state in a run. */
export interface IncidentCause extends CauseSetup {
  /** Null until the fault occurs. Zero for a cause that exists from the start. */
  readonly occurredAt: SimTime | null;
  /** The target of the fault. Null if there is no fault or it has not occurred. */
  readonly hit: string | null;
  /** The time at which the fix conditions were first met. */
  readonly fixedAt: SimTime | null;
  /** Why the fix of a required cause no longer holds. Null if it holds or has not been made. */
  readonly lapse: Cause | null;
}

export const evidenceSources = ['event', 'clusterLog', 'command'] as const;

/** A reference to an event, a log line or command output. It contains no displayed text. */
export interface Evidence {
  readonly source: (typeof evidenceSources)[number];
  readonly node: string;
  /** The time of the entry, or the time at which the command was run. */
  readonly at: number;
  /** Identifies the entry among those with the same source, computer and time. */
  readonly id: string;
}

export const incidentStatuses = ['investigating', 'identified', 'monitoring', 'resolved'] as const;

/**
 * The answers that a status update can give, by the question that the caller asked. The first makes no claim.
 */
export const answersByQuestion = {
  status: incidentStatuses,
  estimate: ['noEstimate', 'within2', 'within5', 'within10', 'within30'],
  protection: ['protectionUnknown', 'protected', 'exposed'],
  recurrence: ['faultUnknown', 'sameFault', 'newFault'],
} as const;

export type StatusQuestion = keyof typeof answersByQuestion;

/** An answer to a ticket or to the manager. */
export interface StatusUpdate {
  /** The ID of the ticket or call. */
  readonly to: string;
  readonly status: (typeof answersByQuestion)[StatusQuestion][number];
  readonly at: SimTime;
  /** The number of users who were affected when the update was sent. */
  readonly affected: number;
  /** In an answer about protection, whether a risk or a required repair was open when it was sent. */
  readonly wasAtRisk?: boolean;
}

/** The trainee's conclusion in an incident report. */
export interface Diagnosis {
  readonly component: string;
  readonly cause: CauseKind;
}

/** The most incidents that a shift's report covers. */
export const MAX_DIAGNOSES = 12;

/** The state of an on-call shift in which copies take time, a colleague proposes a change, and each incident needs a diagnosis. */
export interface RealTimeShift {
  readonly proposals: readonly Proposal[];
  /** The trainee's report, in the order of the incidents. */
  readonly diagnoses: readonly Diagnosis[];
}

/** The state of a case: its causes, and what the trainee has recorded about them. */
export interface Incident {
  readonly causes: readonly IncidentCause[];
  readonly evidence: readonly Evidence[];
  readonly updates: readonly StatusUpdate[];
  readonly diagnosis: Diagnosis | null;
  /** Whether the run is played without pause and undo. */
  readonly isRealTime: boolean;
  /** Present only in a shift that was started with `shiftRules`. */
  readonly shift?: RealTimeShift;
}
