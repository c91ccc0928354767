import type { ScenarioStep } from '#scenarios';
import {
  activePassiveCluster,
  cutPower,
  type HandbookDemo,
  onlineOn,
  singleResourceGroup,
  staysTrue,
  waitUntil,
} from './demo-definition.ts';

const failResourceSteps: readonly ScenarioStep[] = [{ fail: 'R1' }, { wait: '30s' }];

/** Demos of groups, resources and failover. */
export const groupDemos = {
  move: {
    given: activePassiveCluster,
    holds: [onlineOn('A')],
    acts: [
      [
        { move: { group: 'EVS1', to: 'B' } },
        waitUntil(onlineOn('B')),
        { expect: { exchangeServers: ['EVS1'] } },
      ],
      [cutPower('B'), waitUntil(onlineOn('A'))],
    ],
  },
  prompt: {
    given: activePassiveCluster,
    holds: [onlineOn('A')],
    acts: [
      [{ run: 'cluster group EVS1 /moveto:B' }, waitUntil(onlineOn('B'))],
      [{ run: 'cluster node A /pause' }, waitUntil({ node: 'A', state: 'Paused' })],
    ],
  },
  states: {
    given: {
      nodes: ['A', 'B'],
      groups: [{ ...singleResourceGroup, resources: [{ name: 'R1', restart: false }, { name: 'R2' }] }],
    },
    before: [{ offline: { resource: 'R2' } }, { wait: '30s' }],
    holds: [
      { group: 'G1', state: 'Partially Online' },
      { resource: 'R1', state: 'Online' },
      { resource: 'R2', state: 'Offline' },
    ],
    acts: [
      [{ online: { resource: 'R2' } }, waitUntil(onlineOn('A', 'G1'))],
      [
        { fail: 'R1' },
        waitUntil({ group: 'G1', state: 'Failed' }),
        staysTrue({ resource: 'R2', state: 'Online' }),
      ],
    ],
  },
  core: {
    given: activePassiveCluster,
    holds: [onlineOn('A'), onlineOn('A', 'Cluster Group'), { resource: 'MSDTC', state: 'Online' }],
    acts: [
      [
        { move: { group: 'Cluster Group', to: 'B' } },
        staysTrue(onlineOn('A')),
        waitUntil({ resource: 'MSDTC', owner: 'B', state: 'Online' }),
        { expect: { quorum: {}, owner: 'B' } },
      ],
    ],
  },
  dependency: {
    given: activePassiveCluster,
    holds: [onlineOn('A')],
    acts: [
      [
        { offline: { resource: 'IP (EVS1)' } },
        waitUntil({ resource: 'IP (EVS1)', state: 'Offline' }),
        { expect: { resource: 'IS (EVS1)', state: 'Offline' } },
        { expect: { resource: 'Disk (EVS1)', state: 'Online' } },
      ],
      [
        { online: { resource: 'SA (EVS1)' } },
        waitUntil({ resource: 'SA (EVS1)', state: 'Online' }),
        { expect: { resource: 'Name (EVS1)', state: 'Online' } },
        staysTrue({ resource: 'IS (EVS1)', state: 'Offline' }),
      ],
    ],
  },
  owners: {
    given: {
      nodes: ['A', 'B', 'C'],
      groups: [
        {
          ...singleResourceGroup,
          preferredOwners: ['A', 'B'],
          resources: [{ name: 'R1', possibleOwners: ['A', 'C'] }],
        },
      ],
    },
    holds: [onlineOn('A', 'G1')],
    acts: [[cutPower('A'), waitUntil(onlineOn('C', 'G1'))]],
  },
  monitor: {
    given: {
      nodes: ['A', 'B'],
      groups: [
        {
          ...singleResourceGroup,
          resources: [
            { name: 'R1', restart: false },
            { name: 'R2', separateMonitor: true },
          ],
        },
      ],
    },
    holds: [onlineOn('A', 'G1')],
    acts: [
      [
        { fault: { kind: 'monitorCrash', node: 'A' } },
        staysTrue({ resource: 'R2', state: 'Online' }),
        { expect: { resource: 'R1', state: 'Failed' } },
      ],
    ],
  },
  address: {
    given: activePassiveCluster,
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
        waitUntil({ group: 'EVS1', state: 'Online' }),
      ],
    ],
  },
  seconds: {
    given: activePassiveCluster,
    holds: [onlineOn('A'), { quorum: {}, owner: 'A' }],
    acts: [
      [cutPower('A'), waitUntil({ event: 1123 }, '3s')],
      [waitUntil({ event: 1135, since: 'start' }, '16s'), { expect: { quorum: {}, owner: 'B' } }],
      [waitUntil({ resource: 'Name (EVS1)', owner: 'B', state: 'Online' }, '15s')],
      [waitUntil(onlineOn('B'), '2m')],
    ],
  },
  logs: {
    given: activePassiveCluster,
    before: [cutPower('A'), { wait: '3m' }],
    holds: [onlineOn('B'), { event: 1123, on: 'B' }, { event: 1135, on: 'B' }],
    acts: [[{ powerOn: 'A' }, waitUntil({ node: 'A', state: 'Up' }), { expect: { event: 6008, on: 'A' } }]],
  },
  restart: {
    given: { nodes: ['A', 'B'], groups: [singleResourceGroup] },
    before: [...failResourceSteps, ...failResourceSteps],
    holds: [onlineOn('A', 'G1'), { event: 1069, on: 'A', count: 2 }],
    acts: [
      [...failResourceSteps, waitUntil(onlineOn('A', 'G1'))],
      [...failResourceSteps, waitUntil(onlineOn('B', 'G1'))],
    ],
  },
  threshold: {
    given: {
      nodes: ['A', 'B'],
      groups: [
        { ...singleResourceGroup, failover: { threshold: 1 }, resources: [{ name: 'R1', threshold: 0 }] },
      ],
    },
    holds: [onlineOn('A', 'G1')],
    acts: [
      [...failResourceSteps, waitUntil(onlineOn('B', 'G1'))],
      [...failResourceSteps, staysTrue({ group: 'G1', owner: 'B', state: 'Failed' })],
    ],
  },
  failback: {
    given: {
      ...activePassiveCluster,
      startsAt: '21:00',
      evs: [{ name: 'EVS1', owner: 'A', preferredOwners: ['A'], failback: { from: 22, to: 4 } }],
    },
    before: [cutPower('A'), { wait: '3m' }],
    holds: [onlineOn('B'), { node: 'A', state: 'Down' }],
    acts: [
      [{ powerOn: 'A' }, waitUntil({ node: 'A', state: 'Up' }), staysTrue(onlineOn('B'))],
      [waitUntil(onlineOn('A'), '1h')],
    ],
  },
  ring: {
    given: { nodes: ['A', 'B', 'C'], groups: [{ ...singleResourceGroup, preferredOwners: ['A', 'B', 'C'] }] },
    holds: [onlineOn('A', 'G1')],
    acts: [
      [cutPower('A'), waitUntil(onlineOn('B', 'G1'))],
      [
        { powerOn: 'A' },
        waitUntil({ node: 'A', state: 'Up' }),
        cutPower('B'),
        waitUntil(onlineOn('C', 'G1')),
      ],
    ],
  },
} satisfies Record<string, HandbookDemo>;
