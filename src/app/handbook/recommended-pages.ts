import type { CauseKind, DomainEvent, IncidentCause, UnsafeAct, WeaknessId, World } from '#domain';
import { listUnsafeActs } from '#domain';
import { eventsSinceRunStart, findFaultSpec } from '#domain/selectors';
import { findTopicOfLevel } from '../platform/progress/find-topic.ts';
import { LABS_BY_PAGE } from '../platform/progress/labs-by-page.ts';
import { TOPICS } from '../platform/progress/topics.ts';
import { isPageAbout } from './page-generation.ts';
import { handbookPages, type PageId } from './pages.ts';

function findPageForFault(kind: string): PageId | undefined {
  const page = findFaultSpec(kind)?.handbookPage;
  return handbookPages.find(({ id }) => id === page)?.id;
}

const pageByCause: Readonly<Record<CauseKind, PageId>> = {
  powerLoss: 'failover',
  turnedOff: 'node-states',
  singlePowerFeed: 'hardware',
  powerOverload: 'hardware-repair',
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
  witnessAccess: 'witnesses',
  witnessKey: 'witnesses',
  witnessLocation: 'forced-quorum',
  nodeVotes: 'forced-quorum',
  heartbeatThreshold: 'quarantine',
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
  nodeDown: 'node-does-not-join',
  nodeEvicted: 'node-states',
  clockSkew: 'directory',
  forceQuorumLeft: 'majority',
  logonWithoutAffinity: 'affinity',
  noCertificate: 'evs-settings',
  adapterDisconnected: 'hardware',
  partOutOfService: 'hardware-repair',
  raidDegraded: 'hardware-repair',
  noPowerHeadroom: 'hardware-repair',
  networkDown: 'networks',
  teamDissolved: 'requirements-networks',
  noDnsServer: 'requirements-networks',
  heartbeatRouted: 'requirements-networks',
  controllerDown: 'directory',
  controllerPinned: 'directory-access',
  frontEndStopped: 'balancing',
  frontEndRemoved: 'nlb-setup',
  resourceOffline: 'resource-states',
  dependencyMissing: 'dependency',
  checksOff: 'resource-monitor',
  restartsUnlimited: 'restart',
  timeoutUnsuitable: 'restart',
  hangDetectionOff: 'cluster-service',
  recoveryMode: 'quorum',
  quorumOnDataDisk: 'single-quorum',
  quorumInServerGroup: 'single-quorum',
  quorumLogSmall: 'quorum',
  witnessMissing: 'witnesses',
  witnessFailed: 'witnesses',
  voteRemoved: 'dynamic-quorum',
  heartbeatThreshold: 'quarantine',
  quarantineLoosened: 'quarantine',
  backupNotScheduled: 'store-backup',
  circularLogging: 'transaction-logs',
  backupOutdated: 'store-backup',
  logsWithDatabase: 'storage-groups',
  recoveryGroupLeft: 'recovery-storage-group',
  publicStoreDismounted: 'storage-groups',
  excessPrivilege: 'service-account',
  serviceAccountAtRisk: 'service-account',
  oldPassword: 'service-account',
  rightsMissing: 'service-account',
  exchangeRightsMissing: 'directory',
  kerberosBroken: 'computer-objects',
  kerberosOff: 'computer-objects',
  sslOff: 'evs-settings',
  monitorRemoved: 'evs-settings',
  planDeviation: 'hardware',
  powerFeedLost: 'hardware',
  upsLost: 'hardware',
  staysOffline: 'group-states',
  failoversUnlimited: 'failover-limits',
  daytimeFailback: 'failback',
  loadUnbalanced: 'filtering',
  dnsRecordMissing: 'dns-and-wins',
  publicNetworkFirst: 'networks',
  wrongStartType: 'evs-settings',
  overwriteAllowed: 'store-restore',
  backupOnOneNode: 'store-backup',
  databaseShared: 'storage-groups',
};

const pageByUnsafeRule: { readonly [Rule in UnsafeAct['rule']]?: PageId } = {
  splitBrain: 'forced-quorum',
  outdatedQuorum: 'forced-quorum',
};

const pageByEvent: { readonly [Type in DomainEvent['type']]?: PageId } = {
  'part.installed': 'hardware-repair',
  'cluster.created': 'building',
  'node.evicted': 'building',
  'group.failingOver': 'failover-minute',
  'group.failingBack': 'failback',
  'quorum.defended': 'arbitration',
  'quorum.lost': 'quorum',
  'quorum.changed': 'quorum',
  'votes.changed': 'dynamic-quorum',
  'witness.configured': 'witnesses',
  'quorum.forced': 'forced-quorum',
  'drain.started': 'drain',
  'node.quarantined': 'quarantine',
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

/** A misleading clue that was there from the start is not a subject to read up on. */
const isDistraction = ({ role, fault }: IncidentCause): boolean => role === 'noise' && fault === undefined;

/** Lists the pages about the subject of a built-in lab. */
function listLabPages(levelId: string): readonly PageId[] {
  const topic = TOPICS[findTopicOfLevel(levelId) ?? ''];
  const ids = handbookPages.map(({ id }) => id);
  return [
    ...ids.filter((id) => LABS_BY_PAGE[id]?.includes(levelId)),
    ...ids.filter((id) => topic?.page?.includes(id)),
  ];
}

/**
 * Returns the pages for unsafe acts and a case's causes or a lab's subject, then for the run's weaknesses,
 * faults and other events, and finally a general page. The causes stay hidden while the run is in progress. A
 * lab's faults only test its subject, so they have no pages.
 */
export function recommendPagesForRun(
  world: World,
  weaknesses: readonly WeaknessId[],
  levelId = '',
): readonly PageId[] {
  const events = eventsSinceRunStart(world.events);
  const { incident, outcome } = world.goal;
  const causes = outcome === 'running' ? [] : (incident?.causes ?? []);
  const labPages = incident === undefined ? listLabPages(levelId) : [];
  return [
    ...new Set<PageId>([
      ...listUnsafeActs(world).map(({ rule }) => pageByUnsafeRule[rule] ?? 'unsafe-actions'),
      ...causes.flatMap((cause) =>
        cause.occurredAt === null || isDistraction(cause) ? [] : getPageForCause(cause),
      ),
      ...labPages,
      ...weaknesses.map((weakness) => pageByWeakness[weakness]),
      ...events.flatMap((event) =>
        event.type === 'fault.struck' && labPages.length === 0
          ? (findPageForFault(event.data.faultKind) ?? [])
          : [],
      ),
      ...events.flatMap(({ type }) => pageByEvent[type] ?? []),
      'best-practice',
      'powershell',
    ]),
  ].filter((page) => isPageAbout(world, page));
}
