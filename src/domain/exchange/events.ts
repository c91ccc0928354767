import type { ServerRole } from '../windows/directory-roles.ts';

/** The payload of each event that this subject logs. */
export interface ExchangeEvents {
  /** An Exchange administrative role was delegated to the account, or removed if `role` is `none` (E-35). */
  'account.exchangeRoleSet': { account: string; role: string };
  'account.addressAssigned': { account: string; evs: string };
  /** An Exchange resource could not be brought online: V-73 (MSExchangeCluster 1003). */
  'exchange.onlineFailed': { resource: string; node: string };
  /** An Exchange service terminated unexpectedly: V-51 (7031). */
  'exchange.serviceDied': { resource: string; node: string };
  /** An Exchange resource failed its IsAlive check: V-74 (1005). */
  'exchange.checkFailed': { resource: string; node: string };
  /** The System Attendant could not start because no domain controller responds: V-85 (2114). */
  'exchange.noDirectory': { resource: string; node: string };
  /** Storage groups were not mounted because the node has reached its limit: V-76 (9518). */
  'exchange.groupsNotMounted': { evs: string; node: string; groups: number };
  'exchange.installed': { node: string; path: string };
  /** Exchange was uninstalled. `last` means from the last node, which removes its resource types (E-71). */
  'exchange.removed': { node: string; last: boolean };
  /** Setup replaced the Exchange 2000 program files (E-77). */
  'exchange.upgraded': { node: string; path: string };
  /** Setup saved the selected options to an answer file instead of installing. */
  'exchange.answersRecorded': { node: string; file: string };
  'exchange.servicePackInstalled': { node: string; pack: number };
  'exchange.versionMismatch': {
    resource: string;
    group: string;
    node: string;
    evs: string;
    nodeBuild: string;
    serverBuild: string;
  };
  'exchange.notInDomainServers': { resource: string; group: string; node: string };
  'exchange.serverNotInDirectory': { resource: string; group: string; node: string };
  /**
   * A running server cannot reach any domain controller (O-52, O-53). `again` marks a repeated report. Logged
   * as V-85 (2102, 2103, 2104, 9154).
   */
  'directory.silent': { resource: string; node: string; again: boolean; hasCatalogs?: boolean };
  /** Rediscovery also failed to find a domain controller (O-55, O-56). Logged as V-85 (2102, 2114). */
  'directory.notFound': { resource: string; node: string };
  /** Exchange found a domain controller again after an outage (O-58). Logged as V-85 (2081). */
  'directory.found': { resource: string; node: string };
  'directory.controllerUnsuitable': { resource: string; node: string; controller: string };
  'directory.accessDenied': { resource: string; node: string; isStarting: boolean };
  'storageGroup.created': { server: string; storageGroup: string };
  /** The storage group was deleted. `path` is the folder in which its logs remain. */
  'storageGroup.deleted': { server: string; storageGroup: string; path: string };
  'store.created': { server: string; storageGroup: string; store: string };
  'store.mounted': { server: string; storageGroup: string; store: string };
  'store.dismounted': { server: string; storageGroup: string; store: string };
  /** The store was deleted. `path` is its database file, which remains on disk. */
  'store.deleted': { server: string; storageGroup: string; store: string; path: string };
  'store.publicStoreChanged': { server: string; store: string; publicServer: string };
  /** Stores lost access to their files. `path` is the first inaccessible path. */
  'store.pathLost': { server: string; path: string; stores: number };
  'store.memoryFragmented': { node: string };
  'store.outOfMemory': { evs: string; group: string; node: string };
  /** The server took over a role, such as routing group master (E-68). */
  'server.roleTaken': { server: string; serverRole: ServerRole };
  'server.monitoringChanged': { server: string };
  'publicFolders.moved': { server: string; toServer: string };
  /** A database or its logs were moved to `path`. */
  'database.moved': { server: string; store: string; path: string };
  /** A mailbox move ended. `left` counts the mailboxes not moved, and `items` the skipped corrupt items. */
  'mailboxes.moved': { server: string; toServer: string; moved: number; left: number; items: number };
  'protocol.changed': { server: string; protocol: string };
  /** The protocol log remains on the previous owner's local drive (E-73). */
  'protocol.logLeftBehind': { server: string; from: string; to: string };
  'protocol.metabaseOverwritten': { server: string; group: string };
  /** An SSL certificate was installed on the node (E-75). */
  'certificate.installed': { node: string };
  'evs.created': { evs: string; group: string };
  /** A server object left in Active Directory was reused (A-17, E-70). */
  'evs.reused': { evs: string; group: string };
  /** The Exchange Virtual Server was removed, along with its Active Directory object (E-69). */
  'evs.removed': { evs: string; group: string };
  /** The virtual server was upgraded from Exchange 2000 to Exchange 2003 (E-77). */
  'evs.upgraded': { evs: string; group: string };
  'evs.servicePackApplied': { evs: string; node: string; pack: number };
  'evs.upgradeBlocked': { evs: string; node: string };
  /** The database files for these mailboxes were permanently lost. */
  'mail.destroyed': { evs: string; mailboxes: number };
  'owa.nameChanged': { name: string };
  'frontEnd.requestRefused': { evs: string; members: string };
  'iis.restarted': { node: string };
  'scanner.installed': { node: string };
  'monitoring.mtaStopped': { node: string };
}
