/** The troubleshooting guides and reference lists, in reading order. */
export const troubleshootingPages = [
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
] as const;
