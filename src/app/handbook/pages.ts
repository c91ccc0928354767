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
      drawn: ['wiring', 'failover'],
    },
    // Facts about clustering versus load balancing: L-58, L-59, B-29
    {
      id: 'cluster-or-balancing',
      room: 'frontEnds',
      see: ['cluster', 'balancing', 'front-end'],
      drawn: ['frontEnds'],
    },
    // Facts about nodes: G-20, L-45 to L-53
    { id: 'node', room: 'nodes', see: ['node-states', 'cluster', 'owners', 'building'] },
    // Facts about node states: N-1 to N-9
    { id: 'node-states', room: 'nodes', see: ['node', 'failover'], drawn: ['nodeStates'] },
    // Facts about resources: G-21, R-27
    { id: 'resource', room: 'states', see: ['group', 'dependency', 'resource-states', 'restart'] },
    // Facts about resource states
    {
      id: 'resource-states',
      room: 'states',
      see: ['resource', 'restart', 'group-states'],
      drawn: ['resourceStates'],
    },
    // Facts about groups: G-22, R-26
    {
      id: 'group',
      room: 'move',
      see: ['resource', 'virtual-server', 'failover', 'cluster-group', 'group-states'],
    },
    // Facts about group states: G-1 to G-9, D-66
    { id: 'group-states', room: 'states', see: ['group', 'resource-states'], drawn: ['groupStates'] },
    // Facts about the Cluster Group: A-33, P-19
    { id: 'cluster-group', room: 'core', see: ['group', 'quorum', 'msdtc'] },
    // Facts about virtual servers: G-23
    { id: 'virtual-server', room: 'move', see: ['group', 'evs', 'dependency', 'name-and-address'] },
    // Facts about Network Name and IP Address resources: E-26, E-27, R-58, V-16, V-19, V-45
    { id: 'name-and-address', room: 'address', see: ['virtual-server', 'dependency', 'directory'] },
    // Facts about resource dependencies: G-24, R-20 to R-25
    {
      id: 'dependency',
      room: 'dependency',
      see: ['resource', 'group', 'evs-resources'],
      drawn: ['dependencies'],
    },
    // Facts about possible and preferred owners: G-31, P-13, P-20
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
    { id: 'cluster-exe', room: 'prompt', see: ['cluster-administrator', 'rescue', 'commands'] },
    // Facts about event logs: V-25, V-58, A-16
    { id: 'events', room: 'logs', see: ['cluster-log', 'failover-minute', 'troubleshooting', 'error-codes'] },
    // Facts about the cluster log: Q-12
    { id: 'cluster-log', room: 'logs', see: ['cluster-service', 'regroup', 'events', 'error-codes'] },
  ]),
  ...inSection('voting', [
    // Facts about quorum: G-26, Q-1 to Q-9
    {
      id: 'quorum',
      room: 'split',
      see: ['majority', 'single-quorum', 'arbitration', 'rescue'],
      drawn: ['splitDisk', 'splitMajority'],
    },
    // Facts about single quorum device clusters
    { id: 'single-quorum', room: 'quorumDisk', see: ['quorum', 'arbitration'], drawn: ['quorumDevice'] },
    // Facts about Majority Node Set clusters
    { id: 'majority', room: 'majority', see: ['quorum', 'rescue'], drawn: ['nodeSet', 'splitMajority'] },
    // Facts about quorum arbitration
    { id: 'arbitration', room: 'split', see: ['quorum', 'regroup'], drawn: ['splitDisk'] },
    // Facts about cluster heartbeats: G-27, W-5, W-6
    { id: 'heartbeat', room: 'split', see: ['regroup', 'networks'] },
    // Facts about regrouping: G-28, Q-21 to Q-30
    { id: 'regroup', room: 'split', see: ['heartbeat', 'arbitration', 'failover'] },
    // Facts about cluster networks: W-1 to W-4, W-29, W-40 to W-42
    { id: 'networks', room: 'roles', see: ['heartbeat', 'requirements-networks'], drawn: ['wiring'] },
    // Facts about quorum recovery
    { id: 'rescue', room: 'quorumLog', see: ['quorum', 'majority', 'single-quorum'] },
  ]),
  ...inSection('moving', [
    // Facts about failover: G-25, P-10 to P-16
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
      drawn: ['seconds'],
    },
    // Facts about resource restarts
    { id: 'restart', room: 'restart', see: ['failover', 'failover-limits', 'resource-states'] },
    // Facts about the failover threshold and period: P-1, P-2, P-7 to P-12
    { id: 'failover-limits', room: 'threshold', see: ['failover', 'restart'] },
    // Facts about failback: P-3, P-4, P-24 to P-30
    { id: 'failback', room: 'failback', see: ['failover', 'owners'] },
  ]),
  ...inSection('designs', [
    // Facts about cluster models: T-1 to T-3
    {
      id: 'designs',
      room: 'majority',
      see: ['single-quorum', 'majority', 'modes'],
      drawn: ['singleNode', 'quorumDevice', 'nodeSet'],
    },
    // Facts about failover patterns: T-4 to T-8, T-11, T-12
    {
      id: 'modes',
      room: 'ring',
      see: ['owners', 'anti-affinity', 'active-active'],
      drawn: ['pairs', 'standby', 'ring', 'random'],
    },
    // Facts about active/active clusters: T-9, T-10, L-8 to L-13, G-30
    {
      id: 'active-active',
      room: 'active',
      see: ['evs-limits', 'modes'],
      drawn: ['activePassive', 'activeActive'],
    },
    // Facts about anti-affinity: P-6, P-21, E-64
    { id: 'anti-affinity', room: 'spare', see: ['owners', 'evs-limits'] },
  ]),
  ...inSection('before', [
    // Facts about cluster requirements: L-45 to L-57
    {
      id: 'requirements',
      room: 'joining',
      see: ['requirements-storage', 'requirements-networks', 'before-exchange', 'hardware'],
    },
    // Facts about cluster hardware: L-60 to L-65, T-15 to T-18, F-15
    {
      id: 'hardware',
      room: 'paths',
      see: ['requirements', 'requirements-storage', 'networks'],
      drawn: ['wiring'],
    },
    // Facts about storage requirements: L-31 to L-44
    { id: 'requirements-storage', room: 'dynamic', see: ['single-quorum', 'requirements', 'hardware'] },
    // Facts about network requirements: W-28 to W-39, L-54
    { id: 'requirements-networks', room: 'roles', see: ['networks', 'requirements'] },
    // Facts about Active Directory: L-46, A-43, V-85, F-31
    { id: 'directory', room: 'directory', see: ['service-account', 'name-and-address'] },
    // Facts about the Cluster service account: L-47, L-48, C-1, V-50
    { id: 'service-account', room: 'password', see: ['cluster-service', 'directory'] },
    // Facts about creating a cluster: L-56, Q-1, Q-7, N-29
    { id: 'building', room: 'joining', see: ['requirements', 'service-account', 'designs'] },
    // Facts about Exchange prerequisites: E-33 to E-40
    { id: 'before-exchange', room: 'setup', see: ['msdtc', 'evs', 'requirements'] },
    // Facts about MSDTC: E-34
    { id: 'msdtc', room: 'setup', see: ['cluster-group', 'before-exchange'] },
  ]),
  ...inSection('mail', [
    // Facts about Exchange Virtual Servers: E-1 to E-7, G-32
    {
      id: 'evs',
      room: 'move',
      see: ['evs-resources', 'evs-limits', 'virtual-server', 'rolling-upgrade', 'evs-checks', 'evs-settings'],
      drawn: ['failover'],
    },
    // Facts about Exchange resources: E-8 to E-20
    { id: 'evs-resources', room: 'dependency', see: ['evs', 'dependency'], drawn: ['dependencies'] },
    // Facts about Exchange health checks: E-37, E-40 to E-45, A-54
    { id: 'evs-checks', room: 'hang', see: ['resource-monitor', 'restart', 'log-drive'] },
    // Facts about Exchange Virtual Server settings: E-23, E-72 to E-75
    { id: 'evs-settings', room: 'mta', see: ['evs', 'storage-groups', 'not-clustered'] },
    // Facts about Exchange Virtual Server limits: L-5 to L-10, E-60 to E-62
    { id: 'evs-limits', room: 'spare', see: ['active-active', 'evs', 'storage-groups'], drawn: ['standby'] },
    // Facts about storage groups: L-7, A-37, D-6
    { id: 'storage-groups', room: 'stores', see: ['evs-limits', 'log-drive', 'goexchange'] },
    // Facts about a full log drive: D-18, D-66, V-82
    { id: 'log-drive', room: 'logDrive', see: ['storage-groups', 'backup'] },
    // Facts about components that cannot be clustered: L-17 to L-28
    { id: 'not-clustered', room: 'mta', see: ['evs-limits', 'front-end'] },
    // Facts about rolling upgrades: E-76, E-77, N-11, Y-10 to Y-20
    {
      id: 'rolling-upgrade',
      room: 'upgrade',
      see: ['node-states', 'evs', 'best-practice'],
      drawn: ['upgradeSpare', 'upgradeMove', 'upgradeRest'],
    },
  ]),
  ...inSection('nlb', [
    // Facts about Network Load Balancing: B-1, B-2, B-34
    {
      id: 'balancing',
      room: 'hosts',
      see: ['filtering', 'nlb-heartbeat', 'convergence', 'front-end', 'nlb-setup'],
      drawn: ['filtering', 'converged'],
    },
    // Facts about NLB setup: L-58, L-59, B-18 to B-20
    { id: 'nlb-setup', room: 'hosts', see: ['balancing', 'filtering', 'host-priority', 'convergence'] },
    // Facts about NLB filtering: B-12 to B-16
    { id: 'filtering', room: 'ports', see: ['host-priority', 'affinity', 'balancing'], drawn: ['filtering'] },
    // Facts about NLB host priority: B-11, B-12
    { id: 'host-priority', room: 'ports', see: ['filtering', 'convergence'] },
    // Facts about NLB heartbeats: B-3 to B-7
    { id: 'nlb-heartbeat', room: 'hosts', see: ['convergence', 'heartbeat'] },
    // Facts about NLB convergence: B-8 to B-10, J-25
    { id: 'convergence', room: 'rules', see: ['nlb-heartbeat', 'host-priority'], drawn: ['converged'] },
    // Facts about NLB affinity: B-15 to B-17
    { id: 'affinity', room: 'frontEnds', see: ['filtering', 'front-end'] },
    // Facts about front-end servers: B-29 to B-33
    {
      id: 'front-end',
      room: 'frontEnds',
      see: ['balancing', 'affinity', 'not-clustered'],
      drawn: ['frontEnds'],
    },
  ]),
  ...inSection('rescue', [
    // Facts about Automated System Recovery
    { id: 'asr', room: 'asr', see: ['backup', 'rescue'] },
    // Facts about backups: A-6, D-18 to D-24
    { id: 'backup', room: 'backup', see: ['asr', 'log-drive', 'storage-groups'] },
    // Facts about GOexchange, GX-35, GX-38, GX-43 to GX-47
    {
      id: 'goexchange',
      room: 'maintenance',
      see: ['active-active', 'storage-groups', 'backup'],
      drawn: ['maintainedEach', 'maintainedOne'],
    },
    // Facts about best practices
    { id: 'best-practice', room: 'careless', see: ['rolling-upgrade', 'failback', 'requirements'] },
    // The comparison with current products is general knowledge [GK].
    { id: 'then-and-now', room: 'move', see: ['cluster', 'evs', 'quorum'], drawn: ['failover', 'copies'] },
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
    // Facts about joining: F-26, F-27, F-31, V-26, V-29, V-50
    {
      id: 'node-does-not-join',
      room: 'nodes',
      see: ['troubleshooting', 'service-account', 'directory', 'networks'],
    },
    // Facts about forming a cluster, V-3
    {
      id: 'cluster-does-not-start',
      room: 'quorumLog',
      see: ['troubleshooting', 'rescue', 'quorum', 'hardware'],
    },
    // Facts about failed groups, P-7, V-25
    {
      id: 'group-does-not-come-online',
      room: 'address',
      see: ['troubleshooting', 'dependency', 'owners', 'restart', 'failover-limits'],
    },
    // Facts about mailbox access: D-29, D-66, V-85
    {
      id: 'mailboxes-unavailable',
      room: 'logDrive',
      see: ['troubleshooting', 'evs-checks', 'storage-groups', 'directory'],
    },
    // Facts about front-end failures: B-21, J-19, J-25
    {
      id: 'web-access-fails',
      room: 'frontEnds',
      see: ['troubleshooting', 'front-end', 'convergence', 'affinity'],
    },
    // Facts about network failures: W-5 to W-9, V-33, V-36
    {
      id: 'network-partitioned',
      room: 'split',
      see: ['troubleshooting', 'networks', 'heartbeat', 'arbitration'],
    },
    // Facts about failover time, V-39
    {
      id: 'failover-is-slow',
      room: 'seconds',
      see: ['troubleshooting', 'failover-minute', 'restart', 'evs-checks'],
    },
    // Facts about memory fragmentation: L-12, A-40. The event thresholds are from KB325044.
    { id: 'memory-fragmentation', room: 'active', see: ['troubleshooting', 'active-active', 'evs-limits'] },
    { id: 'commands', room: 'prompt', see: ['troubleshooting', 'cluster-exe', 'error-codes'] },
    // Facts about error codes: C-11 to C-13
    { id: 'error-codes', room: 'logs', see: ['troubleshooting', 'events', 'cluster-log'] },
  ]),
];
