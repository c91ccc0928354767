/** The payload of each event that this subject logs. */
export interface WindowsEvents {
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
  /** A service pack was installed. It takes effect at the next restart. */
  'windows.servicePackInstalled': { node: string; pack: number };
  /** The clock was set or synchronized. `from` and `to` are milliseconds ahead of domain time. */
  'clock.set': { node: string; from: number; to: number };
  /** The computer joined the domain. Membership takes effect at the next restart (L-46). */
  'domain.joined': { node: string; domain: string };
  'account.created': { account: string };
  'account.changed': { account: string };
  'account.passwordReset': { account: string };
  'account.deleted': { account: string };
  'account.restored': { account: string };
  /** The account was added to a group. `where` is the domain or, for a local group, the computer. */
  'account.joinedGroup': { account: string; group: string; where: string };
  'account.leftGroup': { account: string; group: string; where: string };
  'account.rightGranted': { account: string; right: string; node: string };
  'account.rightTaken': { account: string; right: string; node: string };
  'account.loggedOn': { account: string; node: string };
  'account.loggedOff': { account: string; node: string };
  'job.started': { job: string; jobKind: string; node: string };
  'job.finished': { job: string; jobKind: string; node: string };
  'job.failed': { job: string; jobKind: string; node: string; reason: string };
  'policy.applied': { node: string };
  'policy.rightChanged': { policy: string; right: string; account: string; granted: boolean };
  'volume.repaired': { node: string; volume: string };
  'oldServer.shutDown': { address: string };
  'scanner.started': { node: string };
  'scanner.stopped': { node: string };
  'scanner.uninstalled': { node: string };
  'offloading.disabled': { node: string };
}
