import type { SimTime } from '#kernel';
import type { FileServerId, GroupId, NetworkId, NodeId, ResourceId } from '../core/ids.ts';
import type { CheckpointCopy } from '../windows/registry-values.ts';
import type { StartMode } from '../windows/world.ts';
import type { DynamicQuorum } from './dynamic-quorum/world.ts';

/** The cluster database that all members share. A world has at most one cluster. */
export interface Cluster {
  readonly name: string;
  readonly domain: string;
  readonly serviceAccount: string;
  readonly quorumResource: ResourceId | null;
  /** Present if the cluster uses dynamic votes instead of a quorum resource. */
  readonly dynamicQuorum?: DynamicQuorum;
  /** The file server roles. Absent until there is one. */
  readonly fileServers?: readonly FileServer[];
  /** The networks for internal traffic, highest priority first (W-38). */
  readonly networkPriority: readonly NetworkId[];
  readonly nextNodeNumber: number;
  readonly quorumLog: QuorumLog;
  /** The registry checkpoints stored on the quorum. Absent until one is saved. */
  readonly checkpointCopies?: readonly CheckpointCopy[];
  /**
   * The start mode of the node that formed the cluster. It applies until the cluster forms again (Q-41 to
   *
   */
  readonly startMode: StartMode;
  /** The voting nodes in `forceQuorum` mode. */
  readonly forcedNodes: readonly NodeId[];
  /** Set while the quorum owner of a majority node set cannot reach its file share witness. */
  readonly isWitnessLost?: boolean;
  /** The majority node set shares that have missed a configuration change. Absent until one has. */
  readonly outdatedCopies?: readonly OutdatedCopy[];
  /** The heartbeats that members are missing (W-5). Absent until one is missed. */
  readonly missedHeartbeats?: readonly MissedHeartbeat[];
  /** Resource type overrides by type name. Absent if there are none. */
  readonly resourceTypes?: Readonly<Record<string, ResourceTypeOverrides>>;
  /** The properties that have no field of their own, by object key. Absent until one is set. */
  readonly storedProperties?: Readonly<Record<string, readonly StoredProperty[]>>;
}

/** The configuration on a node's share, as it was before the first change that the node missed. */
export interface OutdatedCopy {
  readonly node: NodeId;
  readonly groups: readonly Group[];
  readonly resources: readonly Resource[];
}

/** Member `on` receives no heartbeats from member `from` over a network. */
export interface MissedHeartbeat {
  readonly on: NodeId;
  readonly from: NodeId;
  readonly network: NetworkId;
  /** The time at which `on` will log the loss, or null if it has done so. */
  readonly logsAt: SimTime | null;
}

/** A common or private property that can be set only with cluster.exe (C-9). */
export interface StoredProperty {
  readonly scope: 'common' | 'private';
  readonly name: string;
  readonly format: 'dword' | 'string' | 'expandString' | 'multiString' | 'binary' | 'ularge' | 'security';
  /** A number for `dword`, a list for `multiString` and `security`, and a string for the other formats. */
  readonly value: number | string | readonly string[];
}

/** Settings that override a resource type's defaults (R-31, R-32, C-5). */
export interface ResourceTypeOverrides {
  readonly description?: string;
  readonly looksAliveMs?: number;
  readonly isAliveMs?: number;
  /** A custom type's DLL, which is not installed on any node. */
  readonly dll?: string;
}

/** The quorum log's size limit and health. */
export interface QuorumLog {
  readonly maxSizeKb: number;
  readonly state: 'good' | 'corrupt' | 'missing';
  readonly diskFull: boolean;
}

/** The kind of traffic that a cluster network is enabled for (W-1 to W-4). */
export type NetworkRole = 'internal' | 'client' | 'all' | 'disabled';

/** A subnet that the cluster nodes share. */
export interface ClusterNetwork {
  readonly id: NetworkId;
  readonly name: string;
  readonly role: NetworkRole;
  /** Network address, for example `10.0.0.0`. */
  readonly subnet: string;
  readonly mask: string;
  readonly description?: string;
}

/** A group's failback policy (P-3, P-4). `from` and `to` are hours (0 to 23) in the cluster's local time. */
export type FailbackPolicy =
  | { readonly kind: 'prevent' }
  | { readonly kind: 'immediate' }
  | { readonly kind: 'window'; readonly from: number; readonly to: number };

/** A cluster group: the unit of failover (G-7, G-8). */
export interface Group {
  readonly id: GroupId;
  /** A 1-based number that identifies the group's random stream independently of its name. */
  readonly serial: number;
  readonly name: string;
  readonly description: string;
  readonly owner: NodeId;
  readonly preferredOwners: readonly NodeId[];
  /** The maximum number of failovers within the failover period (P-1). */
  readonly failoverThreshold: number;
  /** The period over which failovers are counted, in hours as on the property sheet (P-2). */
  readonly failoverPeriodHours: number;
  readonly failback: FailbackPolicy;
  readonly antiAffinityClasses: readonly string[];
  /** The times of recent failovers (P-8, P-10). Entries older than the failover period are dropped. */
  readonly failovers: readonly SimTime[];
  /** The explicit PersistentState (G-11). If absent or null, only the resources' own values apply. */
  readonly persistentState?: boolean | null;
  /**
   * The group was left offline when the cluster formed (G-11). It stays offline, even if moved, until an
   * administrator brings it or one of its resources online.
   */
  readonly keptOffline?: boolean;
  /** The failed owner of a group that waits, offline, on a node that cannot run it (CM-29, CM-57). */
  readonly formerOwner?: NodeId;
}

/**
 * Has a key for each built-in resource type. `resource-types/resource-type-specs.ts` adds the keys through
 * declaration merging, because the specs depend on `World`, which in turn contains resource types.
 */
// biome-ignore lint/suspicious/noEmptyInterface: Only an interface supports declaration merging.
export interface ResourceTypeRegistry {}

/** The built-in resource types, spelled as in Cluster Administrator. */
export type ResourceTypeName = keyof ResourceTypeRegistry & string;

/** Overrides for how a resource starts and stops in a test scenario. */
export interface ScriptedResourceBehavior {
  readonly onlineAfterMs?: number;
  /** The interval between status reports while pending. If absent, it sends none. */
  readonly reportsEveryMs?: number;
  readonly online?: 'fails' | 'silent';
  readonly offline?: 'silent';
  readonly offlineAfterMs?: number;
  /** If set, the resource can come online only on these nodes. */
  readonly onlineOn?: readonly string[];
}

/** A fault in an online resource's process. Restarting the process clears it. */
export type ResourceProcessFault =
  /** The process is running but unhealthy. `seenBy` is the check that detects it. */
  | { readonly kind: 'sick'; readonly seenBy: 'looksAlive' | 'isAlive' }
  /** The process has exited unexpectedly. */
  | { readonly kind: 'crashed' }
  /** The process does not respond, even to a stop request (E-42, E-45). */
  | { readonly kind: 'hung'; readonly since: SimTime };

/** A resource's private properties. The parameters of every type's spec are merged into this interface. */
export interface ResourceParameters {
  /** Physical Disk: the signature that identifies the disk. Absent for the disk's original one (H-28). */
  readonly signature?: string | undefined;
}

/** The response to a resource failure, corresponding to RestartAction values 0, 1 and 2. */
export type RestartAction = 'doNotRestart' | 'restart' | 'restartAffectGroup';

/** The smallest unit that the cluster can bring online. Its state is in the statechart `resource:<id>`. */
export interface Resource {
  readonly id: ResourceId;
  /**
   * A 1-based number within the resource type that identifies its random streams independently of its name.
   */
  readonly serial: number;
  readonly name: string;
  readonly description: string;
  readonly resourceType: ResourceTypeName;
  readonly group: GroupId;
  readonly dependsOn: readonly ResourceId[];
  /** The nodes that can host the resource, in the order in which they were added. */
  readonly possibleOwners: readonly NodeId[];
  readonly restartAction: RestartAction;
  /** The maximum number of restarts on one node within the restart period. */
  readonly restartThreshold: number;
  /** The period over which failures are counted toward the restart threshold. */
  readonly restartPeriodMs: number;
  /** The delay before a failed resource is tried again. Null, the 2003 default, means never (Z-4). */
  readonly retryPeriodMs: number | null;
  /** How long the resource can stay pending without reporting its status. */
  readonly pendingTimeoutMs: number;
  /** The LooksAlive polling interval. Null selects the resource type's interval. */
  readonly looksAliveMs: number | null;
  /** The IsAlive polling interval. Null selects the resource type's interval. */
  readonly isAliveMs: number | null;
  readonly separateMonitor: boolean;
  /**
   * PersistentState: whether the resource comes online with its group (G-11, G-12). If null, the group's
   * value applies.
   */
  readonly wantOnline: boolean | null;
  /** The times of the failures that count toward the restart threshold. */
  readonly failures: readonly SimTime[];
  readonly parameters: ResourceParameters;
  /** Changes that were stored while the resource was online. They apply when it next starts (CM-33). */
  readonly pendingParameters?: ResourceParameters;
  readonly behaviour: ScriptedResourceBehavior | null;
  readonly ailment: ResourceProcessFault | null;
  /**
   * The Exchange IsAlive timeout that was read when the resource last came online (E-42), or null for the
   * default.
   */
  readonly hangLimitMs: number | null;
  /**
   * The old name that a renamed Network Name resource uses until it restarts. Absent or null if the
   * configured name is in use.
   */
  readonly nameOnNetwork?: string | null;
  /**
   * Whether it was started in its own Resource Monitor. Copied from `separateMonitor` at each start (R-28,
   *
   */
  readonly ownMonitor: boolean;
  /** The time that an Information Store will spend replaying uncommitted logs at its next start (E-49). */
  readonly replayMs: number;
  /**
   * Whether a Physical Disk is in maintenance mode, which suspends health checks (C-4). Absent until first
   * set.
   */
  readonly maintenance?: boolean;
  /** The replicated keys under HKEY_LOCAL_MACHINE. Absent until one is added. */
  readonly checkpoints?: readonly string[];
}

/** A file server role and its users (WS-87). */
export interface FileServer {
  readonly id: FileServerId;
  readonly name: string;
  readonly group: GroupId;
  readonly users: number;
  /** The time at which users could first reach it, or null before that. */
  readonly inServiceSince: SimTime | null;
}
