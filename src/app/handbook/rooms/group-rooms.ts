import type { Step } from '#scenarios';
import { dies, on, type PageRoom, pair, plainGroup, stays, until } from './page-room.ts';

const fails: readonly Step[] = [{ fail: 'R1' }, { wait: '30s' }];

/** Demos of groups, resources and failover. */
export const groupRooms = {
  move: {
    given: pair,
    holds: [on('A')],
    acts: [
      [{ move: { group: 'EVS1', to: 'B' } }, until(on('B')), { expect: { exchangeServers: ['EVS1'] } }],
      [dies('B'), until(on('A'))],
    ],
  },
  prompt: {
    given: pair,
    holds: [on('A')],
    acts: [
      [{ run: 'cluster group EVS1 /moveto:B' }, until(on('B'))],
      [{ run: 'cluster node A /pause' }, until({ node: 'A', state: 'Paused' })],
    ],
  },
  states: {
    given: {
      nodes: ['A', 'B'],
      groups: [{ ...plainGroup, resources: [{ name: 'R1', restart: false }, { name: 'R2' }] }],
    },
    before: [{ offline: { resource: 'R2' } }, { wait: '30s' }],
    holds: [
      { group: 'G1', state: 'Partially Online' },
      { resource: 'R1', state: 'Online' },
      { resource: 'R2', state: 'Offline' },
    ],
    acts: [
      [{ online: { resource: 'R2' } }, until(on('A', 'G1'))],
      [{ fail: 'R1' }, until({ group: 'G1', state: 'Failed' }), stays({ resource: 'R2', state: 'Online' })],
    ],
  },
  core: {
    given: pair,
    holds: [on('A'), on('A', 'Cluster Group'), { resource: 'MSDTC', state: 'Online' }],
    acts: [
      [
        { move: { group: 'Cluster Group', to: 'B' } },
        stays(on('A')),
        until({ resource: 'MSDTC', owner: 'B', state: 'Online' }),
        { expect: { quorum: {}, owner: 'B' } },
      ],
    ],
  },
  dependency: {
    given: pair,
    holds: [on('A')],
    acts: [
      [
        { offline: { resource: 'IP (EVS1)' } },
        until({ resource: 'IP (EVS1)', state: 'Offline' }),
        { expect: { resource: 'IS (EVS1)', state: 'Offline' } },
        { expect: { resource: 'Disk (EVS1)', state: 'Online' } },
      ],
      [
        { online: { resource: 'SA (EVS1)' } },
        until({ resource: 'SA (EVS1)', state: 'Online' }),
        { expect: { resource: 'Name (EVS1)', state: 'Online' } },
        stays({ resource: 'IS (EVS1)', state: 'Offline' }),
      ],
    ],
  },
  owners: {
    given: {
      nodes: ['A', 'B', 'C'],
      groups: [
        {
          ...plainGroup,
          preferredOwners: ['A', 'B'],
          resources: [{ name: 'R1', possibleOwners: ['A', 'C'] }],
        },
      ],
    },
    holds: [on('A', 'G1')],
    acts: [[dies('A'), until(on('C', 'G1'))]],
  },
  monitor: {
    given: {
      nodes: ['A', 'B'],
      groups: [
        {
          ...plainGroup,
          resources: [
            { name: 'R1', restart: false },
            { name: 'R2', separateMonitor: true },
          ],
        },
      ],
    },
    holds: [on('A', 'G1')],
    acts: [
      [
        { fault: { kind: 'monitorCrash', node: 'A' } },
        stays({ resource: 'R2', state: 'Online' }),
        { expect: { resource: 'R1', state: 'Failed' } },
      ],
    ],
  },
  address: {
    given: pair,
    before: [
      { offline: { group: 'EVS1' } },
      { wait: '3m' },
      { fault: { kind: 'duplicateAddress', resource: 'IP (EVS1)' } },
      { online: { group: 'EVS1' } },
      { wait: '10m' },
    ],
    holds: [{ resource: 'IP (EVS1)', state: 'Failed' }, { event: 1049 }],
    acts: [
      [
        { heal: { kind: 'duplicateAddress', resource: 'IP (EVS1)' } },
        { online: { group: 'EVS1' } },
        until({ group: 'EVS1', state: 'Online' }),
      ],
    ],
  },
  seconds: {
    given: pair,
    holds: [on('A'), { quorum: {}, owner: 'A' }],
    acts: [
      [dies('A'), until({ event: 1123 }, '3s')],
      [until({ event: 1135, since: 'start' }, '16s'), { expect: { quorum: {}, owner: 'B' } }],
      [until({ resource: 'Name (EVS1)', owner: 'B', state: 'Online' }, '15s')],
      [until(on('B'), '2m')],
    ],
  },
  logs: {
    given: pair,
    before: [dies('A'), { wait: '3m' }],
    holds: [on('B'), { event: 1123, on: 'B' }, { event: 1135, on: 'B' }],
    acts: [[{ powerOn: 'A' }, until({ node: 'A', state: 'Up' }), { expect: { event: 6008, on: 'A' } }]],
  },
  restart: {
    given: { nodes: ['A', 'B'], groups: [plainGroup] },
    before: [...fails, ...fails],
    holds: [on('A', 'G1'), { event: 1069, on: 'A', count: 2 }],
    acts: [
      [...fails, until(on('A', 'G1'))],
      [...fails, until(on('B', 'G1'))],
    ],
  },
  threshold: {
    given: {
      nodes: ['A', 'B'],
      groups: [{ ...plainGroup, failover: { threshold: 1 }, resources: [{ name: 'R1', threshold: 0 }] }],
    },
    holds: [on('A', 'G1')],
    acts: [
      [...fails, until(on('B', 'G1'))],
      [...fails, stays({ group: 'G1', owner: 'B', state: 'Failed' })],
    ],
  },
  failback: {
    given: {
      ...pair,
      startsAt: '21:00',
      evs: [{ name: 'EVS1', owner: 'A', preferredOwners: ['A'], failback: { from: 22, to: 4 } }],
    },
    before: [dies('A'), { wait: '3m' }],
    holds: [on('B'), { node: 'A', state: 'Down' }],
    acts: [[{ powerOn: 'A' }, until({ node: 'A', state: 'Up' }), stays(on('B'))], [until(on('A'), '1h')]],
  },
  ring: {
    given: { nodes: ['A', 'B', 'C'], groups: [{ ...plainGroup, preferredOwners: ['A', 'B', 'C'] }] },
    holds: [on('A', 'G1')],
    acts: [
      [dies('A'), until(on('B', 'G1'))],
      [{ powerOn: 'A' }, until({ node: 'A', state: 'Up' }), dies('B'), until(on('C', 'G1'))],
    ],
  },
} satisfies Record<string, PageRoom>;
