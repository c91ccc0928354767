import {
  activeActiveCluster,
  activePassiveCluster,
  cutPowerStep,
  groupOnlineExpectation,
  type HandbookDemo,
  staysTrueStep,
  waitUntilStep,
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
    holds: [groupOnlineExpectation('A'), groupOnlineExpectation('B', 'EVS2')],
    acts: [
      [
        cutPowerStep('B'),
        waitUntilStep(groupOnlineExpectation('A', 'EVS2')),
        { expect: groupOnlineExpectation('A') },
      ],
    ],
  },
  spare: {
    given: {
      nodes: ['A', 'B', 'C'],
      evs: [evsWithAntiAffinity('EVS1', 'A'), evsWithAntiAffinity('EVS2', 'B')],
    },
    holds: [groupOnlineExpectation('A'), groupOnlineExpectation('B', 'EVS2')],
    acts: [
      [cutPowerStep('A'), waitUntilStep(groupOnlineExpectation('C'))],
      [cutPowerStep('B'), { wait: '10m' }, staysTrueStep({ group: 'EVS2', stateNot: 'Online' })],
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
        waitUntilStep({ node: 'A', exchange: true }, '1h'),
      ],
    ],
  },
  directory: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A')],
    acts: [
      [{ fault: { kind: 'domainController' } }, waitUntilStep({ event: 2102 }, '20m')],
      [
        { move: { group: 'EVS1', to: 'B' } },
        { wait: '5m' },
        staysTrueStep({ group: 'EVS1', stateNot: 'Online' }),
      ],
    ],
  },
  hang: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A')],
    acts: [
      [
        { fault: { kind: 'hangs', resource: 'IS (EVS1)' } },
        staysTrueStep(groupOnlineExpectation('A')),
        { expect: { lostUserMinutes: { evs: 'EVS1' }, atLeast: 400 } },
      ],
      [waitUntilStep({ event: 1069, since: 'start' }, '3m'), waitUntilStep(groupOnlineExpectation('A'))],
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
        waitUntilStep({ monitoring: { evs: 'EVS2' }, status: 'available' }),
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
        waitUntilStep(store(false)),
        staysTrueStep(groupOnlineExpectation('A')),
      ],
    ],
  },
  upgrade: {
    given: { ...activePassiveCluster, profile: 'exchange2000' },
    holds: [groupOnlineExpectation('A'), { node: 'B', exchange: true }],
    acts: [
      [{ setup: 'B' }, { always: { for: '45m', expect: groupOnlineExpectation('A') } }],
      [
        { offline: { resource: 'SA (EVS1)' } },
        waitUntilStep({ resource: 'SA (EVS1)', state: 'Offline' }),
        { move: { group: 'EVS1', to: 'B' } },
        { wait: '1m' },
        { upgradeEvs: 'EVS1' },
        { online: { group: 'EVS1' } },
        waitUntilStep(groupOnlineExpectation('B')),
      ],
      [
        { setup: 'A' },
        { wait: '45m' },
        { move: { group: 'EVS1', to: 'A' } },
        waitUntilStep(groupOnlineExpectation('A')),
      ],
    ],
  },
  maintenance: {
    given: activeActiveCluster,
    before: [
      { install: { node: 'A', software: 'goexchange' } },
      { goexchange: { do: 'createJob', node: 'A', job: 'Monthly' } },
    ],
    holds: [groupOnlineExpectation('A'), groupOnlineExpectation('B', 'EVS2')],
    acts: [
      [cutPowerStep('B'), waitUntilStep(groupOnlineExpectation('A', 'EVS2'))],
      [
        { goexchange: { do: 'run', node: 'A' } },
        waitUntilStep(store(false)),
        staysTrueStep({ store: { evs: 'EVS2' }, mounted: true }),
      ],
      [waitUntilStep({ goexchange: { node: 'A' }, result: 'Completed' }, '9h'), waitUntilStep(store(true))],
    ],
  },
  careless: {
    given: {
      ...activePassiveCluster,
      evs: [{ name: 'EVS1', owner: 'A', preferredOwners: ['A'], failback: 'immediate' }],
    },
    holds: [groupOnlineExpectation('A')],
    acts: [
      [
        cutPowerStep('A'),
        waitUntilStep(groupOnlineExpectation('B')),
        { powerOn: 'A' },
        waitUntilStep(groupOnlineExpectation('A')),
      ],
      [
        { set: { group: 'EVS1', failback: 'prevent' } },
        cutPowerStep('A'),
        waitUntilStep(groupOnlineExpectation('B')),
        { powerOn: 'A' },
        waitUntilStep({ node: 'A', state: 'Up' }),
        staysTrueStep(groupOnlineExpectation('B')),
      ],
    ],
  },
} satisfies Record<string, HandbookDemo>;
