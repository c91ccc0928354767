import type { FaultKind } from '../core/faults.ts';

export type CablePurpose = 'power' | 'network' | 'storage';

/** A condition on the world that a level uses as an objective or trigger. Evaluated in `predicates.ts`. */
export type Predicate =
  /** The server has two independent paths for this purpose or, by default, for every purpose. */
  | { readonly kind: 'nodeCabled'; readonly node: string; readonly cables?: CablePurpose | undefined }
  | { readonly kind: 'nodeRunning'; readonly node: string }
  | { readonly kind: 'nodeTurnedOff'; readonly node: string }
  | { readonly kind: 'nodeUp'; readonly node: string }
  /** Windows is running although the server has only one path for this purpose. */
  | {
      readonly kind: 'runsOnOnePath';
      readonly node: string;
      readonly cables: CablePurpose;
      /** The port that must have no cable. */
      readonly port?: string | undefined;
    }
  | { readonly kind: 'partRemoved'; readonly part: string }
  /** The named part, or every part of the named device, is in service and shows no fault. */
  | { readonly kind: 'partsHealthy'; readonly name: string }
  /** Every RAID set has all of its members, and no rebuild is running (HW-4). */
  | { readonly kind: 'raidSetsHealthy' }
  /** The fault has occurred, all users can work, and no UPS will run out before the fault ends. */
  | { readonly kind: 'outageBridged'; readonly fault: string }
  /** The power cords of some devices lead to this feed, PDU or UPS, and those of others do not. */
  | {
      readonly kind: 'sourceSupplies';
      readonly source: string;
      readonly includes?: readonly string[] | undefined;
      readonly excludes?: readonly string[] | undefined;
    }
  /** The server finds the domain controller and reaches the other servers over two networks. */
  | { readonly kind: 'nodeNetworked'; readonly node: string }
  /** An account has a password that neither expires nor must be changed. */
  | { readonly kind: 'serviceAccountReady' }
  /** The quorum resource is not a shared disk. */
  | { readonly kind: 'quorumWithoutDisk' }
  /** The latest validation of this run tested at least `nodes` servers completely and found nothing (WS-57). */
  | { readonly kind: 'clusterValidated'; readonly nodes: number }
  /** The witness is online, and every running member can access it (WS-34). */
  | { readonly kind: 'witnessOnline' }
  /** A current cluster is running without being forced (WS-38). */
  | { readonly kind: 'majorityPresent' }
  /** At least `nodes` members run the cumulative update and can host roles (WS-56). */
  | { readonly kind: 'nodesPatched'; readonly nodes: number }
  | { readonly kind: 'clusterFormed'; readonly nodes: number }
  | { readonly kind: 'resourceTypeOnline'; readonly resourceType: string }
  | { readonly kind: 'exchangeInstalled'; readonly nodes: number }
  /** At least `nodes` members have this Exchange service pack or a later one (Y-9). */
  | { readonly kind: 'nodesUpdated'; readonly pack: number; readonly nodes: number }
  /** The EVS has been upgraded to this service pack or a later one, and users can access it (Y-11). */
  | { readonly kind: 'evsUpgraded'; readonly evs: string; readonly pack: number }
  | { readonly kind: 'evsOnline'; readonly count: number }
  | { readonly kind: 'everyoneServed' }
  | { readonly kind: 'shiftOver' }
  | { readonly kind: 'designSubmitted' }
  /** The group is online. If `on` is present, its owner must be one of the nodes named there. */
  | {
      readonly kind: 'groupOnline';
      readonly group: string;
      readonly on?: readonly string[] | undefined;
      /** Requires that the trainee moved the group there, and not in response to an outage. */
      readonly moved?: boolean | undefined;
      /** A node that must not be up. */
      readonly whileDown?: string | undefined;
    }
  /** All the groups are online. `atMost` limits how many of them one node can host (T-7, T-8, T-13). */
  | {
      readonly kind: 'groupsOnline';
      readonly groups: readonly string[];
      readonly atMost?: number | undefined;
    }
  /** Each group fails over from any node to the next one in node order (T-6). */
  | { readonly kind: 'failoverRing'; readonly groups: readonly string[] }
  /** If the groups were on this node when it failed, each would fail over to a different node (T-8). */
  | { readonly kind: 'failoverSpread'; readonly groups: readonly string[]; readonly node: string }
  /** No group has preferred owners, and every node is a possible owner (T-7). */
  | { readonly kind: 'randomFailover'; readonly groups: readonly string[] }
  /** Each group would fail over to a node that hosts none of the others (E-64). */
  | { readonly kind: 'failoverToPassive'; readonly groups: readonly string[] }
  | { readonly kind: 'evsRemoved'; readonly evs: string }
  | { readonly kind: 'exchangeRemoved'; readonly node: string }
  | { readonly kind: 'nodeEvicted'; readonly node: string }
  /** At least `nodes` members have a complete ASR backup set, including the floppy disk. */
  | { readonly kind: 'nodesBackedUp'; readonly nodes: number; readonly offSystemDisk?: boolean | undefined }
  | { readonly kind: 'faultSurvived'; readonly fault: string; readonly nodes?: number | undefined }
  /** The fault has occurred and is permanently resolved. A dormant intermittent fault does not count. */
  | { readonly kind: 'faultMended'; readonly fault: string }
  /** A setup step injected this fault on the object named `target`, and the damage is repaired. */
  | { readonly kind: 'initialFaultRepaired'; readonly faultKind: FaultKind; readonly target: string }
  /** The `fixed` conditions of this cause have been met. */
  | { readonly kind: 'causeFixed'; readonly cause: string }
  | { readonly kind: 'redundancyRestored' }
  /** Failback is enabled for the group, and the group is online and not about to move (P-3, A-7). */
  | {
      readonly kind: 'failbackAllowed';
      readonly group: string;
      readonly preferredOwner?: boolean | undefined;
    }
  /** The EVS hosts at least this many mailboxes. */
  | {
      readonly kind: 'mailboxesOn';
      readonly evs: string;
      readonly atLeast: number;
      /** Counts only the storage groups whose logs and databases are on separate disks. */
      readonly separateLogs?: boolean | undefined;
    }
  /**
   * The EVS has a mounted mailbox store in a storage group whose logs and databases are on separate disks
   * (A-37).
   */
  | { readonly kind: 'separateStorageGroup'; readonly evs: string }
  /** GOexchange has completed Preventative Maintenance on every store that contains mailboxes (GX-17). */
  | { readonly kind: 'storesMaintained'; readonly evs: string }
  /** Recurring jobs would maintain all stores that contain mailboxes, given the EVS's current node. */
  | { readonly kind: 'maintenancePlanned'; readonly evs: string }
  /** Every store has a full backup and an unbroken log sequence since then (D-40). */
  | {
      readonly kind: 'storesBackedUp';
      readonly evs: string;
      readonly fresh?: boolean | undefined;
      readonly beforePack?: number | undefined;
    }
  /** Scheduled normal backups cover every store. */
  | {
      readonly kind: 'backupsScheduled';
      readonly evs: string;
      readonly outsideMaintenance?: boolean | undefined;
      readonly nightly?: boolean | undefined;
    }
  /** A restored database is mounted in the recovery storage group (D-50). */
  | { readonly kind: 'restoreMounted'; readonly evs: string }
  /** The EVS has no recovery storage group that would receive a restore (D-54). */
  | { readonly kind: 'noRecoveryGroup'; readonly evs: string }
  /** Every store is mounted and free of errors. */
  | { readonly kind: 'storesHealthy'; readonly evs: string }
  /** Every mailbox is mounted and contains all of its mail. */
  | { readonly kind: 'mailRecovered'; readonly evs: string }
  /** At least half of each log drive is free. */
  | { readonly kind: 'logSpaceFree'; readonly evs: string }
  /** The EVS is running with Kerberos enabled and an intact computer object (O-1, O-10). */
  | { readonly kind: 'kerberosWorking'; readonly evs: string }
  /** The EVS is running and can use a domain controller (O-33, O-48). */
  | { readonly kind: 'directoryAvailable'; readonly evs: string }
  /** The volume is on an online cluster disk, is not dirty, and has at least the given size (H-1, H-21). */
  | { readonly kind: 'clusterVolumeReady'; readonly letter: string; readonly minSizeMb?: number | undefined }
  /** Every user of the EVS can work, and none of them notices a problem (F2-26, F2-38, F2-41, F2-58). */
  | { readonly kind: 'noComplaints'; readonly evs: string }
  /** Monitoring and Status shows the EVS as available (E-72). */
  | { readonly kind: 'serverAvailable'; readonly evs: string };

export type PredicateKind = Predicate['kind'];

export type PredicateOf<K extends PredicateKind> = Extract<Predicate, { kind: K }>;
