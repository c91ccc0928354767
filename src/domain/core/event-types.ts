import type { ServerRole } from '../windows/directory-roles.ts';
import type { DatabaseEventDataByType } from './database-event-types.ts';
import type { DirectoryEventDataByType } from './directory-event-types.ts';
import type { DiskEventDataByType } from './disk-event-types.ts';
import type { NameAndSoftwareEventDataByType } from './name-and-software-event-types.ts';

/**
 * Maps each event type to its payload. Payloads use names instead of IDs because they appear in messages.
 * Numbers in parentheses are Windows event IDs.
 */
export interface DomainEventDataByType
  extends DatabaseEventDataByType,
    NameAndSoftwareEventDataByType,
    DiskEventDataByType,
    DirectoryEventDataByType {
  'cable.connected': { from: string; to: string; cableKind: string };
  'cable.disconnected': { from: string; to: string; cableKind: string };
  'device.placed': { device: string; model: string; rack: string; unit: number };
  'device.removed': { device: string };
  'card.fitted': { device: string; slot: number; card: string };
  'card.removed': { device: string; slot: number; card: string };
  'scsi.idSet': { port: string; id: number };
  'scsi.terminated': { port: string };
  'scsi.notTerminated': { port: string };
  /** A Fibre Channel switch's zones were replaced (T-17). */
  'zones.set': { device: string; count: number };
  'disk.masked': { disk: number; nodes: string };
  'disk.unmasked': { disk: number };
  /** A storage array's iSCSI port was given an IP address (T-18). */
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
  /** The computer's clock is too far off for Kerberos authentication (F-31). Logged as V-61 (36). */
  'clock.skewed': { node: string; minutes: number };
  /** A service pack was installed. It takes effect at the next restart. */
  'windows.servicePackInstalled': { node: string; pack: number };
  /** The computer joined the domain. Membership takes effect at the next restart (L-46). */
  'domain.joined': { node: string; domain: string };
  'disk.initialised': { disk: number };
  'disk.madeBasic': { disk: number };
  'disk.madeMbr': { disk: number };
  'disk.madeDynamic': { disk: number };
  /** A volume was formatted. `volume` is a drive such as `S:` or a mount point path. */
  'volume.formatted': { disk: number; volume: string; label: string };
  'volume.deleted': { disk: number; volume: string };
  'volume.converted': { disk: number; volume: string };
  /** Several computers wrote to the volume (L-41, L-56). Each of them logs V-57 (55). */
  'volume.corrupted': { node: string; disk: number; volume: string };
  /** The volume was mounted in a folder on another disk (L-14). */
  'volume.mounted': { disk: number; path: string };
  'volume.unmounted': { disk: number; path: string };
  /** The drive letter was removed, and the volume keeps its data (L-14). */
  'volume.letterRemoved': { disk: number; letter: string; node: string };
  'account.created': { account: string };
  'account.changed': { account: string };
  'account.passwordReset': { account: string };
  'account.deleted': { account: string };
  /** The account was added to a group. `where` is the domain or, for a local group, the computer. */
  'account.joinedGroup': { account: string; group: string; where: string };
  'account.leftGroup': { account: string; group: string; where: string };
  'account.rightGranted': { account: string; right: string; node: string };
  'account.rightTaken': { account: string; right: string; node: string };
  'account.loggedOn': { account: string; node: string };
  'account.loggedOff': { account: string; node: string };
  /** An Exchange administrative role was delegated to the account, or removed if `role` is `none` (E-35). */
  'account.exchangeRoleSet': { account: string; role: string };
  'job.started': { job: string; jobKind: string; node: string };
  'job.finished': { job: string; jobKind: string; node: string };
  'job.failed': { job: string; jobKind: string; node: string; reason: string };
  'cluster.created': { cluster: string; node: string };
  /** The node formed the cluster as its first active member: V-23 (1061). */
  'cluster.formed': { cluster: string; node: string };
  /** The node joined the running cluster: V-23 (1062). */
  'node.joined': { cluster: string; node: string };
  'node.stateChanged': { node: string; from: string; to: string };
  /** A regroup removed `node` from the active membership. `on` is the node that logs it: V-38 (1135). */
  'node.removed': { node: string; on: string };
  'node.evicted': { node: string };
  /** The node discovered at startup that it was evicted, and cleared its cluster configuration (N-32a). */
  'node.cleanedUp': { node: string };
  /** The last node was removed (N-32). */
  'cluster.removed': { cluster: string; node: string };
  /** The Cluster service could neither join nor form a cluster: V-3 (1009). */
  'node.couldNotJoinOrForm': { node: string };
  /** The node reached a member but could not join: V-26 (1070). */
  'node.joinFailed': { node: string };
  /** The node cannot join because no member is reachable over an internal network: V-29 (1079). */
  'node.cannotReachMembers': { node: string };
  /** A regroup excluded the node (W-25). Logged as V-2 (1006) and V-27 (1073). */
  'node.poisoned': { node: string };
  /** The Cluster service could not log on: V-50 (7000, 7013), V-53 (5719). */
  'service.logonFailed': { node: string; wrongPassword: boolean };
  /** The service account lacks required rights (F-26, L-47, L-48). Logged as V-50 (7000). */
  'service.rightsMissing': { node: string; account: string; rights: string };
  /** The watchdog terminated an unresponsive Cluster service (N-34, N-36). */
  'service.hung': { node: string };
  'service.stopped': { node: string; orderly: boolean };
  /** Node `on` lost communication with `node` over this network: V-33 (1123). */
  'network.communicationLost': { node: string; network: string; on: string };
  /** Node `on` can communicate with `node` over this network again: V-32 (1122). */
  'network.communicationRegained': { node: string; network: string; on: string };
  /** At least one other node cannot reach the node's interface: V-34 (1126). */
  'interface.unreachable': { node: string; network: string; on: string };
  /** The node's interface on this network failed: V-35 (1127). */
  'interface.failed': { node: string; network: string; on: string };
  'interface.up': { node: string; network: string; on: string };
  /** The whole cluster network is down: V-37 (1130). */
  'network.down': { network: string; on: string };
  /** A network is found when its subnet gains its first adapter, and is gone when it loses its last (I-1). */
  'network.found': { network: string };
  'network.gone': { network: string };
  'network.roleChanged': { network: string; networkRole: string };
  /** Some nodes cannot reach each other over this network: V-36 (1129). */
  'network.partitioned': { network: string; on: string };
  'regroup.stage': { stage: string };
  'quorum.challenged': { challenger: string; defender: string };
  'quorum.defended': { owner: string; challenger: string };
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
  /** The node's Cluster service terminated because it lost quorum or arbitration: V-43 (1177). */
  'node.quorumLost': { node: string };
  'group.created': { group: string };
  'group.deleted': { group: string };
  'resource.created': { resource: string; resourceType: string; group: string };
  'resource.deleted': { resource: string };
  /** The list of possible owners changed. `nodes` is the new list, separated by commas. */
  'resource.ownersChanged': { resource: string; nodes: string };
  /** The resource's RestartAction property changed. */
  'resource.restartActionChanged': { resource: string; restartAction: string };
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
  /** A registry checkpoint could not be restored to the owner: V-8 (1024). */
  'checkpoint.notRestored': { resource: string; key: string; node: string };
  /** The Resource Monitor process terminated unexpectedly: V-40 (1146). */
  'monitor.died': { node: string };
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
  /** An Exchange resource could not be brought online: V-73 (MSExchangeCluster 1003). */
  'exchange.onlineFailed': { resource: string; node: string };
  /** An Exchange service terminated unexpectedly: V-51 (7031). */
  'exchange.serviceDied': { resource: string; node: string };
  /** An Exchange resource failed its IsAlive check: V-74 (1012). */
  'exchange.checkFailed': { resource: string; node: string };
  /** The System Attendant could not start because no domain controller responds: V-85 (2114). */
  'exchange.noDirectory': { resource: string; node: string };
  /**
   * A running server cannot reach any domain controller (O-52, O-53). `again` marks a repeated report. Logged
   * as V-85 (2102, 2103, 2104, 9154).
   */
  'directory.silent': { resource: string; node: string; again: boolean; hasCatalogs?: boolean };
  /** Rediscovery also failed to find a domain controller (O-55, O-56). Logged as V-85 (2102, 2114). */
  'directory.notFound': { resource: string; node: string };
  /** Exchange found a domain controller again after an outage (O-58). Logged as V-85 (2081). */
  'directory.found': { resource: string; node: string };
  /** A full log drive took a storage group's databases offline: V-82 (428), V-77 (9519). */
  'exchange.logDriveFull': { evs: string; node: string };
  /** Storage groups were not mounted because the node has reached its limit: V-76 (9518). */
  'exchange.groupsNotMounted': { evs: string; node: string; groups: number };
  'exchange.remounted': { evs: string; node: string };
  'storageGroup.created': { server: string; storageGroup: string };
  'store.created': { server: string; storageGroup: string; store: string };
  'store.mounted': { server: string; storageGroup: string; store: string };
  'store.dismounted': { server: string; storageGroup: string; store: string };
  /** The store was deleted. `path` is its database file, which remains on disk. */
  'store.deleted': { server: string; storageGroup: string; store: string; path: string };
  /** The storage group was deleted. `path` is the folder in which its logs remain. */
  'storageGroup.deleted': { server: string; storageGroup: string; path: string };
  'store.publicStoreChanged': { server: string; store: string; publicServer: string };
  /** The server took over a role, such as routing group master (E-68). */
  'server.roleTaken': { server: string; serverRole: ServerRole };
  'publicFolders.moved': { server: string; toServer: string };
  /** Stores lost access to their files. `path` is the first inaccessible path. */
  'store.pathLost': { server: string; path: string; stores: number };
  /** A database or its logs were moved to `path`. */
  'database.moved': { server: string; store: string; path: string };
  /** A mailbox move ended. `left` counts the mailboxes not moved, and `items` the skipped corrupt items. */
  'mailboxes.moved': { server: string; toServer: string; moved: number; left: number; items: number };
  'protocol.changed': { server: string; protocol: string };
  /** The protocol log remains on the previous owner's local drive (E-73). */
  'protocol.logLeftBehind': { server: string; from: string; to: string };
  'server.monitoringChanged': { server: string };
  /** An SSL certificate was installed on the node (E-75). */
  'certificate.installed': { node: string };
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
  'exchange.installed': { node: string; path: string };
  /** Exchange was uninstalled. `last` means from the last node, which removes its resource types (E-71). */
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
  /** `members` lists the converged hosts, separated by commas. Older saves do not have it. */
  'nlb.converged': { nlb: string; hosts: number; members?: string; defaultHost?: string };
  /** The host's last connection closed after a drainstop, and the host stopped (B-24). */
  'nlb.drained': { node: string };
  /** GOexchange on the node was licensed for this EVS (GX-43). */
  'goexchange.designated': { node: string; evs: string };
  'goexchange.removed': { node: string };
  'goexchange.revoked': { node: string };
  /** Users were notified of a maintenance job that starts in `minutes` (GX-24). */
  'goexchange.announced': { node: string; job: string; users: number; minutes: number };
  'goexchange.started': { node: string; job: string; evs: string };
  'goexchange.completed': { node: string; job: string; evs: string };
  'goexchange.failed': { node: string; job: string; evs: string; maintenanceResult: string };
  /** A scheduled job did not start because the node was down or busy (GX-6). */
  'goexchange.missed': { node: string; job: string };
  'mail.waits': { evs: string };
  'mail.flows': { evs: string };
  /** A server object left in Active Directory was reused (A-17, E-70). */
  'evs.reused': { evs: string; group: string };
  /** The Exchange Virtual Server was removed, along with its Active Directory object (E-69). */
  'evs.removed': { evs: string; group: string };
  /** The virtual server was upgraded from Exchange 2000 to Exchange 2003 (E-77). */
  'evs.upgraded': { evs: string; group: string };
  'evs.servicePackApplied': { evs: string; node: string; pack: number };
  'evs.upgradeBlocked': { evs: string; node: string };
  'exchange.servicePackInstalled': { node: string; pack: number };
  'exchange.versionMismatch': {
    resource: string;
    group: string;
    node: string;
    evs: string;
    nodeBuild: string;
    serverBuild: string;
  };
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
  /** A scripted colleague ran a command. `fault` identifies the action as a cause in the ledger. */
  'colleague.acted': { fault: string; command: string };
  'technician.called': { faultKind: string; hit: string; minutes: number };
  'technician.mended': { faultKind: string; hit: string };
  'technician.foundNothing': { faultKind: string; hit: string };
  'command.accepted': { seq: number; command: string };
  'command.refused': { seq: number; command: string; reason: string };
  'objective.met': { objective: string };
  'incident.resolved': { minutes: number };
  'level.ended': { outcome: string };
}

export type DomainEventType = keyof DomainEventDataByType;
