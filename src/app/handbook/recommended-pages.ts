import type { CauseKind, DomainEvent, FaultKind, WeaknessId, World } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import type { PageId } from './pages.ts';

const pageByFault: Readonly<Record<string, PageId>> = {
  power: 'failover',
  cable: 'hardware',
  switch: 'hardware',
  nic: 'networks',
  gateway: 'networks',
  hang: 'heartbeat',
  cut: 'regroup',
  systemDisk: 'asr',
  webHang: 'balancing',
  serviceCrash: 'cluster-service',
  serviceHang: 'cluster-service',
  disk: 'requirements-storage',
  sick: 'resource-monitor',
  monitorCrash: 'resource-monitor',
  crash: 'restart',
  hangs: 'evs-checks',
  duplicateAddress: 'name-and-address',
  duplicateName: 'name-and-address',
  dns: 'name-and-address',
  passwordChanged: 'service-account',
  logDriveFull: 'log-drive',
  badPage: 'database-repair',
  storeDamaged: 'store-restore',
  logMissing: 'database-repair',
  mailLoop: 'log-drive',
  dataDriveFull: 'log-drive',
  storeLeftDismounted: 'store-backup',
  tapeDrive: 'store-backup',
  partialUpdate: 'rolling-upgrade',
  replay: 'transaction-logs',
  quorumFull: 'rescue',
  quorumLogCorrupt: 'rescue',
  quorumLogMissing: 'rescue',
} satisfies Record<FaultKind, PageId>;

const pageByCause: Readonly<Record<CauseKind, PageId>> = {
  powerLoss: 'failover',
  turnedOff: 'node-states',
  singlePowerFeed: 'hardware',
  cableUnplugged: 'hardware',
  hardwareFailure: 'hardware',
  systemDiskFailure: 'asr',
  lunMasking: 'hardware',
  diskFull: 'log-drive',
  networkPartition: 'network-partitioned',
  networkRole: 'networks',
  adapterSettings: 'requirements-networks',
  gatewayFailure: 'networks',
  dnsServerAddress: 'directory',
  dnsRegistration: 'name-and-address',
  duplicateAddress: 'name-and-address',
  duplicateName: 'name-and-address',
  windowsHang: 'heartbeat',
  clockSkew: 'directory',
  servicePassword: 'service-account',
  accountRights: 'service-account',
  clusterServiceStopped: 'cluster-service',
  nodePaused: 'node-states',
  quorumLog: 'rescue',
  possibleOwners: 'owners',
  restartPolicy: 'restart',
  kerberosDisabled: 'name-and-address',
  takenOffline: 'resource-states',
  processFailure: 'restart',
  exchangeMissing: 'before-exchange',
  exchangeVersion: 'rolling-upgrade',
  storeDismounted: 'storage-groups',
  logReplay: 'transaction-logs',
  backupFailure: 'store-backup',
  databaseCorruption: 'database-repair',
  logFileMissing: 'database-repair',
  mailLoop: 'log-drive',
  recoveryStorageGroup: 'recovery-storage-group',
  nlbStopped: 'balancing',
  sslWithoutCertificate: 'evs-settings',
};

const pageByWeakness: Readonly<Record<WeaknessId, PageId>> = {
  nodePaused: 'node-states',
  nodeOff: 'node-states',
  serviceStopped: 'cluster-service',
  exchangeMissing: 'before-exchange',
  exchangeVersion: 'rolling-upgrade',
  ownerExcluded: 'owners',
  protocolDisabled: 'evs-settings',
  singleFeed: 'hardware',
  singlePath: 'hardware',
  heartbeatsOff: 'networks',
  restartOff: 'restart',
  groupUnaffected: 'restart',
  failoverOff: 'failover-limits',
  failbackAtOnce: 'failback',
};

const pageByEvent: { readonly [Type in DomainEvent['type']]?: PageId } = {
  'cluster.created': 'building',
  'node.evicted': 'building',
  'group.failingOver': 'failover-minute',
  'group.failingBack': 'failback',
  'quorum.defended': 'arbitration',
  'quorum.lost': 'quorum',
  'quorum.changed': 'quorum',
  'evs.created': 'evs-resources',
  'evs.upgraded': 'rolling-upgrade',
  'exchange.noDirectory': 'directory',
  'exchange.groupsNotMounted': 'evs-limits',
  'goexchange.designated': 'goexchange',
  'goexchange.started': 'goexchange',
  'goexchange.failed': 'goexchange',
  'backup.made': 'backup',
  'storeBackup.failed': 'store-backup',
  'storeBackup.missed': 'store-backup',
  'logs.notTruncated': 'store-backup',
  'logs.deleted': 'transaction-logs',
  'logs.gapFound': 'store-restore',
  'database.restored': 'store-restore',
  'database.createdEmpty': 'recovery-storage-group',
  'database.merged': 'recovery-storage-group',
  'database.toolFinished': 'database-repair',
  'nlb.converging': 'convergence',
};

/**
 * Returns the pages for a case's causes, then for the run's weaknesses, faults and other events, and finally
 * best practices. The causes stay hidden while the run is in progress.
 */
export function recommendPagesForRun(world: World, weaknesses: readonly WeaknessId[]): readonly PageId[] {
  const events = eventsSinceRunStart(world.events);
  const { incident, outcome } = world.goal;
  const causes = outcome === 'running' ? [] : (incident?.causes ?? []);
  return [
    ...new Set<PageId>([
      ...causes.flatMap(({ kind, occurredAt }) => (occurredAt === null ? [] : pageByCause[kind])),
      ...weaknesses.map((weakness) => pageByWeakness[weakness]),
      ...events.flatMap((event) =>
        event.type === 'fault.struck' ? (pageByFault[event.data.faultKind] ?? []) : [],
      ),
      ...events.flatMap(({ type }) => pageByEvent[type] ?? []),
      'best-practice',
    ]),
  ];
}
