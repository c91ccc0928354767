import type { ServerRole } from '../windows/directory-roles.ts';

/**
 * Maps each event type to its payload. Payloads use names instead of IDs because they appear in messages.
 * Numbers in parentheses are Windows event IDs.
 */
export interface DomainEventData {
  'cable.connected': { from: string; to: string; cableKind: string };
  'cable.disconnected': { from: string; to: string; cableKind: string };
  'device.placed': { device: string; model: string; rack: string; unit: number };
  'device.removed': { device: string };
  'card.fitted': { device: string; slot: number; card: string };
  'card.removed': { device: string; slot: number; card: string };
  'scsi.idSet': { port: string; id: number };
  'scsi.terminated': { port: string };
  'scsi.notTerminated': { port: string };
  /** T-17. */
  'zones.set': { device: string; count: number };
  'disk.masked': { disk: number; nodes: string };
  'disk.unmasked': { disk: number };
  /** T-18. */
  'portal.set': { port: string; address: string };
  'portal.added': { node: string; address: string };
  'portal.removed': { node: string; address: string };
  'target.loggedOn': { node: string; target: string };
  'target.loggedOff': { node: string; target: string };
  'target.forgotten': { node: string; target: string };
  'device.poweredOn': { device: string };
  'device.poweredOff': { device: string };
  /** Windows has finished starting. */
  'computer.started': { node: string; unexpectedShutdown: boolean };
  'computer.shutDown': { node: string };
  /** The computer lost power or was forced off without a clean shutdown. */
  'computer.died': { node: string };
  /** Windows stopped responding, and the computer must be power-cycled. */
  'computer.hung': { node: string };
  'computer.systemDiskFailed': { node: string };
  /** The web service stopped responding (B-21). */
  'computer.webHung': { node: string };
  /** The system disk has no operating system. */
  'computer.noSystem': { node: string };
  'computer.systemDiskReplaced': { node: string };
  /** Windows was reinstalled and has no domain or cluster configuration. */
  'computer.reinstalled': { node: string };
  /** The backup media was written. The ASR floppy disk is written separately. */
  'backup.made': { node: string; backupKind: string; media: string };
  'backup.floppyWritten': { node: string };
  /** The computer was restored from a backup. */
  'backup.restored': { node: string; backupKind: string };
  /** A device joined or left the Fibre Channel loop, which pauses all traffic on it (T-16). */
  'loop.initialising': { device: string };
  'loop.ready': { device: string };
  /**
   * A teamed adapter lost or regained its link. Another adapter carries the traffic in the meantime (W-36).
   */
  'team.linkDown': { node: string; connection: string; port: string };
  'team.linkUp': { node: string; connection: string; port: string };
  'team.formed': { node: string; connection: string; adapters: string };
  'team.dissolved': { node: string; connection: string };
  'link.up': { port: string };
  'link.down': { port: string };
  'connection.configured': { node: string; connection: string; address: string };
  'connection.enabled': { node: string; connection: string };
  'connection.disabled': { node: string; connection: string };
  /** `connection` is now first in the binding order (W-37). */
  'connection.orderChanged': { node: string; connection: string };
  /** Windows disabled the connection because of a duplicate address on the segment: V-54 (4199). */
  'connection.addressConflict': { node: string; connection: string; address: string };
  /** Windows Setup finished and is restarting the computer (L-1 to L-4). */
  'windows.installed': { node: string; edition: string };
  /** The clock was set or synchronized. `from` and `to` are milliseconds ahead of domain time. */
  'clock.set': { node: string; from: number; to: number };
  /** F-31, V-61 (36). */
  'clock.skewed': { node: string; minutes: number };
  /** The service pack takes effect at the next restart. */
  'windows.servicePackInstalled': { node: string; pack: number };
  /** Domain membership takes effect at the next restart (L-46). */
  'domain.joined': { node: string; domain: string };
  'disk.initialised': { disk: number };
  'disk.madeBasic': { disk: number };
  'disk.madeMbr': { disk: number };
  'disk.madeDynamic': { disk: number };
  /** `volume` is a drive such as `S:` or a mount point path. */
  'volume.formatted': { disk: number; volume: string; label: string };
  'volume.deleted': { disk: number; volume: string };
  'volume.converted': { disk: number; volume: string };
  /** Several computers wrote to the volume (L-41, L-56). Each of them logs V-57 (55). */
  'volume.corrupted': { node: string; disk: number; volume: string };
  /** L-14. */
  'volume.mounted': { disk: number; path: string };
  'volume.unmounted': { disk: number; path: string };
  /** The volume keeps its data; L-14. */
  'volume.letterRemoved': { disk: number; letter: string; node: string };
  'account.created': { account: string };
  'account.changed': { account: string };
  'account.passwordReset': { account: string };
  'account.deleted': { account: string };
  /** `where` is the domain or, for a local group, the computer. */
  'account.joinedGroup': { account: string; group: string; where: string };
  'account.leftGroup': { account: string; group: string; where: string };
  'account.rightGranted': { account: string; right: string; node: string };
  'account.rightTaken': { account: string; right: string; node: string };
  'account.loggedOn': { account: string; node: string };
  'account.loggedOff': { account: string; node: string };
  /** A `role` of `none` means that the account's role was removed (E-35). */
  'account.exchangeRoleSet': { account: string; role: string };
  'job.started': { job: string; jobKind: string; node: string };
  'job.finished': { job: string; jobKind: string; node: string };
  'job.failed': { job: string; jobKind: string; node: string; reason: string };
  'cluster.created': { cluster: string; node: string };
  /** V-23 (1061). */
  'cluster.formed': { cluster: string; node: string };
  /** V-23 (1062). */
  'node.joined': { cluster: string; node: string };
  'node.stateChanged': { node: string; from: string; to: string };
  /** V-38 (1135). */
  'node.removed': { node: string; on: string };
  'node.evicted': { node: string };
  /** The node discovered at startup that it was evicted, and cleared its cluster configuration (N-32a). */
  'node.cleanedUp': { node: string };
  /** The last node was removed (N-32). */
  'cluster.removed': { cluster: string; node: string };
  /** V-3 (1009). */
  'node.couldNotJoinOrForm': { node: string };
  /** V-26 (1070). */
  'node.joinFailed': { node: string };
  /** V-29 (1079). */
  'node.cannotReachMembers': { node: string };
  /** A regroup excluded the node (W-25). Logged as V-2 (1006) and V-27 (1073). */
  'node.poisoned': { node: string };
  /** V-50 (7000, 7013), V-53 (5719). */
  'service.logonFailed': { node: string; wrongPassword: boolean };
  /** The service account lacks required rights (F-26, L-47, L-48). Logged as V-50 (7000). */
  'service.rightsMissing': { node: string; account: string; rights: string };
  /** The watchdog terminated an unresponsive Cluster service (N-34, N-36). */
  'service.hung': { node: string };
  'service.stopped': { node: string; orderly: boolean };
  /** V-33 (1123). */
  'network.communicationLost': { node: string; network: string; on: string };
  /** V-32 (1122). */
  'network.communicationRegained': { node: string; network: string; on: string };
  /** V-34 (1126). */
  'interface.unreachable': { node: string; network: string; on: string };
  /** V-35 (1127). */
  'interface.failed': { node: string; network: string; on: string };
  'interface.up': { node: string; network: string; on: string };
  /** V-37 (1130). */
  'network.down': { network: string; on: string };
  /** A network is found when its subnet gains its first adapter, and is gone when it loses its last (I-1). */
  'network.found': { network: string };
  'network.gone': { network: string };
  /** V-36 (1129). */
  'network.partitioned': { network: string; on: string };
  'regroup.stage': { stage: string };
  'quorum.challenged': { challenger: string; defender: string };
  'quorum.defended': { owner: string; challenger: string };
  'quorum.acquired': { owner: string };
  /** V-12 (1038). */
  'quorum.lost': { node: string };
  'quorum.changed': { resource: string; node: string };
  /** V-5 (1019), V-41 (1147, 1148). */
  'quorum.logUnusable': { node: string; missing: boolean };
  /** V-4 (1016), V-6 (1021), V-30 (1080). */
  'quorum.full': { node: string };
  /** V-7 (1022), V-1 (1000). */
  'quorum.fullAtStart': { node: string };
  /** V-43 (1177). */
  'node.quorumLost': { node: string };
  'group.created': { group: string };
  'group.deleted': { group: string };
  'resource.created': { resource: string; resourceType: string; group: string };
  'resource.deleted': { resource: string };
  'resource.stateChanged': { resource: string; group: string; node: string; from: string; to: string };
  /** The resource's dependencies are online, and it has begun to start. */
  'resource.starting': { resource: string; group: string; node: string };
  'registry.valueSet': { node: string; key: string; name: string };
  'checkpoint.added': { resource: string; key: string };
  'checkpoint.removed': { resource: string; key: string };
  /** The owner's registry values were saved to the quorum. */
  'checkpoint.saved': { resource: string; key: string; node: string };
  /** The saved values were restored to the owner's registry. */
  'checkpoint.restored': { resource: string; key: string; node: string };
  /** V-8 (1024). */
  'checkpoint.notRestored': { resource: string; key: string; node: string };
  /** V-40 (1146). */
  'monitor.died': { node: string };
  /** V-19 (1052). */
  'resource.duplicateName': { resource: string; group: string; node: string; name: string };
  /** V-45 (1196). */
  'resource.dnsNotRegistered': { resource: string; group: string; node: string; required: boolean };
  /** Logged as V-48 (1211), plus V-44 (1194) for a new computer object or V-47 (1207) for an existing one. */
  'resource.noComputerObject': { resource: string; group: string; node: string; existed: boolean };
  /** A computer object with this name exists, but Kerberos is disabled on the resource (O-7). */
  'resource.kerberosMissing': { resource: string; group: string; node: string; name: string };
  /** V-18 (1051): the name could not be registered with either NetBIOS or DNS. */
  'resource.nowhereToRegister': { resource: string; group: string; node: string };
  /** V-28 (1077). */
  'resource.interfaceFailed': { resource: string; group: string; node: string };
  /** V-15: the IP address (1047) or subnet mask (1046) is invalid. */
  'resource.addressInvalid': { resource: string; group: string; node: string; part: 'address' | 'mask' };
  /** V-15 (1048). */
  'resource.adapterInvalid': { resource: string; group: string; node: string };
  /** V-20: the share could not be created (1053) or failed a health check (1055). */
  'resource.shareFailed': { resource: string; group: string; node: string; made: boolean };
  /** L-15 (1183): the disk is online but is not accessible through its mount point. */
  'resource.mountPointInvalid': { resource: string; group: string; node: string; path: string };
  /** V-9 (1034), V-10 (1035). */
  'resource.diskNotFound': { resource: string; group: string; node: string };
  /** V-12 (1038), V-55 (15). */
  'resource.reservationLost': { resource: string; group: string; node: string };
  /** V-25 (1069). */
  'resource.failed': { resource: string; group: string; node: string; reason: string };
  /** V-39 (1145). */
  'resource.timedOut': { resource: string; node: string };
  /** V-16 (1049). */
  'resource.duplicateAddress': { resource: string; node: string; address: string };
  /** V-73 (MSExchangeCluster 1003). */
  'exchange.onlineFailed': { resource: string; node: string };
  /** V-51 (7031). */
  'exchange.serviceDied': { resource: string; node: string };
  /** V-74 (1012). */
  'exchange.checkFailed': { resource: string; node: string };
  /** V-85 (2114). */
  'exchange.noDirectory': { resource: string; node: string };
  /**
   * A running server cannot reach any domain controller (O-52, O-53). `again` marks a repeated report. Logged
   * as V-85 (2102, 2103, 2104, 9154).
   */
  'directory.silent': { resource: string; node: string; again: boolean };
  /** Rediscovery also failed to find a domain controller (O-55, O-56). Logged as V-85 (2102, 2114). */
  'directory.notFound': { resource: string; node: string };
  /** O-58, V-85 (2081). */
  'directory.found': { resource: string; node: string };
  /** V-82 (428), V-77 (9519). */
  'exchange.logDriveFull': { evs: string; node: string };
  /** V-76 (9518). */
  'exchange.groupsNotMounted': { evs: string; node: string; groups: number };
  'exchange.remounted': { evs: string; node: string };
  'storageGroup.created': { server: string; storageGroup: string };
  'store.created': { server: string; storageGroup: string; store: string };
  'store.mounted': { server: string; storageGroup: string; store: string };
  'store.dismounted': { server: string; storageGroup: string; store: string };
  /** `path` is the database file, which remains on disk. */
  'store.deleted': { server: string; storageGroup: string; store: string; path: string };
  /** `path` is the folder in which the logs remain. */
  'storageGroup.deleted': { server: string; storageGroup: string; path: string };
  'store.publicStoreChanged': { server: string; store: string; publicServer: string };
  /** E-68. */
  'server.roleTaken': { server: string; serverRole: ServerRole };
  'publicFolders.moved': { server: string; toServer: string };
  /** `path` is the first inaccessible path. */
  'store.pathLost': { server: string; path: string; stores: number };
  /** `path` is the new location of the database or logs. */
  'database.moved': { server: string; store: string; path: string };
  /** `left` counts the mailboxes that were not moved, and `items` counts the skipped corrupt items. */
  'mailboxes.moved': { server: string; toServer: string; moved: number; left: number; items: number };
  'protocol.changed': { server: string; protocol: string };
  /** The protocol log remains on the previous owner's local drive (E-73). */
  'protocol.logLeftBehind': { server: string; from: string; to: string };
  'server.monitoringChanged': { server: string };
  /** E-75. */
  'certificate.installed': { node: string };
  /** V-42 (1154). */
  'group.failingBack': { group: string; from: string; to: string };
  /** V-42 (1153). */
  'group.failingOver': { group: string; from: string; to: string };
  'group.moving': { group: string; from: string; to: string };
  /** V-46 (1200, 1201, 1203, 1204, 1205). */
  'group.bringingOnline': { group: string; node: string };
  'group.online': { group: string; node: string };
  'group.takingOffline': { group: string; node: string };
  'group.offline': { group: string; node: string };
  'group.failed': { group: string; node: string };
  'exchange.installed': { node: string; path: string };
  /** `last` means that no other node has Exchange, so its resource types were also removed (E-71). */
  'exchange.removed': { node: string; last: boolean };
  /** Setup replaced the Exchange 2000 program files (E-77). */
  'exchange.upgraded': { node: string; path: string };
  /** Setup saved the selected options to an answer file instead of installing. */
  'exchange.answersRecorded': { node: string; file: string };
  'evs.created': { evs: string; group: string };
  'nlb.created': { nlb: string; address: string };
  'nlb.addressesChanged': { nlb: string; addresses: number };
  'nlb.hostAdded': { nlb: string; node: string };
  'nlb.hostRemoved': { nlb: string; node: string };
  'nlb.hostControlled': { node: string; action: string };
  'nlb.portControlled': { node: string; action: string; port: number | 'all' };
  'nlb.converging': { nlb: string };
  'nlb.converged': { nlb: string; hosts: number };
  /** GX-43. */
  'goexchange.designated': { node: string; evs: string };
  'goexchange.removed': { node: string };
  'goexchange.revoked': { node: string };
  /** GX-24. */
  'goexchange.announced': { node: string; job: string; users: number; minutes: number };
  'goexchange.started': { node: string; job: string; evs: string };
  'goexchange.completed': { node: string; job: string; evs: string };
  'goexchange.failed': { node: string; job: string; evs: string; maintenanceResult: string };
  /** GX-6. */
  'goexchange.missed': { node: string; job: string };
  'mail.waits': { evs: string };
  'mail.flows': { evs: string };
  /** A server object left in Active Directory was reused (A-17, E-70). */
  'evs.reused': { evs: string; group: string };
  /** E-69. */
  'evs.removed': { evs: string; group: string };
  /** E-77. */
  'evs.upgraded': { evs: string; group: string };
  'users.connected': { evs: string; users: number };
  /** The database files for these mailboxes were permanently lost. */
  'mail.destroyed': { evs: string; mailboxes: number };
  'users.lost': { evs: string; users: number };
  'users.restored': { evs: string; users: number; minutes: number };
  'risk.began': { reasons: string };
  'risk.ended': { minutes: number };
  'fault.struck': { fault: string; faultKind: string; hit: string };
  'fault.healed': { fault: string; hit: string };
  /** A transient fault ended without intervention. */
  'fault.passed': { fault: string; hit: string };
  /** `fault` identifies the colleague's action as a cause in the ledger. */
  'colleague.acted': { fault: string; command: string };
  'technician.called': { faultKind: string; hit: string; minutes: number };
  'technician.mended': { faultKind: string; hit: string };
  'technician.foundNothing': { faultKind: string; hit: string };
  'command.accepted': { seq: number; command: string };
  'command.refused': { seq: number; command: string; reason: string };
  'objective.met': { objective: string };
  'level.ended': { outcome: string };
}

export type DomainEventType = keyof DomainEventData;
