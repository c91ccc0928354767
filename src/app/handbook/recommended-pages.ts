import type { CauseKind, DomainEvent, IncidentCause, WeaknessId, World } from '#domain';
import { listUnsafeActs } from '#domain';
import { eventsSinceRunStart, findFaultSpec } from '#domain/selectors';
import { handbookPages, type PageId } from './pages.ts';

function findPageForFault(kind: string): PageId | undefined {
  const page = findFaultSpec(kind)?.handbookPage;
  return handbookPages.find(({ id }) => id === page)?.id;
}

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
  dnsRegistration: 'dns-and-wins',
  duplicateAddress: 'name-and-address',
  duplicateName: 'name-and-address',
  windowsHang: 'heartbeat',
  clockSkew: 'directory',
  servicePassword: 'service-account',
  accountRights: 'service-account',
  computerObject: 'computer-objects',
  groupPolicy: 'group-policy',
  exchangeGroups: 'directory-access',
  directoryAccess: 'directory-access',
  controllerRestart: 'directory-access',
  dirtyVolume: 'dirty-volumes',
  diskSignature: 'disk-signatures',
  driveLetter: 'disk-signatures',
  staticWins: 'dns-and-wins',
  subnetMask: 'dns-and-wins',
  firewall: 'node-software',
  filterDriver: 'node-software',
  offloading: 'node-software',
  memoryFragmented: 'node-software',
  hostHeader: 'host-headers',
  nlbNetwork: 'nlb-switches',
  falseAlarm: 'node-software',
  dnsRecord: 'dns-and-wins',
  dnsServer: 'dns-and-wins',
  serviceDisabled: 'node-software',
  clusterServiceStopped: 'cluster-service',
  nodePaused: 'node-states',
  quorumLog: 'rescue',
  possibleOwners: 'owners',
  restartPolicy: 'restart',
  kerberosDisabled: 'computer-objects',
  takenOffline: 'resource-states',
  processFailure: 'restart',
  exchangeMissing: 'before-exchange',
  exchangeVersion: 'service-packs',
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

/** The page about full disks covers Exchange's drives, and not the quorum disk. */
const getPageForCause = ({ kind, components }: IncidentCause): PageId =>
  kind === 'diskFull' && components.includes('Cluster Group') ? 'quorum' : pageByCause[kind];

const pageByWeakness: Readonly<Record<WeaknessId, PageId>> = {
  nodePaused: 'node-states',
  nodeOff: 'node-states',
  serviceStopped: 'cluster-service',
  exchangeMissing: 'before-exchange',
  exchangeVersion: 'service-packs',
  ownerExcluded: 'owners',
  protocolDisabled: 'evs-settings',
  singleFeed: 'hardware',
  singlePath: 'hardware',
  heartbeatsOff: 'networks',
  restartOff: 'restart',
  groupUnaffected: 'restart',
  failoverOff: 'failover-limits',
  noAntiAffinity: 'anti-affinity',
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
  'evs.servicePackApplied': 'service-packs',
  'evs.upgradeBlocked': 'service-packs',
  'exchange.servicePackInstalled': 'service-packs',
  'exchange.versionMismatch': 'service-packs',
  'exchange.noDirectory': 'directory',
  'exchange.notInDomainServers': 'directory-access',
  'directory.silent': 'directory-access',
  'directory.accessDenied': 'group-policy',
  'policy.rightChanged': 'group-policy',
  'node.joinDenied': 'group-policy',
  'service.accountBlocked': 'service-account',
  'computerObject.ticketRejected': 'computer-objects',
  'resource.computerObjectUnusable': 'computer-objects',
  'resource.kerberosMissing': 'computer-objects',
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
  'volume.checkStarted': 'dirty-volumes',
  'resource.signatureNotFound': 'disk-signatures',
  'resource.diskReplaced': 'disk-signatures',
  'disk.grown': 'extending-volumes',
  'resource.dnsUpdateRefused': 'dns-and-wins',
  'resource.winsConflict': 'dns-and-wins',
  'exchange.serverNotInDirectory': 'dns-and-wins',
  'protocol.metabaseOverwritten': 'host-headers',
  'node.haltedInconsistent': 'node-software',
  'store.outOfMemory': 'memory-fragmentation',
  'nlb.modeChanged': 'nlb-switches',
  'nlb.partitionEnded': 'nlb-switches',
  'nlb.converging': 'convergence',
};

/**
 * Returns the pages for unsafe acts and a case's causes, then for the run's weaknesses, faults and other events, and finally
 * best practices. The causes stay hidden while the run is in progress.
 */
export function recommendPagesForRun(world: World, weaknesses: readonly WeaknessId[]): readonly PageId[] {
  const events = eventsSinceRunStart(world.events);
  const { incident, outcome } = world.goal;
  const causes = outcome === 'running' ? [] : (incident?.causes ?? []);
  return [
    ...new Set<PageId>([
      ...(listUnsafeActs(world).length > 0 ? (['unsafe-actions'] as const) : []),
      ...causes.flatMap((cause) => (cause.occurredAt === null ? [] : getPageForCause(cause))),
      ...weaknesses.map((weakness) => pageByWeakness[weakness]),
      ...events.flatMap((event) =>
        event.type === 'fault.struck' ? (findPageForFault(event.data.faultKind) ?? []) : [],
      ),
      ...events.flatMap(({ type }) => pageByEvent[type] ?? []),
      'best-practice',
    ]),
  ];
}
