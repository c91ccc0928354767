import type { SimTime } from '#kernel';
import type { FaultId } from '../core/ids.ts';
import type { FaultKindRegistry } from './faults/fault-kinds.ts';
import type { Incident } from './incident/incident.ts';

/** A condition on the world that a level uses as an objective or trigger. Evaluated in `predicates.ts`. */
export type Predicate =
  | { readonly kind: 'clusterFormed'; readonly nodes: number }
  | { readonly kind: 'resourceTypeOnline'; readonly resourceType: string }
  | { readonly kind: 'exchangeInstalled'; readonly nodes: number }
  | { readonly kind: 'evsOnline'; readonly count: number }
  | { readonly kind: 'everyoneServed' }
  | { readonly kind: 'shiftOver' }
  /** The group is online. If `on` is present, its owner must be one of the nodes named there. */
  | { readonly kind: 'groupOnline'; readonly group: string; readonly on?: readonly string[] | undefined }
  /** All the groups are online. `atMost` limits how many of them one node can host (T-7, T-8, T-13). */
  | {
      readonly kind: 'groupsOnline';
      readonly groups: readonly string[];
      readonly atMost?: number | undefined;
    }
  | { readonly kind: 'evsRemoved'; readonly evs: string }
  | { readonly kind: 'exchangeRemoved'; readonly node: string }
  | { readonly kind: 'nodeEvicted'; readonly node: string }
  /** At least `nodes` members have a complete ASR backup set, including the floppy disk. */
  | { readonly kind: 'nodesBackedUp'; readonly nodes: number }
  | { readonly kind: 'faultSurvived'; readonly fault: string }
  /** The fault has occurred and is permanently resolved. A dormant intermittent fault does not count. */
  | { readonly kind: 'faultMended'; readonly fault: string }
  | { readonly kind: 'redundancyRestored' }
  /** Failback is enabled for the group, and the group is online and not about to move (P-3, A-7). */
  | { readonly kind: 'failbackAllowed'; readonly group: string }
  /** The EVS hosts at least this many mailboxes. */
  | { readonly kind: 'mailboxesOn'; readonly evs: string; readonly atLeast: number }
  /**
   * The EVS has a mounted mailbox store in a storage group whose logs and databases are on separate disks
   * (A-37).
   */
  | { readonly kind: 'separateStorageGroup'; readonly evs: string }
  /** GOexchange has completed Preventative Maintenance on every store that contains mailboxes (GX-17). */
  | { readonly kind: 'storesMaintained'; readonly evs: string }
  /** Recurring jobs would maintain all stores that contain mailboxes, given the EVS's current node. */
  | { readonly kind: 'maintenancePlanned'; readonly evs: string }
  /** Monitoring and Status shows the EVS as available (E-72). */
  | { readonly kind: 'serverAvailable'; readonly evs: string };

export type PredicateKind = Predicate['kind'];

export interface Objective {
  readonly id: string;
  readonly predicate: Predicate;
  /** Objectives that must be met first. */
  readonly after: readonly string[];
  /**
   * The time at which the objective was met, or null. A later failure adds downtime but does not reopen the
   * objective.
   */
  readonly metAt: SimTime | null;
}

/** The objectives, deadline and outcome of a run. */
export interface Goal {
  readonly objectives: readonly Objective[];
  /** The deadline. The run fails if the objectives are not met by this time. */
  readonly deadlineMs: number;
  readonly outcome: 'running' | 'won' | 'lost';
  readonly endedAt: SimTime | null;
  /** The colleague actions that have not been triggered yet. Absent if the level has none. */
  readonly colleagues?: readonly ColleagueAction[];
  /** The state of a case. Absent if the level declares no causes. */
  readonly incident?: Incident;
}

/** The fault kinds that the engine can inject. */
export type FaultKind = keyof FaultKindRegistry & string;

/** The target of a fault. `ownerOfEvs` and `ownerOfGroup` are resolved when the fault occurs. */
export type FaultTarget =
  | { readonly kind: 'node'; readonly node: string }
  | { readonly kind: 'ownerOfEvs' }
  | { readonly kind: 'ownerOfGroup'; readonly group: string }
  | { readonly kind: 'port'; readonly port: string }
  | { readonly kind: 'device'; readonly device: string }
  | { readonly kind: 'disk'; readonly letter: string }
  | { readonly kind: 'resource'; readonly resource: string; readonly seenBy?: 'looksAlive' | 'isAlive' }
  | { readonly kind: 'network'; readonly network: string; readonly between?: readonly (readonly string[])[] }
  /** An EVS. For the `replay` fault, `takesMs` is the time needed to replay its transaction logs. */
  | { readonly kind: 'evs'; readonly evs: string; readonly takesMs?: number }
  /** A cluster-wide target that needs no name: the quorum, DNS or Active Directory. */
  | { readonly kind: 'cluster' };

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
  readonly strikesAt: SimTime | null;
  /** The name of the affected object, such as a node or device. Null until the fault occurs. */
  readonly hit: string | null;
}
