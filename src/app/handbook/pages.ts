import type { Resources } from '#i18n';

type Texts = Resources['handbook'];

/** A handbook page's ID, which is also its translation key. */
export type PageId = keyof Texts['page'];

/** The ID of a section in the table of contents. */
export type SectionId = keyof Texts['section'];

/** The ID of an interactive demo that accompanies a page. */
export type DemoId = keyof Texts['room'];

export type DrawingId = keyof Texts['drawing'];

/** A page's metadata: `see` lists related pages, `room` is its demo, and `drawn` lists its diagrams. */
export interface HandbookPageMetadata {
  readonly id: PageId;
  readonly section: SectionId;
  readonly see: readonly PageId[];
  readonly room: DemoId;
  readonly drawn?: readonly DrawingId[];
}

/** Returns the URL name of a page's demo. The prefix distinguishes it from an exam question's simulation. */
export const getDemoRouteName = (page: PageId): string => `handbook-${page}`;

const inSection = (section: SectionId, list: readonly Omit<HandbookPageMetadata, 'section'>[]) =>
  list.map((page) => ({ ...page, section }));

/**
 * All pages in reading order, each with the facts that it covers. Statements about current products are
 * general knowledge [GK].
 */
export const handbookPages: readonly HandbookPageMetadata[] = [
  ...inSection('terms', [
    // Facts about clusters: A-55, L-60 to L-65
    {
      id: 'cluster',
      room: 'move',
      see: ['node', 'group', 'quorum', 'cluster-or-balancing'],
      drawn: ['takeover', 'wiring', 'failover'],
    },
    // Facts about clustering versus load balancing: L-58, L-59, B-29, B-21, B-133, R-39
    {
      id: 'cluster-or-balancing',
      room: 'frontEnds',
      see: ['cluster', 'balancing', 'front-end'],
      drawn: ['frontEnds'],
    },
    // Facts about nodes: G-20, L-45 to L-53
    { id: 'node', room: 'nodes', see: ['node-states', 'cluster', 'owners', 'building'] },
    // Facts about node states: N-1 to N-9
    {
      id: 'node-states',
      room: 'nodes',
      see: ['node', 'failover', 'drain', 'quarantine'],
      drawn: ['nodeStates'],
    },
    // Facts about resources: G-21, R-27, R-59, C-4
    { id: 'resource', room: 'states', see: ['group', 'dependency', 'resource-states', 'restart'] },
    // Facts about resource states
    {
      id: 'resource-states',
      room: 'states',
      see: ['resource', 'restart', 'group-states'],
      drawn: ['resourceStates'],
    },
    // Facts about groups: G-22, R-26, R-21
    {
      id: 'group',
      room: 'move',
      see: ['resource', 'virtual-server', 'failover', 'cluster-group', 'group-states'],
    },
    // Facts about group states: G-1 to G-9, D-66, E-31
    { id: 'group-states', room: 'states', see: ['group', 'resource-states'], drawn: ['groupStates'] },
    // Facts about the Cluster Group: A-33, P-19, G-10
    { id: 'cluster-group', room: 'core', see: ['group', 'quorum', 'msdtc'] },
    // Facts about virtual servers: G-23, R-55, E-1
    { id: 'virtual-server', room: 'move', see: ['group', 'evs', 'dependency', 'name-and-address'] },
    // Facts about Network Name and IP Address resources: E-26, E-27, R-58, V-16, V-19, V-45, O-2, I-3 to I-5
    {
      id: 'name-and-address',
      room: 'address',
      see: ['virtual-server', 'dependency', 'computer-objects', 'dns-and-wins'],
    },
    // Facts about resource dependencies: G-24, R-20 to, H-52
    {
      id: 'dependency',
      room: 'dependency',
      see: ['resource', 'group', 'evs-resources'],
      drawn: ['dependencies'],
    },
    // Facts about possible and preferred owners: G-31, P-13, P-20, P-14, P-15, R-52
    { id: 'owners', room: 'owners', see: ['failover', 'failback', 'anti-affinity'] },
    // Facts about the Cluster service: N-20 to N-36
    {
      id: 'cluster-service',
      room: 'service',
      see: ['resource-monitor', 'cluster-log', 'heartbeat', 'service-account'],
    },
    // Facts about the Resource Monitor: G-29, R-31 to
    {
      id: 'resource-monitor',
      room: 'monitor',
      see: ['resource', 'restart', 'cluster-service', 'evs-checks'],
      drawn: ['monitoring'],
    },
  ]),
  ...inSection('tools', [
    // Facts about Cluster Administrator
    {
      id: 'cluster-administrator',
      room: 'move',
      see: ['cluster-exe', 'building', 'group-states', 'node-states'],
    },
    // Facts about cluster.exe: C-1 to C-4
    { id: 'cluster-exe', room: 'prompt', see: ['cluster-administrator', 'rescue', 'commands', 'powershell'] },
    // Facts about event logs: V-25, V-58, A-16, V-12, V-16, V-38, V-40, V-45, V-50, V-82, V-85
    { id: 'events', room: 'logs', see: ['cluster-log', 'failover-minute', 'troubleshooting', 'error-codes'] },
    // Facts about the cluster log: Q-12
    { id: 'cluster-log', room: 'logs', see: ['cluster-service', 'regroup', 'events', 'error-codes'] },
  ]),
  ...inSection('voting', [
    // Facts about quorum: G-26, Q-1 to Q-9
    {
      id: 'quorum',
      room: 'split',
      see: ['majority', 'single-quorum', 'arbitration', 'rescue', 'dynamic-quorum'],
      drawn: ['splitDisk', 'splitMajority'],
    },
    // Facts about single quorum device clusters
    {
      id: 'single-quorum',
      room: 'quorumDisk',
      see: ['quorum', 'arbitration', 'witnesses'],
      drawn: ['quorumDevice'],
    },
    // Facts about Majority Node Set clusters, N-30, W-26
    {
      id: 'majority',
      room: 'majority',
      see: ['quorum', 'rescue', 'dynamic-quorum', 'witnesses'],
      drawn: ['nodeSet', 'splitMajority'],
    },
    // Facts about quorum arbitration
    { id: 'arbitration', room: 'split', see: ['quorum', 'regroup', 'witnesses'], drawn: ['splitDisk'] },
    // Facts about cluster heartbeats: G-27, W-5, W-6
    { id: 'heartbeat', room: 'split', see: ['regroup', 'networks'] },
    // Facts about regrouping: G-28, Q-21 to Q-30
    { id: 'regroup', room: 'split', see: ['heartbeat', 'arbitration', 'failover', 'node-software'] },
    // Facts about cluster networks: W-1 to W-4, W-29, W-40 to W-42, W-18, W-38
    { id: 'networks', room: 'roles', see: ['heartbeat', 'requirements-networks'], drawn: ['wiring'] },
    // Facts about quorum recovery
    { id: 'rescue', room: 'quorumLog', see: ['quorum', 'majority', 'single-quorum', 'forced-quorum'] },
  ]),
  ...inSection('moving', [
    // Facts about failover: G-25, P-10 to P-16, P-34, D-66
    {
      id: 'failover',
      room: 'move',
      see: ['failover-minute', 'owners', 'failover-limits', 'failback'],
      drawn: ['failover'],
    },
    // Facts about the stages of a failover: W-6, Q-15 to Q-18, E-20
    {
      id: 'failover-minute',
      room: 'seconds',
      see: ['failover', 'heartbeat', 'arbitration', 'evs-resources'],
      drawn: ['seconds', 'userMinutes'],
    },
    // Facts about resource restarts
    { id: 'restart', room: 'restart', see: ['failover', 'failover-limits', 'resource-states'] },
    // Facts about the failover threshold and period: P-1, P-2, P-7 to P-12
    { id: 'failover-limits', room: 'threshold', see: ['failover', 'restart'] },
    // Facts about failback: P-3, P-4, P-24 to P-30, N-7
    { id: 'failback', room: 'failback', see: ['failover', 'owners'] },
  ]),
  ...inSection('designs', [
    // Facts about cluster models: T-1 to T-3, Q-1, Q-5, Q-31
    {
      id: 'designs',
      room: 'majority',
      see: ['single-quorum', 'majority', 'modes'],
      drawn: ['singleNode', 'quorumDevice', 'nodeSet'],
    },
    // Facts about failover patterns: T-4 to T-8, T-11, T-12, P-14, E-62
    {
      id: 'modes',
      room: 'ring',
      see: ['owners', 'anti-affinity', 'active-active'],
      drawn: ['pairs', 'standby', 'ring', 'random'],
    },
    // Facts about active/active clusters: T-9, T-10, L-8 to L-13, G-30, E-61
    {
      id: 'active-active',
      room: 'active',
      see: ['evs-limits', 'modes'],
      drawn: ['activePassive', 'activeActive'],
    },
    // Facts about anti-affinity: P-6, P-21, E-64, R-52
    { id: 'anti-affinity', room: 'spare', see: ['owners', 'evs-limits'] },
  ]),
  ...inSection('before', [
    // Facts about cluster requirements: L-45 to L-57, L-3
    {
      id: 'requirements',
      room: 'joining',
      see: ['requirements-storage', 'requirements-networks', 'before-exchange', 'hardware'],
    },
    // Facts about cluster hardware: L-60 to L-65, T-15 to T-18, F-15, H-130, H-140, W-19
    {
      id: 'hardware',
      room: 'paths',
      see: ['requirements', 'requirements-storage', 'networks', 'hardware-repair'],
      drawn: ['wiring'],
    },
    // Facts about racks: S-1, S-2, L-65
    { id: 'racks', room: 'paths', see: ['hardware', 'hardware-repair'] },
    // Facts about parts and power: HW-1 to HW-11, HW-15 to HW-20, HW-25 to HW-41, S-3, S-4
    { id: 'hardware-repair', room: 'drives', see: ['hardware', 'requirements-storage', 'events'] },
    // Facts about storage requirements: L-31 to L-44, L-14, H-11, H-52, H-133, H-140
    {
      id: 'requirements-storage',
      room: 'dynamic',
      see: [
        'single-quorum',
        'requirements',
        'hardware',
        'dirty-volumes',
        'disk-signatures',
        'extending-volumes',
      ],
    },
    // Facts about network requirements: W-28 to W-39, L-54
    { id: 'requirements-networks', room: 'roles', see: ['networks', 'requirements'] },
    // Facts about Active Directory: L-46, A-43, V-85, F-31, O-58, O-59
    { id: 'directory', room: 'directory', see: ['directory-access', 'computer-objects', 'service-account'] },
    // Facts about the Cluster service account: L-47, L-48, C-1, V-50, O-18, O-20, O-21, O-24 to O-26, O-44
    { id: 'service-account', room: 'password', see: ['cluster-service', 'directory', 'group-policy'] },
    // Facts about computer objects: O-1 to O-11, O-13, F2-15, F2-16
    { id: 'computer-objects', room: 'computerObject', see: ['name-and-address', 'service-account'] },
    // Facts about Group Policy: O-17 to O-19, O-32 to O-35, K-27 to K-29, K-31
    { id: 'group-policy', room: 'groupPolicy', see: ['service-account', 'directory-access'] },
    // Facts about DSAccess and the Exchange groups: O-30 to O-33, O-47, O-48, O-52 to O-59, O-63, O-64
    { id: 'directory-access', room: 'directoryAccess', see: ['directory', 'group-policy'] },
    // Facts about creating a cluster: L-56, Q-1, Q-7, N-29, A-15, H-132, L-54, L-55, N-28
    { id: 'building', room: 'joining', see: ['requirements', 'service-account', 'designs', 'validation'] },
    // Facts about Exchange prerequisites: E-33 to E-40, O-39, O-120, Y-172, Y-173
    { id: 'before-exchange', room: 'setup', see: ['msdtc', 'evs', 'requirements'] },
    // Facts about MSDTC: E-34, Y-171
    { id: 'msdtc', room: 'setup', see: ['cluster-group', 'before-exchange'] },
  ]),
  ...inSection('mail', [
    // Facts about Exchange Virtual Servers: E-1 to E-7, G-32, E-29, E-31, E-67 to E-69, E-113
    {
      id: 'evs',
      room: 'move',
      see: ['evs-resources', 'evs-limits', 'virtual-server', 'rolling-upgrade', 'evs-checks', 'evs-settings'],
      drawn: ['failover'],
    },
    // Facts about Exchange resources: E-8 to E-20, E-21, R-25, Z-7, Z-8
    { id: 'evs-resources', room: 'dependency', see: ['evs', 'dependency'], drawn: ['dependencies'] },
    // Facts about Exchange health checks: E-37, E-40 to E-45, A-54, E-47, E-48
    {
      id: 'evs-checks',
      room: 'hang',
      see: ['resource-monitor', 'restart', 'log-drive'],
      drawn: ['monitoring'],
    },
    // Facts about Exchange Virtual Server settings: E-23, E-72 to E-75
    {
      id: 'evs-settings',
      room: 'mta',
      see: ['evs', 'storage-groups', 'not-clustered'],
    },
    // Facts about Exchange Virtual Server limits: L-5 to L-10, E-60 to E-62, E-38, N-7
    { id: 'evs-limits', room: 'spare', see: ['active-active', 'evs', 'storage-groups'], drawn: ['standby'] },
    // Facts about storage groups: L-7, A-37, D-6, L-5, E-110 to E-113, Y-174
    {
      id: 'storage-groups',
      room: 'stores',
      see: ['evs-limits', 'transaction-logs', 'store-restore', 'database-repair', 'goexchange'],
    },
    // Facts about components that cannot be clustered: L-17 to L-28, E-7, E-67
    { id: 'not-clustered', room: 'mta', see: ['evs-limits', 'front-end'] },
    // Facts about rolling upgrades: E-76, E-77, N-11, Y-10 to Y-20, Y-170, Y-171, E-37, N-29
    {
      id: 'rolling-upgrade',
      room: 'upgrade',
      see: ['service-packs', 'node-states', 'evs', 'best-practice'],
      drawn: ['upgradeSpare', 'upgradeMove', 'upgradeRest'],
    },
    // Facts about Exchange service packs: Y-1 to Y-3, Y-6 to Y-15, Y-18 to Y-24, Y-26, F2-27 to F2-29
    { id: 'service-packs', room: 'servicePack', see: ['rolling-upgrade', 'msdtc', 'store-backup'] },
  ]),
  ...inSection('databases', [
    // Facts about transaction logs: D-1 to D-7, D-69, D-74, D-75
    {
      id: 'transaction-logs',
      room: 'shutdownStates',
      drawn: ['logSequence'],
      see: ['store-backup', 'log-drive', 'storage-groups'],
    },
    // Facts about online backups: D-10 to D-12, D-14 to D-19, D-21 to D-26, D-28, D-106
    {
      id: 'store-backup',
      room: 'truncation',
      see: ['transaction-logs', 'store-restore', 'log-drive', 'backup'],
    },
    // Facts about full drives: D-7, D-18, D-66 to D-70, D-94, V-82
    {
      id: 'log-drive',
      room: 'logDrive',
      see: ['transaction-logs', 'store-backup', 'storage-groups', 'extending-volumes'],
    },
    // Facts about restores: D-35 to D-42, D-44, D-54, D-107
    {
      id: 'store-restore',
      room: 'hardRecovery',
      drawn: ['logSequence'],
      see: ['store-backup', 'recovery-storage-group', 'database-repair', 'backup'],
    },
    // Facts about recovery storage groups and dial-tone recovery: D-50 to D-56, D-60 to D-63, D-119
    {
      id: 'recovery-storage-group',
      room: 'dialTone',
      drawn: ['dialTone'],
      see: ['store-restore', 'database-repair'],
    },
    // Facts about repairs: D-74 to D-84, D-93 to D-96, D-100, D-109, K-7
    { id: 'database-repair', room: 'repair', see: ['store-restore', 'transaction-logs', 'goexchange'] },
  ]),
  ...inSection('disks', [
    // Facts about dirty volumes: H-1 to H-12, F2-47, F2-48
    {
      id: 'dirty-volumes',
      room: 'dirtyVolume',
      drawn: ['volumeCheck'],
      see: ['requirements-storage', 'resource-states', 'failover-is-slow'],
    },
    // Facts about disk signatures and drive letters: H-28 to H-33, H-36, H-39, R-27, F2-49 to F2-51
    {
      id: 'disk-signatures',
      room: 'diskSignature',
      drawn: ['signatures'],
      see: ['requirements-storage', 'hardware', 'store-restore', 'rescue'],
    },
    // Facts about LUN expansion and the write cache: H-20 to H-24, H-40, H-42, F2-52
    {
      id: 'extending-volumes',
      room: 'extendVolume',
      drawn: ['extension'],
      see: ['log-drive', 'disk-signatures', 'requirements-storage'],
    },
  ]),
  ...inSection('names', [
    // Facts about DNS, WINS and addresses: I-3, I-4, I-15, I-21 to I-25, I-27, I-32, I-39 to I-42
    {
      id: 'dns-and-wins',
      room: 'staleRecord',
      drawn: ['staleRecord'],
      see: ['name-and-address', 'service-account', 'computer-objects', 'host-headers'],
    },
    // Facts about connectivity: S-16, S-17, K-19
    { id: 'network-troubleshooting', room: 'staleRecord', see: ['dns-and-wins', 'troubleshooting'] },
    // Facts about host headers and SSL: I-45, I-46, I-48, J-36, J-38, F2-41, F2-42
    {
      id: 'host-headers',
      room: 'hostHeader',
      drawn: ['metabase'],
      see: ['front-end', 'evs-settings', 'web-access-fails', 'nlb-switches'],
    },
    // Facts about other software: K-1 to K-5, K-18, K-19, K-21, K-36, K-43, K-47, K-48, F2-31, F2-64
    {
      id: 'node-software',
      room: 'filterDriver',
      drawn: ['filterDriver'],
      see: ['memory-fragmentation', 'node-does-not-join', 'evs-settings', 'database-repair'],
    },
  ]),
  ...inSection('nlb', [
    // Facts about Network Load Balancing: B-1, B-2, B-34, B-21, B-23 to B-25, B-134, B-135
    {
      id: 'balancing',
      room: 'hosts',
      see: ['filtering', 'nlb-heartbeat', 'convergence', 'front-end', 'nlb-setup'],
      drawn: ['filtering', 'converged'],
    },
    // Facts about NLB setup: L-58, L-59, B-18 to B-20, B-24, B-25, B-133, J-5
    {
      id: 'nlb-setup',
      room: 'hosts',
      see: ['balancing', 'filtering', 'host-priority', 'convergence', 'nlb-switches'],
    },
    // Facts about NLB filtering: B-12 to B-16, B-26, B-131
    { id: 'filtering', room: 'ports', see: ['host-priority', 'affinity', 'balancing'], drawn: ['filtering'] },
    // Facts about NLB host priority: B-11, B-12
    { id: 'host-priority', room: 'ports', see: ['filtering', 'convergence'] },
    // Facts about NLB heartbeats: B-3 to B-7
    { id: 'nlb-heartbeat', room: 'hosts', see: ['convergence', 'heartbeat'] },
    // Facts about NLB convergence: B-8 to B-10, J-25, B-132, J-20
    { id: 'convergence', room: 'rules', see: ['nlb-heartbeat', 'host-priority'], drawn: ['converged'] },
    // Facts about NLB affinity: B-15 to B-17, B-130
    { id: 'affinity', room: 'frontEnds', see: ['filtering', 'front-end'] },
    // Facts about NLB on the network: J-1 to J-4, J-6, J-7, J-9, J-10, J-16, J-21
    { id: 'nlb-switches', room: 'multicast', see: ['nlb-setup', 'web-access-fails'], drawn: ['flooding'] },
    // Facts about front-end servers: B-29 to B-33, J-36
    {
      id: 'front-end',
      room: 'frontEnds',
      see: ['balancing', 'affinity', 'not-clustered', 'host-headers'],
      drawn: ['frontEnds'],
    },
  ]),
  ...inSection('rescue', [
    // Facts about Automated System Recovery, N-32a
    { id: 'asr', room: 'asr', see: ['backup', 'rescue'] },
    // Facts about backups: A-6, D-19, A-10, A-151 to A-153
    { id: 'backup', room: 'backup', see: ['asr', 'store-backup', 'store-restore', 'recovery-objectives'] },
    // The page lists its own sources. The typical recovery times of sites are general knowledge [GK].
    { id: 'recovery-objectives', room: 'forcedQuorum', see: ['backup', 'failover-minute', 'designs'] },
    // Facts about backup types, replication and tests: S-6 to S-9, S-13, S-14
    { id: 'backup-methods', room: 'backup', see: ['backup', 'recovery-objectives'] },
    // Facts about GOexchange, GX-35, GX-38, GX-43 to GX-47
    {
      id: 'goexchange',
      room: 'maintenance',
      see: ['active-active', 'database-repair', 'store-backup'],
      drawn: ['maintainedEach', 'maintainedOne'],
    },
    // Facts about best practices
    { id: 'best-practice', room: 'careless', see: ['rolling-upgrade', 'failback', 'requirements'] },
    // Facts about unsafe actions: H-10, D-69, D-77, L-47
    {
      id: 'unsafe-actions',
      room: 'careless',
      see: ['best-practice', 'dirty-volumes', 'transaction-logs', 'database-repair', 'service-account'],
    },
    // The comparison with current products is general knowledge [GK].
    {
      id: 'then-and-now',
      room: 'move',
      see: ['cluster', 'evs', 'quorum', 'dynamic-quorum'],
      drawn: ['failover', 'copies'],
    },
  ]),
  ...inSection('current', [
    // Facts about votes: WS-1 to WS-19
    {
      id: 'dynamic-quorum',
      room: 'dynamicVotes',
      see: ['witnesses', 'forced-quorum', 'majority'],
      drawn: ['oddVotes', 'evenVotes'],
    },
    // Facts about witnesses: WS-24 to WS-34
    {
      id: 'witnesses',
      room: 'failedWitness',
      see: ['dynamic-quorum', 'forced-quorum'],
      drawn: ['evenVotes'],
    },
    // Facts about forcing quorum: WS-35 to WS-44
    { id: 'forced-quorum', room: 'forcedQuorum', see: ['dynamic-quorum', 'witnesses'] },
    // Facts about draining: WS-52 to WS-56
    { id: 'drain', room: 'drain', see: ['witnesses', 'powershell'], drawn: ['updateCycle'] },
    // Facts about quarantine: WS-46 to WS-51
    { id: 'quarantine', room: 'quarantine', see: ['dynamic-quorum', 'powershell'] },
    // Facts about validation and file servers: WS-57 to WS-62
    { id: 'validation', room: 'validation', see: ['witnesses', 'powershell'] },
    {
      id: 'failover-cluster-manager',
      room: 'drain',
      see: ['validation', 'witnesses', 'drain', 'powershell'],
    },
    {
      id: 'powershell',
      room: 'drain',
      see: ['validation', 'dynamic-quorum', 'witnesses', 'drain', 'quarantine', 'forced-quorum'],
    },
  ]),
  ...inSection('troubleshooting', [
    {
      id: 'troubleshooting',
      room: 'logs',
      see: [
        'node-does-not-join',
        'cluster-does-not-start',
        'group-does-not-come-online',
        'mailboxes-unavailable',
        'web-access-fails',
        'network-partitioned',
        'failover-is-slow',
        'memory-fragmentation',
        'commands',
        'error-codes',
      ],
    },
    // Facts about joining: F-26, F-27, F-31, V-26, V-29, V-50, N-14, W-29
    {
      id: 'node-does-not-join',
      room: 'nodes',
      see: ['troubleshooting', 'service-account', 'group-policy', 'directory', 'networks', 'node-software'],
    },
    // Facts about forming a cluster, V-3
    {
      id: 'cluster-does-not-start',
      room: 'quorumLog',
      see: ['troubleshooting', 'rescue', 'quorum', 'hardware'],
    },
    // Facts about failed groups, P-7, V-25, R-50
    {
      id: 'group-does-not-come-online',
      room: 'address',
      see: [
        'troubleshooting',
        'dependency',
        'owners',
        'restart',
        'failover-limits',
        'computer-objects',
        'disk-signatures',
        'dns-and-wins',
      ],
    },
    // Facts about mailbox access: D-29, D-66, V-85
    {
      id: 'mailboxes-unavailable',
      room: 'logDrive',
      see: [
        'troubleshooting',
        'evs-checks',
        'storage-groups',
        'log-drive',
        'database-repair',
        'directory',
        'dns-and-wins',
      ],
    },
    // Facts about front-end failures: B-21, J-19, J-25
    {
      id: 'web-access-fails',
      room: 'frontEnds',
      see: ['troubleshooting', 'front-end', 'convergence', 'affinity', 'host-headers', 'nlb-switches'],
    },
    // Facts about network failures: W-5 to W-9, V-33, V-36, W-12 to W-14
    {
      id: 'network-partitioned',
      room: 'split',
      see: ['troubleshooting', 'networks', 'heartbeat', 'arbitration'],
    },
    // Facts about failover time, V-39
    {
      id: 'failover-is-slow',
      room: 'seconds',
      see: ['troubleshooting', 'failover-minute', 'restart', 'evs-checks', 'dirty-volumes'],
    },
    // Facts about memory fragmentation: L-12, A-40. The event thresholds are from KB325044.
    {
      id: 'memory-fragmentation',
      room: 'active',
      see: ['troubleshooting', 'active-active', 'evs-limits', 'node-software'],
    },
    { id: 'commands', room: 'prompt', see: ['troubleshooting', 'cluster-exe', 'error-codes'] },
    // Facts about error codes: C-11 to C-13
    { id: 'error-codes', room: 'logs', see: ['troubleshooting', 'events', 'cluster-log'] },
  ]),
];
