import type {
  DeviceId,
  DiskId,
  GroupId,
  NetworkId,
  NetworkRole,
  NodeId,
  ResourceId,
  ResourceTypeName,
} from '#domain';
import type {
  DatabaseTool,
  DeviceOperatingStatus,
  GroupState,
  InterfaceState,
  NetworkState,
  NlbHostStatus,
  NodeState,
  ResourceState,
} from '#domain/selectors';

/**
 * Everything that the cluster view displays, as plain data. A value that the level hides is null, and a
 * hidden list is empty. Times are absolute, so the model does not change while only the clock advances.
 */
export interface ClusterViewModel {
  /** Whether cluster states are shown, or why they are not. */
  readonly status: 'shown' | 'noCluster' | 'notMonitored' | 'notResponding';
  readonly name: string | null;
  readonly users: UsersView;
  readonly controllers: readonly ControllerView[];
  readonly networks: readonly NetworkView[];
  readonly nodes: readonly NodeView[];
  readonly groups: readonly GroupView[];
  readonly disks: readonly SharedDiskView[];
  readonly arrays: readonly StorageArrayView[];
  readonly quorum: QuorumView | null;
  /** A current cluster has votes instead of a quorum resource. */
  readonly votes: VotesView | null;
  readonly nlb: NlbView | null;
  /** The servers whose logs and backups the simulation tracks. */
  readonly databases: readonly ServerDatabasesView[];
}

export interface UsersView {
  readonly total: number;
  readonly affected: number;
  /** The users who can send and receive mail but whose mailboxes are empty (D-63). */
  readonly withEmptyMailboxes: number;
  /** Whether users report a problem, such as slow responses. The kind of problem is left to the pager. */
  readonly hasComplaints: boolean;
  /** The services that the affected users are waiting for. Empty if any of them is up. */
  readonly waitingFor: readonly string[];
}

/** A domain controller. */
export interface ControllerView {
  readonly id: DeviceId;
  readonly name: string;
  readonly address: string;
  /** `unreachable` if no running node can connect to it, and `unsuitable` if Exchange lacks the auditing right. */
  readonly problem: Exclude<DeviceOperatingStatus, 'on'> | 'unreachable' | 'unsuitable' | null;
}

export interface NetworkView {
  readonly id: NetworkId;
  readonly name: string;
  readonly role: NetworkRole | null;
  readonly state: NetworkState;
  /** A chain of node pairs that are exchanging heartbeats on this network. */
  readonly heartbeats: readonly (readonly [NodeId, NodeId])[];
}

/** The reason that a server is not working as a cluster member. */
export type NodeCondition =
  | Exclude<DeviceOperatingStatus, 'on'>
  | 'serviceStopped'
  | 'serviceStarting'
  | 'serviceStopping'
  | 'serviceWaiting'
  | 'serviceOutdated'
  | 'serviceHung'
  | 'serviceRestartPending';

export interface NodeView {
  readonly id: NodeId;
  readonly name: string;
  /** Null unless the servers are spread over several sites. */
  readonly site: SiteView | null;
  /** The state that the cluster reports. */
  readonly state: NodeState | 'NotMember';
  readonly condition: NodeCondition | null;
  /** The reason that a current cluster keeps roles off the node. */
  readonly restriction: 'draining' | 'drained' | 'quarantined' | null;
  /** Whether the node has failed but the cluster has not removed it yet (W-6). */
  readonly isSilent: boolean;
  /** The zero-based side of a partition that the node is on. Null if the cluster is not partitioned. */
  readonly side: number | null;
  readonly interfaces: Readonly<Partial<Record<NetworkId, InterfaceState>>>;
  /** Whether the node can access any shared disk. */
  readonly hasStorage: boolean | null;
}

/** A location with its own connection to the users. */
export interface SiteView {
  /** Counted from 1, in rack order. */
  readonly number: number;
  /** Absent if the level does not name its sites. */
  readonly name?: string;
  readonly racks: readonly string[];
}

export interface GroupView {
  readonly id: GroupId;
  readonly name: string;
  readonly owner: NodeId;
  readonly state: GroupState;
  readonly isExchange: boolean;
  /** Whether the group is a service that users depend on. */
  readonly hasUsers: boolean;
  /** Whether any of those users are affected. The group can be online all the same. */
  readonly hasAffectedUsers: boolean;
  /** Whether the group has no resources. Its state is then no sign of a problem. */
  readonly isEmpty: boolean;
  /** The node that the group last moved from, until the group has finished starting. */
  readonly cameFrom: { readonly node: NodeId; readonly at: number } | null;
  readonly resources: readonly ResourceView[];
}

export interface ResourceView {
  readonly id: ResourceId;
  readonly name: string;
  readonly resourceType: ResourceTypeName;
  readonly state: ResourceState;
  /** Whether the resource is pending only because it is waiting for other resources. */
  readonly isWaiting: boolean;
  readonly dependsOn: readonly ResourceId[];
}

export interface SharedDiskView {
  readonly id: DiskId;
  readonly number: number;
  /** The drive or mount point. Empty if the disk has no volume. */
  readonly path: string;
  readonly label: string;
  /** The state of the disk's Physical Disk resource, or null if the cluster does not manage the disk. */
  readonly state: ResourceState | null;
  readonly reservedBy: NodeId | null;
  readonly isReachable: boolean | null;
  readonly check: VolumeCheckView | null;
  /** Whether a Physical Disk resource expects a signature that this disk no longer has (H-30). */
  readonly isUnrecognized: boolean;
}

/** A `chkdsk` run that delays a disk from coming online (H-3). */
export interface VolumeCheckView {
  readonly startedAt: number;
  readonly endsAt: number;
}

export interface StorageArrayView {
  readonly id: DeviceId;
  readonly name: string;
  readonly disks: readonly DiskId[];
  /** The servers that have a working path to at least one of the disks. */
  readonly nodes: readonly NodeId[];
  readonly isWriteCacheOff: boolean;
}

export interface QuorumView {
  readonly kind: 'disk' | 'local' | 'mns' | 'dynamic';
  readonly disk: DiskId | null;
  readonly path: string;
  readonly owner: NodeId | null;
  readonly check: VolumeCheckView | null;
  /** Whether the quorum disk no longer has the signature that the cluster expects. */
  readonly isUnrecognized: boolean;
  /** The arbitration in progress. */
  readonly challenge: {
    readonly challenger: NodeId;
    readonly stage: 'contested' | 'mounting';
    readonly isDefended: boolean;
    readonly startedAt: number;
    readonly endsAt: number;
  } | null;
  /** The votes that each side of a majority node set can reach. */
  readonly sides: readonly VotingSide[];
}

export interface VotingSide {
  readonly nodes: readonly NodeId[];
  readonly votes: number;
  readonly needed: number;
  readonly total: number;
  /** Whether the side can reach the file share witness. Null if no witness is available to it. */
  readonly reachesWitness: boolean | null;
}

/** A `missing` vote counts toward the total, but no side has it. */
export type VoteState = 'present' | 'missing' | 'none';

export interface VotesView {
  /** The votes of the side that has quorum, or else of the strongest side. */
  readonly present: number;
  readonly needed: number;
  readonly total: number;
  readonly hasQuorum: boolean;
  readonly isForced: boolean;
  readonly nodes: readonly { readonly id: NodeId; readonly name: string; readonly vote: VoteState }[];
  readonly witness: WitnessView | null;
  /** The sets of members or waiting nodes that can communicate. */
  readonly sides: readonly VotingSide[];
}

export interface WitnessView {
  readonly kind: 'disk' | 'share' | 'cloud';
  readonly vote: VoteState;
  readonly state: 'online' | 'offline' | 'failed' | 'unreachable';
  /** When the side that is waiting to lock the witness gets it (WS-18). */
  readonly claimedAt: number | null;
}

export interface NlbView {
  readonly name: string;
  readonly address: string;
  readonly phase: 'converged' | 'missing' | 'converging';
  readonly hosts: readonly NlbHostView[];
}

export interface NlbHostView {
  readonly id: NodeId;
  readonly name: string;
  readonly status: NlbHostStatus;
  /** The fraction of new connections that is sent to the host, even if it no longer responds (B-8). */
  readonly share: number | null;
  readonly drainsAt: number | null;
}

export interface ServerDatabasesView {
  readonly name: string;
  /** The oldest of the stores' latest full backups. Null if a store has no full backup. */
  readonly fullBackupAt: number | null;
  /** The latest finished backup of any type. */
  readonly lastBackup: { readonly endedAt: number; readonly hasErrors: boolean } | null;
  readonly jobs: readonly DatabaseJobView[];
  /** The stores that are dismounted or empty. A store that a job is working on is listed with that job. */
  readonly stores: readonly StoreProblemView[];
}

export interface DatabaseJobView {
  readonly kind: 'backup' | 'restore' | 'recoveryRestore' | 'merge' | DatabaseTool;
  /** The store's name, or the server's name for a backup. */
  readonly subject: string;
  readonly startedAt: number;
  readonly endsAt: number;
}

export interface StoreProblemView {
  readonly name: string;
  readonly mailboxes: number;
  /** If internals are hidden, every store that is not mounted is `dismounted`. */
  readonly problem:
    | 'empty'
    | 'dismounted'
    | 'damaged'
    | 'filesMissing'
    | 'logDriveFull'
    | 'dataDriveFull'
    | 'logMissing'
    | 'needsHardRecovery';
}

/** The space on a disk that holds transaction logs. Unlike the view model, it changes as time passes. */
export interface LogDiskView {
  readonly id: DiskId;
  readonly path: string;
  readonly sizeMb: number;
  readonly freeMb: number;
  /** When the disk fills up if no logs are deleted. Null if that is hidden or more than 90 days away. */
  readonly fullAt: number | null;
}
