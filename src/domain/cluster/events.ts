/** The payload of each event that this subject logs. */
export interface ClusterEvents {
  /** The backup media was written. The ASR floppy disk is written separately. */
  'backup.made': { node: string; backupKind: string; media: string };
  'backup.floppyWritten': { node: string };
  /** The computer was restored from a backup. */
  'backup.restored': { node: string; backupKind: string };
  /** The computer's clock is too far off for Kerberos authentication (F-31). Logged as V-61 (36). */
  'clock.skewed': { node: string; minutes: number };
  'cluster.created': { cluster: string; node: string };
  /** The node formed the cluster as its first active member: V-23 (1061). */
  'cluster.formed': { cluster: string; node: string };
  /** The last node was removed (N-32). */
  'cluster.removed': { cluster: string; node: string };
  /** The node joined the running cluster: V-23 (1062). */
  'node.joined': { cluster: string; node: string };
  'node.stateChanged': { node: string; from: string; to: string };
  /** A regroup removed `node` from the active membership. `on` is the node that logs it: V-38 (1135). */
  'node.removed': { node: string; on: string };
  'node.evicted': { node: string };
  /** The node discovered at startup that it was evicted, and cleared its cluster configuration (N-32a). */
  'node.cleanedUp': { node: string };
  /** The Cluster service could neither join nor form a cluster: V-3 (1009). */
  'node.couldNotJoinOrForm': { node: string };
  /** The node reached a member but could not join: V-26 (1070). */
  'node.joinFailed': { node: string };
  /** The node cannot join because no member is reachable over an internal network: V-29 (1079). */
  'node.cannotReachMembers': { node: string };
  /** A regroup excluded the node (W-25). Logged as V-2 (1006) and V-27 (1073). */
  'node.poisoned': { node: string };
  /** The node's Cluster service terminated because it lost quorum or arbitration: V-43 (1177). */
  'node.quorumLost': { node: string };
  'node.joinDenied': { node: string };
  'node.haltedInconsistent': { node: string };
  /** The Cluster service could not log on: V-50 (7000, 7013), V-53 (5719). */
  'service.logonFailed': { node: string; wrongPassword: boolean };
  /** The service account lacks required rights (F-26, L-47, L-48). Logged as V-50 (7000), and V-87 if `namesRights`. */
  'service.rightsMissing': { node: string; account: string; rights: string; namesRights?: boolean };
  /** The watchdog terminated an unresponsive Cluster service (N-34, N-36). */
  'service.hung': { node: string };
  /** The Cluster service could not open CLUSDB: V-22 (1057). */
  'service.databaseUnusable': { node: string; missing: boolean };
  'service.stopped': { node: string; orderly: boolean };
  'service.accountBlocked': { node: string; account: string; state: string };
  'service.passwordSet': { node: string };
  /** Node `on` lost communication with `node` over this network: V-33 (1123). */
  'network.communicationLost': { node: string; network: string; on: string };
  /** Node `on` can communicate with `node` over this network again: V-32 (1122). */
  'network.communicationRegained': { node: string; network: string; on: string };
  /** The whole cluster network is down: V-37 (1130). */
  'network.down': { network: string; on: string };
  /** A network is found when its subnet gains its first adapter, and is gone when it loses its last (I-1). */
  'network.found': { network: string };
  'network.gone': { network: string };
  'network.roleChanged': { network: string; networkRole: string };
  /** Some nodes cannot reach each other over this network: V-36 (1129). */
  'network.partitioned': { network: string; on: string };
  /** At least one other node cannot reach the node's interface: V-34 (1126). */
  'interface.unreachable': { node: string; network: string; on: string };
  /** The node's interface on this network failed: V-35 (1127). */
  'interface.failed': { node: string; network: string; on: string };
  'interface.up': { node: string; network: string; on: string };
  'regroup.stage': { stage: string };
  'quorum.challenged': { challenger: string; defender: string };
  'quorum.defended': { owner: string; challenger: string };
  /** The recorded owner is arbitrating for the quorum disk again, for example after a restart. */
  'quorum.reclaiming': { node: string };
  /** The node cannot form a majority node set cluster, because it reaches too few votes. */
  'quorum.noMajority': { node: string; votes: number; needed: number; total: number };
  /** The challenger cannot form a cluster, because another node has a quorum resource that is not a disk. */
  'quorum.inUse': { owner: string; challenger: string };
  /** The node has a majority only with the witness, and has missed a configuration change. */
  'quorum.outdated': { node: string };
  'quorum.witnessLost': { node: string };
  'quorum.acquired': { owner: string };
  /** The owner lost its reservation on the quorum disk: V-12 (1038). */
  'quorum.lost': { node: string };
  'quorum.changed': { resource: string; node: string };
  /** The quorum log is corrupt or missing, so the cluster cannot form: V-5 (1019), V-41 (1147, 1148). */
  'quorum.logUnusable': { node: string; missing: boolean };
  /** The quorum disk filled up while the cluster was running: V-4 (1016), V-6 (1021), V-30 (1080). */
  'quorum.full': { node: string };
  /** The cluster cannot form because the quorum disk is full: V-7 (1022), V-1 (1000). */
  'quorum.fullAtStart': { node: string };
  'group.created': { group: string };
  'group.deleted': { group: string };
  /** The group is moving back to a preferred owner: V-42 (1154). */
  'group.failingBack': { group: string; from: string; to: string };
  /** The group is moving to another node because of a failure: V-42 (1153). */
  'group.failingOver': { group: string; from: string; to: string };
  'group.moving': { group: string; from: string; to: string };
  /** This and the next four events report a group's state changes: V-46 (1200, 1201, 1203, 1204, 1205). */
  'group.bringingOnline': { group: string; node: string };
  'group.online': { group: string; node: string };
  'group.takingOffline': { group: string; node: string };
  'group.offline': { group: string; node: string };
  'group.failed': { group: string; node: string };
  'resource.created': { resource: string; resourceType: string; group: string };
  'resource.deleted': { resource: string };
  /** The list of possible owners changed. `nodes` is the new list, separated by commas. */
  'resource.ownersChanged': { resource: string; nodes: string };
  /** The resource's RestartAction property changed. */
  'resource.restartActionChanged': { resource: string; restartAction: string };
  'resource.stateChanged': { resource: string; group: string; node: string; from: string; to: string };
  /** The resource's dependencies are online, and it has begun to start. */
  'resource.starting': { resource: string; group: string; node: string };
  /** `store` is an Information Store resource with a backlog of logs: D-75 (300, 302). */
  'resource.replayStarted': { store: string; node: string };
  'resource.replayFinished': { store: string; node: string };
  /** Another computer already uses the network name: V-19 (1052). */
  'resource.duplicateName': { resource: string; group: string; node: string; name: string };
  /** DNS registration of the network name failed. If `required`, so does the resource: V-45 (1196). */
  'resource.dnsNotRegistered': { resource: string; group: string; node: string; required: boolean };
  /**
   * A network name's computer object could not be created or updated. Logged as V-48 (1211), plus V-44 (1194)
   * for a new object or V-47 (1207) for an existing one.
   */
  'resource.noComputerObject': { resource: string; group: string; node: string; existed: boolean };
  /** A computer object with this name exists, but Kerberos is disabled on the resource (O-7). */
  'resource.kerberosMissing': { resource: string; group: string; node: string; name: string };
  /** V-18 (1051): the name could not be registered with either NetBIOS or DNS. */
  'resource.nowhereToRegister': { resource: string; group: string; node: string };
  /** An IP Address resource failed because its network interface failed: V-28 (1077). */
  'resource.interfaceFailed': { resource: string; group: string; node: string };
  /** V-15: the IP address (1047) or subnet mask (1046) is invalid. */
  'resource.addressInvalid': { resource: string; group: string; node: string; part: 'address' | 'mask' };
  /** An IP Address resource has no usable adapter on its network: V-15 (1048). */
  'resource.adapterInvalid': { resource: string; group: string; node: string };
  /** V-20: the share could not be created (1053) or failed a health check (1055). */
  'resource.shareFailed': { resource: string; group: string; node: string; made: boolean };
  /** L-15 (1183): the disk is online but is not accessible through its mount point. */
  'resource.mountPointInvalid': { resource: string; group: string; node: string; path: string };
  /** A Physical Disk resource could not find or mount its disk: V-9 (1034), V-10 (1035). */
  'resource.diskNotFound': { resource: string; group: string; node: string };
  /** An online Physical Disk resource lost its disk reservation: V-12 (1038), V-55 (15). */
  'resource.reservationLost': { resource: string; group: string; node: string };
  /** Logged for every resource failure, after any event that gives the cause: V-25 (1069). */
  'resource.failed': { resource: string; group: string; node: string; reason: string };
  /** The resource did not start or stop within its pending timeout: V-39 (1145). */
  'resource.timedOut': { resource: string; node: string };
  /** The resource's IP address is already in use: V-16 (1049). */
  'resource.duplicateAddress': { resource: string; node: string; address: string };
  'resource.computerObjectUnusable': {
    resource: string;
    group: string;
    node: string;
    name: string;
    problem: string;
  };
  'resource.signatureNotFound': { resource: string; group: string; node: string; signature: string };
  'resource.volumeUnreadable': { resource: string; group: string; node: string };
  'resource.diskReplaced': { resource: string; by: string };
  'resource.dnsUpdateRefused': {
    resource: string;
    group: string;
    node: string;
    name: string;
    required: boolean;
  };
  'resource.winsConflict': { resource: string; group: string; node: string; name: string };
  'registry.valueSet': { node: string; key: string; name: string };
  'registry.valueDeleted': { node: string; key: string; name: string };
  'checkpoint.added': { resource: string; key: string };
  'checkpoint.removed': { resource: string; key: string };
  /** The owner's registry values were saved to the quorum. */
  'checkpoint.saved': { resource: string; key: string; node: string };
  /** The saved values were restored to the owner's registry. */
  'checkpoint.restored': { resource: string; key: string; node: string };
  /** A registry checkpoint could not be restored to the owner: V-8 (1024). */
  'checkpoint.notRestored': { resource: string; key: string; node: string };
  /** The Resource Monitor process terminated unexpectedly: V-40 (1146). */
  'monitor.died': { node: string };
  'computerObject.changed': { name: string; action: string };
  'computerObject.ticketRejected': { resource: string; name: string; node: string };
  'volume.checkStarted': { resource: string; group: string; node: string; volume: string };
  'exchange.drivePathMissing': { resource: string; group: string; node: string };
  'dns.recordAdded': { name: string; address: string };
  'dns.recordDeleted': { name: string };
  'wins.mappingDeleted': { name: string };
}
