import {
  activeActiveCluster,
  activePassiveCluster,
  cutPower,
  type HandbookDemo,
  onlineOn,
  staysTrue,
  waitUntil,
} from './demo-definition.ts';

const store = (mounted: boolean) => ({ store: { evs: 'EVS1' }, mounted });
const evsWithAntiAffinity = (name: string, owner: string) => ({
  name,
  owner,
  preferredOwners: ['A', 'B', 'C'],
  antiAffinity: ['Exchange'],
});

/** Demos of clustered Exchange. */
export const exchangeDemos = {
  active: {
    given: activeActiveCluster,
    holds: [onlineOn('A'), onlineOn('B', 'EVS2')],
    acts: [[cutPower('B'), waitUntil(onlineOn('A', 'EVS2')), { expect: onlineOn('A') }]],
  },
  spare: {
    given: {
      nodes: ['A', 'B', 'C'],
      evs: [evsWithAntiAffinity('EVS1', 'A'), evsWithAntiAffinity('EVS2', 'B')],
    },
    holds: [onlineOn('A'), onlineOn('B', 'EVS2')],
    acts: [
      [cutPower('A'), waitUntil(onlineOn('C'))],
      [cutPower('B'), { wait: '10m' }, staysTrue({ group: 'EVS2', stateNot: 'Online' })],
    ],
  },
  setup: {
    given: { nodes: [{ name: 'A', components: ['dotNet', 'www', 'smtp', 'nntp'] }] },
    holds: [{ exists: { resource: 'MSDTC' }, is: false }],
    acts: [
      [{ refused: { step: { setup: 'A' } } }],
      [
        { installComponents: { node: 'A', components: ['aspNet'] } },
        { wait: '5m' },
        { refused: { step: { setup: 'A' }, code: 'exchange.noMsdtc' } },
      ],
      [
        {
          create: {
            resource: {
              name: 'MSDTC',
              type: 'Distributed Transaction Coordinator',
              dependsOn: ['Cluster Name', 'Disk Q:'],
            },
            group: 'Cluster Group',
          },
        },
        { online: { resource: 'MSDTC' } },
        { wait: '30s' },
        { setup: 'A' },
        waitUntil({ node: 'A', exchange: true }, '1h'),
      ],
    ],
  },
  directory: {
    given: activePassiveCluster,
    holds: [onlineOn('A')],
    acts: [
      [{ fault: { kind: 'domainController' } }, waitUntil({ event: 2102 }, '20m')],
      [
        { move: { group: 'EVS1', to: 'B' } },
        { wait: '5m' },
        staysTrue({ group: 'EVS1', stateNot: 'Online' }),
      ],
    ],
  },
  hang: {
    given: activePassiveCluster,
    holds: [onlineOn('A')],
    acts: [
      [
        { fault: { kind: 'hangs', resource: 'IS (EVS1)' } },
        staysTrue(onlineOn('A')),
        { expect: { lostUserMinutes: { evs: 'EVS1' }, atLeast: 400 } },
      ],
      [waitUntil({ event: 1069, since: 'start' }, '3m'), waitUntil(onlineOn('A'))],
    ],
  },
  mta: {
    given: activeActiveCluster,
    holds: [
      { resource: 'MTA (EVS1)', state: 'Online' },
      { exists: { resource: 'MTA (EVS2)' }, is: false },
      { monitoring: { evs: 'EVS2' }, status: 'critical' },
    ],
    acts: [
      [
        { systemManager: { do: 'setMonitoring', server: 'EVS2', watchMta: false } },
        waitUntil({ monitoring: { evs: 'EVS2' }, status: 'available' }),
      ],
    ],
  },
  stores: {
    given: { ...activePassiveCluster, evs: [{ name: 'EVS1', owner: 'A', storageGroups: 4 }] },
    holds: [store(true)],
    acts: [
      [
        {
          refused: {
            step: {
              systemManager: {
                do: 'createStorageGroup',
                server: 'EVS1',
                storageGroup: 'SG5',
                logPath: 'E:\\SG5',
                systemPath: 'E:\\SG5',
              },
            },
          },
        },
      ],
      [
        { systemManager: { do: 'dismountStore', server: 'EVS1' } },
        waitUntil(store(false)),
        staysTrue(onlineOn('A')),
      ],
    ],
  },
  logDrive: {
    given: activePassiveCluster,
    before: [{ fault: { kind: 'logDriveFull', evs: 'EVS1' } }, { wait: '1m' }],
    holds: [onlineOn('A'), store(false), { event: 428 }],
    acts: [
      [{ move: { group: 'EVS1', to: 'B' } }, { wait: '5m' }, staysTrue(store(false))],
      [{ heal: { kind: 'logDriveFull', evs: 'EVS1' } }, waitUntil(store(true))],
    ],
  },
  upgrade: {
    given: { ...activePassiveCluster, profile: 'exchange2000' },
    holds: [onlineOn('A'), { node: 'B', exchange: true }],
    acts: [
      [{ setup: 'B' }, { always: { for: '45m', expect: onlineOn('A') } }],
      [
        { offline: { resource: 'SA (EVS1)' } },
        waitUntil({ resource: 'SA (EVS1)', state: 'Offline' }),
        { move: { group: 'EVS1', to: 'B' } },
        { wait: '1m' },
        { upgradeEvs: 'EVS1' },
        { online: { group: 'EVS1' } },
        waitUntil(onlineOn('B')),
      ],
      [{ setup: 'A' }, { wait: '45m' }, { move: { group: 'EVS1', to: 'A' } }, waitUntil(onlineOn('A'))],
    ],
  },
  maintenance: {
    given: activeActiveCluster,
    before: [
      { install: { node: 'A', software: 'goexchange' } },
      { goexchange: { do: 'createJob', node: 'A', job: 'Monthly' } },
    ],
    holds: [onlineOn('A'), onlineOn('B', 'EVS2')],
    acts: [
      [cutPower('B'), waitUntil(onlineOn('A', 'EVS2'))],
      [
        { goexchange: { do: 'run', node: 'A' } },
        waitUntil(store(false)),
        staysTrue({ store: { evs: 'EVS2' }, mounted: true }),
      ],
      [waitUntil({ goexchange: { node: 'A' }, result: 'Completed' }, '9h'), waitUntil(store(true))],
    ],
  },
  careless: {
    given: {
      ...activePassiveCluster,
      evs: [{ name: 'EVS1', owner: 'A', preferredOwners: ['A'], failback: 'immediate' }],
    },
    holds: [onlineOn('A')],
    acts: [
      [cutPower('A'), waitUntil(onlineOn('B')), { powerOn: 'A' }, waitUntil(onlineOn('A'))],
      [
        { set: { group: 'EVS1', failback: 'prevent' } },
        cutPower('A'),
        waitUntil(onlineOn('B')),
        { powerOn: 'A' },
        waitUntil({ node: 'A', state: 'Up' }),
        staysTrue(onlineOn('B')),
      ],
    ],
  },
} satisfies Record<string, HandbookDemo>;
