import { bothActive, dies, on, type PageRoom, pair, stays, until } from './page-room.ts';

const store = (mounted: boolean) => ({ store: { evs: 'EVS1' }, mounted });
const apart = (name: string, owner: string) => ({
  name,
  owner,
  preferredOwners: ['A', 'B', 'C'],
  antiAffinity: ['Exchange'],
});

/** Demos of clustered Exchange. */
export const mailRooms = {
  active: {
    given: bothActive,
    holds: [on('A'), on('B', 'EVS2')],
    acts: [[dies('B'), until(on('A', 'EVS2')), { expect: on('A') }]],
  },
  spare: {
    given: { nodes: ['A', 'B', 'C'], evs: [apart('EVS1', 'A'), apart('EVS2', 'B')] },
    holds: [on('A'), on('B', 'EVS2')],
    acts: [
      [dies('A'), until(on('C'))],
      [dies('B'), { wait: '10m' }, stays({ group: 'EVS2', stateNot: 'Online' })],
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
        until({ node: 'A', exchange: true }, '1h'),
      ],
    ],
  },
  directory: {
    given: pair,
    holds: [on('A')],
    acts: [
      [{ fault: { kind: 'domainController' } }, until({ event: 2102 }, '20m')],
      [{ move: { group: 'EVS1', to: 'B' } }, { wait: '5m' }, stays({ group: 'EVS1', stateNot: 'Online' })],
    ],
  },
  hang: {
    given: pair,
    holds: [on('A')],
    acts: [
      [
        { fault: { kind: 'hangs', resource: 'IS (EVS1)' } },
        stays(on('A')),
        { expect: { lostUserMinutes: { evs: 'EVS1' }, atLeast: 400 } },
      ],
      [until({ event: 1069, since: 'start' }, '3m'), until(on('A'))],
    ],
  },
  mta: {
    given: bothActive,
    holds: [
      { resource: 'MTA (EVS1)', state: 'Online' },
      { exists: { resource: 'MTA (EVS2)' }, is: false },
      { monitoring: { evs: 'EVS2' }, status: 'critical' },
    ],
    acts: [
      [
        { systemManager: { do: 'setMonitoring', server: 'EVS2', watchMta: false } },
        until({ monitoring: { evs: 'EVS2' }, status: 'available' }),
      ],
    ],
  },
  stores: {
    given: { ...pair, evs: [{ name: 'EVS1', owner: 'A', storageGroups: 4 }] },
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
      [{ systemManager: { do: 'dismountStore', server: 'EVS1' } }, until(store(false)), stays(on('A'))],
    ],
  },
  logDrive: {
    given: pair,
    before: [{ fault: { kind: 'logDriveFull', evs: 'EVS1' } }, { wait: '1m' }],
    holds: [on('A'), store(false), { event: 428 }],
    acts: [
      [{ move: { group: 'EVS1', to: 'B' } }, { wait: '5m' }, stays(store(false))],
      [{ heal: { kind: 'logDriveFull', evs: 'EVS1' } }, until(store(true))],
    ],
  },
  upgrade: {
    given: { ...pair, profile: 'exchange2000' },
    holds: [on('A'), { node: 'B', exchange: true }],
    acts: [
      [{ setup: 'B' }, { always: { for: '45m', expect: on('A') } }],
      [
        { offline: { resource: 'SA (EVS1)' } },
        until({ resource: 'SA (EVS1)', state: 'Offline' }),
        { move: { group: 'EVS1', to: 'B' } },
        { wait: '1m' },
        { upgradeEvs: 'EVS1' },
        { online: { group: 'EVS1' } },
        until(on('B')),
      ],
      [{ setup: 'A' }, { wait: '45m' }, { move: { group: 'EVS1', to: 'A' } }, until(on('A'))],
    ],
  },
  maintenance: {
    given: bothActive,
    before: [
      { install: { node: 'A', software: 'goexchange' } },
      { goexchange: { do: 'createJob', node: 'A', job: 'Monthly' } },
    ],
    holds: [on('A'), on('B', 'EVS2')],
    acts: [
      [dies('B'), until(on('A', 'EVS2'))],
      [
        { goexchange: { do: 'run', node: 'A' } },
        until(store(false)),
        stays({ store: { evs: 'EVS2' }, mounted: true }),
      ],
      [until({ goexchange: { node: 'A' }, result: 'Completed' }, '9h'), until(store(true))],
    ],
  },
  careless: {
    given: { ...pair, evs: [{ name: 'EVS1', owner: 'A', preferredOwners: ['A'], failback: 'immediate' }] },
    holds: [on('A')],
    acts: [
      [dies('A'), until(on('B')), { powerOn: 'A' }, until(on('A'))],
      [
        { set: { group: 'EVS1', failback: 'prevent' } },
        dies('A'),
        until(on('B')),
        { powerOn: 'A' },
        until({ node: 'A', state: 'Up' }),
        stays(on('B')),
      ],
    ],
  },
} satisfies Record<string, PageRoom>;
