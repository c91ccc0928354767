import type { CauseKind, CommandType, Constraint, FaultKind, UnsafeAct, WeaknessId } from '#domain';
import type { MissingPartCode } from '#domain/selectors';

/** What a topic explains. Except for `page`, `fact` and `lab`, the keys are the first parts of finding IDs. */
interface TopicContents {
  readonly weakness?: readonly WeaknessId[];
  readonly unsafe?: readonly (UnsafeAct['rule'] | Constraint['kind'])[];
  readonly missing?: readonly MissingPartCode[];
  readonly fault?: readonly FaultKind[];
  readonly cause?: readonly CauseKind[];
  readonly mailLoss?: readonly string[];
  /** The commands of omitted steps, dead ends and avoidable outages, and the kinds of cable. */
  readonly step?: readonly (CommandType | 'power' | 'fc' | 'lan' | 'crossover')[];
  /** The IDs that have only one part. */
  readonly other?: readonly (
    | 'failedTest'
    | 'lateRepair'
    | 'missedDeadline'
    | 'repairOrder'
    | 'wrongDiagnosis'
  )[];
  /** Handbook pages, which identify the topics of questions. */
  readonly page?: readonly string[];
  /** Facts, for questions whose handbook page covers several topics. */
  readonly fact?: readonly string[];
  /** The numbers of the levels whose other findings belong to this topic. */
  readonly lab?: readonly number[];
}

/** A *topic* is a slide of a module's introduction. Its ID is `module/screen`. */
export const TOPICS: Readonly<Record<string, TopicContents>> = {
  'why-clusters/failover': {
    unsafe: ['keepRunning', 'keepOnline'],
    page: ['cluster-or-balancing'],
    lab: [0],
  },
  'why-clusters/downtime': {
    unsafe: ['noInterruption'],
    step: ['moveGroup', 'offlineGroup', 'failResource'],
  },
  'hardware/rack': { page: ['hardware', 'racks'], lab: [9, 51] },
  'hardware/power': {
    weakness: ['singleFeed', 'powerFeedLost', 'upsLost', 'noPowerHeadroom'],
    unsafe: ['powerCut', 'trippedBreaker'],
    missing: [
      'powerFeeds',
      'planCord',
      'planCordsShared',
      'planReservedSource',
      'notSupplied',
      'stillSupplied',
      'batteryTooShort',
    ],
    fault: ['power'],
    cause: ['powerLoss', 'singlePowerFeed', 'powerOverload'],
    step: ['power', 'resetBreaker'],
    fact: ['L-65', 'F-28', 'HW-29', 'HW-31', 'HW-33', 'HW-34', 'HW-37', 'HW-40'],
    lab: [2, 64, 65],
  },
  'hardware/networks': {
    weakness: ['adapterDisconnected', 'networkDown', 'teamDissolved', 'heartbeatRouted'],
    missing: ['networkCables', 'twoSubnets', 'peerNetworks', 'planNoGateway', 'planNoDns'],
    fault: ['cable', 'nic'],
    cause: ['adapterSettings', 'subnetMask'],
    step: ['lan', 'crossover', 'configureConnection'],
    page: ['requirements-networks', 'network-troubleshooting'],
    lab: [66],
  },
  'hardware/storage': {
    weakness: ['singlePath'],
    unsafe: ['keepStoragePath'],
    missing: ['storagePaths', 'notOnePath', 'planZonesOff', 'planZoneShared'],
    cause: ['lunMasking'],
    step: ['fc', 'setZones', 'setLunMask'],
    page: ['requirements-storage'],
    lab: [63],
  },
  'hardware/single-point': { fault: ['switch'], cause: ['gatewayFailure'] },
  'cluster-service/service': {
    weakness: ['serviceStopped', 'noDnsServer'],
    missing: ['noAccount', 'planAccount', 'planClusterAccount', 'noDomainController'],
    cause: ['clusterServiceStopped'],
    page: ['cluster-service', 'building', 'node-states'],
    lab: [52, 53],
  },
  'cluster-service/groups': {
    weakness: ['resourceOffline', 'staysOffline'],
    missing: ['planGroup', 'planGroupDisks'],
    cause: ['takenOffline'],
    page: ['group', 'group-states', 'cluster-group', 'resource', 'resource-states', 'virtual-server'],
    lab: [14],
  },
  'cluster-service/dependencies': { weakness: ['dependencyMissing'], page: ['dependency'] },
  'cluster-service/one-owner': { unsafe: ['exclusiveDisks', 'offUntilCluster'] },
  'exchange/virtual-server': {
    weakness: ['exchangeMissing'],
    missing: ['exchangeNodes', 'planDatabases'],
    cause: ['exchangeMissing'],
    step: ['installExchange'],
    page: ['evs', 'evs-settings', 'msdtc'],
    lab: [1, 4, 54],
  },
  'exchange/components': { weakness: ['wrongStartType'], page: ['evs-resources', 'not-clustered'] },
  'exchange/monitoring': {
    weakness: ['checksOff', 'timeoutUnsuitable'],
    page: ['resource-monitor', 'evs-checks'],
  },
  'exchange/restart': {
    weakness: ['restartOff', 'groupUnaffected', 'restartsUnlimited'],
    cause: ['restartPolicy', 'processFailure'],
    page: ['restart'],
    lab: [30],
  },
  'redundancy/heartbeats': {
    weakness: ['hangDetectionOff'],
    cause: ['networkPartition'],
    page: ['network-partitioned'],
    lab: [33, 67],
  },
  'redundancy/roles': {
    weakness: ['heartbeatsOff', 'publicNetworkFirst'],
    cause: ['networkRole'],
    step: ['setNetworkProperties', 'setNetworkPriority'],
    page: ['networks'],
    lab: [3],
  },
  'redundancy/silent': {
    weakness: ['nodeOff', 'nodeDown', 'partOutOfService', 'raidDegraded'],
    unsafe: ['unprotectedPart', 'repairFirst', 'keepHealthyParts'],
    other: ['lateRepair', 'failedTest', 'missedDeadline'],
    page: ['hardware-repair'],
    lab: [6, 26, 35, 61, 62],
  },
  'quorum/arbitration': { unsafe: ['splitBrain'], page: ['arbitration'] },
  'quorum/quorum-disk': {
    weakness: ['quorumOnDataDisk', 'quorumInServerGroup', 'quorumLogSmall', 'recoveryMode'],
    missing: ['planQuorumDisk'],
    cause: ['quorumLog'],
    page: ['quorum', 'single-quorum', 'rescue', 'cluster-does-not-start'],
    lab: [5, 23, 29],
  },
  'quorum/majority': {
    weakness: ['forceQuorumLeft'],
    unsafe: ['outdatedQuorum'],
    page: ['majority'],
    lab: [13],
  },
  'quorum/local': { lab: [25] },
  'node-lifecycle/requirements': { page: ['requirements', 'before-exchange'], lab: [8, 10] },
  'node-lifecycle/pause': { weakness: ['nodePaused'], cause: ['nodePaused'], step: ['resumeNode'] },
  'node-lifecycle/rolling': {
    weakness: ['exchangeVersion'],
    unsafe: ['rollingUpdate'],
    missing: ['updatedNodes', 'evsVersion'],
    cause: ['exchangeVersion'],
    page: ['rolling-upgrade', 'service-packs'],
    lab: [24, 46],
  },
  'node-lifecycle/evict': { weakness: ['nodeEvicted'], step: ['evictNode'], lab: [11] },
  'failover-design/managers': { page: ['failover'] },
  'failover-design/preferred': {
    missing: ['noPreferredOwner', 'failoverRing', 'failoverSpread', 'randomFailover'],
    page: ['modes'],
    lab: [15, 21, 22],
  },
  'failover-design/possible': {
    weakness: ['ownerExcluded'],
    missing: ['planOwners', 'planOwner'],
    cause: ['possibleOwners'],
    page: ['owners'],
    lab: [16],
  },
  'failover-design/spare': {
    weakness: ['noAntiAffinity'],
    page: ['anti-affinity', 'active-active', 'evs-limits'],
    lab: [7, 17],
  },
  'failover-design/failback': {
    weakness: ['failbackAtOnce', 'daytimeFailback'],
    unsafe: ['noFailback'],
    missing: ['failbackPrevented'],
    page: ['failback'],
  },
  'client-access/protocols': { weakness: ['protocolDisabled'], lab: [19] },
  'client-access/front-ends': {
    weakness: ['frontEndStopped', 'frontEndRemoved', 'loadUnbalanced'],
    page: ['front-end', 'balancing', 'nlb-setup'],
    lab: [20, 50],
  },
  'client-access/filtering': {
    weakness: ['logonWithoutAffinity'],
    page: ['filtering', 'host-priority', 'convergence', 'affinity'],
  },
  'client-access/blind': { fault: ['webHang'], page: ['web-access-fails'], lab: [32] },
  'databases/stores': {
    weakness: ['publicStoreDismounted'],
    cause: ['storeDismounted'],
    page: ['storage-groups'],
    lab: [12, 39],
  },
  'databases/logs': {
    weakness: ['circularLogging', 'logsWithDatabase', 'backupNotScheduled', 'backupOnOneNode'],
    unsafe: ['uncommittedLogs', 'logsWithoutBackup', 'keepLogs'],
    mailLoss: ['deletedLogs', 'circularLogging'],
    page: ['transaction-logs', 'store-backup', 'log-drive'],
    lab: [42, 43],
  },
  'databases/restore': { weakness: ['backupOutdated'], page: ['store-restore'], lab: [18, 45] },
  'databases/dial-tone': {
    weakness: ['recoveryGroupLeft'],
    mailLoss: ['recreated'],
    page: ['recovery-storage-group'],
    lab: [44],
  },
  'troubleshooting-clusters/evidence': {
    other: ['wrongDiagnosis'],
    page: ['troubleshooting', 'events'],
    lab: [34],
  },
  'troubleshooting-clusters/lowest': {
    cause: ['duplicateAddress', 'duplicateName'],
    page: ['group-does-not-come-online'],
    lab: [27],
  },
  'troubleshooting-clusters/latent': {
    weakness: ['serviceAccountAtRisk', 'oldPassword', 'rightsMissing'],
    missing: ['passwordExpires', 'mustChangePassword'],
    cause: ['servicePassword', 'accountRights'],
    page: ['service-account', 'node-does-not-join'],
    lab: [28],
  },
  'troubleshooting-exchange/scope': { page: ['mailboxes-unavailable'], lab: [31, 41] },
  'troubleshooting-exchange/directory': {
    weakness: ['controllerDown', 'controllerPinned'],
    cause: ['directoryAccess', 'controllerRestart'],
    page: ['directory', 'directory-access'],
    lab: [47],
  },
  'troubleshooting-exchange/chkdsk': { cause: ['dirtyVolume'], page: ['dirty-volumes'], lab: [48] },
  'troubleshooting-exchange/repair': {
    unsafe: ['needlessRepair'],
    mailLoss: ['repair'],
    page: ['database-repair'],
  },
  'on-call/priorities': { other: ['repairOrder'], lab: [36, 37, 38, 49, 75] },
  'on-call/alerts': { unsafe: ['noNeedlessCalls'], cause: ['falseAlarm'], lab: [40] },
  'on-call/threshold': { weakness: ['failoverOff', 'failoversUnlimited'], page: ['failover-limits'] },
  'design-challenges/shared-parts': { lab: [55, 56, 57, 58, 59, 60] },
  'current-clusters/votes': { weakness: ['voteRemoved'], cause: ['nodeVotes'], lab: [68, 76] },
  'current-clusters/witness': {
    weakness: ['witnessMissing', 'witnessFailed'],
    missing: ['noWitness', 'witnessOffline', 'planWitness'],
    cause: ['witnessAccess', 'witnessKey', 'witnessLocation'],
    page: ['witnesses'],
    lab: [69, 71],
  },
  'current-clusters/dynamic-quorum': { page: ['dynamic-quorum'] },
  'current-clusters/lost-quorum': { missing: ['quorumForced'], lab: [72] },
  'current-clusters/drain': {
    weakness: ['quarantineLoosened', 'heartbeatThreshold'],
    unsafe: ['drainFirst', 'witnessFirst'],
    missing: ['nodeNotResumed'],
    page: ['drain'],
    lab: [70, 73, 74],
  },
};
