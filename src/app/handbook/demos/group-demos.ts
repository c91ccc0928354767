import type { ScenarioStep } from '#scenarios';
import {
  activePassiveCluster,
  cutPowerStep,
  groupOnlineExpectation,
  groupWithOneResource,
  type HandbookDemo,
  staysTrueStep,
  waitUntilStep,
} from './demo-definition.ts';

const failResourceSteps: readonly ScenarioStep[] = [{ fail: 'R1' }, { wait: '30s' }];

/** Demos of groups, resources and failover. */
export const groupDemos = {
  move: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A')],
    acts: [
      [
        { move: { group: 'EVS1', to: 'B' } },
        waitUntilStep(groupOnlineExpectation('B')),
        { expect: { exchangeServers: ['EVS1'] } },
      ],
      [cutPowerStep('B'), waitUntilStep(groupOnlineExpectation('A'))],
    ],
  },
  prompt: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A')],
    acts: [
      [{ run: 'cluster group EVS1 /moveto:B' }, waitUntilStep(groupOnlineExpectation('B'))],
      [{ run: 'cluster node A /pause' }, waitUntilStep({ node: 'A', state: 'Paused' })],
    ],
  },
  states: {
    given: {
      nodes: ['A', 'B'],
      groups: [{ ...groupWithOneResource, resources: [{ name: 'R1', restart: false }, { name: 'R2' }] }],
    },
    before: [{ offline: { resource: 'R2' } }, { wait: '30s' }],
    holds: [
      { group: 'G1', state: 'Partially Online' },
      { resource: 'R1', state: 'Online' },
      { resource: 'R2', state: 'Offline' },
    ],
    acts: [
      [{ online: { resource: 'R2' } }, waitUntilStep(groupOnlineExpectation('A', 'G1'))],
      [
        { fail: 'R1' },
        waitUntilStep({ group: 'G1', state: 'Failed' }),
        staysTrueStep({ resource: 'R2', state: 'Online' }),
      ],
    ],
  },
  core: {
    given: activePassiveCluster,
    holds: [
      groupOnlineExpectation('A'),
      groupOnlineExpectation('A', 'Cluster Group'),
      { resource: 'MSDTC', state: 'Online' },
    ],
    acts: [
      [
        { move: { group: 'Cluster Group', to: 'B' } },
        staysTrueStep(groupOnlineExpectation('A')),
        waitUntilStep({ resource: 'MSDTC', owner: 'B', state: 'Online' }),
        { expect: { quorum: {}, owner: 'B' } },
      ],
    ],
  },
  dependency: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A')],
    acts: [
      [
        { offline: { resource: 'IP (EVS1)' } },
        waitUntilStep({ resource: 'IP (EVS1)', state: 'Offline' }),
        { expect: { resource: 'IS (EVS1)', state: 'Offline' } },
        { expect: { resource: 'Disk (EVS1)', state: 'Online' } },
      ],
      [
        { online: { resource: 'SA (EVS1)' } },
        waitUntilStep({ resource: 'SA (EVS1)', state: 'Online' }),
        { expect: { resource: 'Name (EVS1)', state: 'Online' } },
        staysTrueStep({ resource: 'IS (EVS1)', state: 'Offline' }),
      ],
    ],
  },
  owners: {
    given: {
      nodes: ['A', 'B', 'C'],
      groups: [
        {
          ...groupWithOneResource,
          preferredOwners: ['A', 'B'],
          resources: [{ name: 'R1', possibleOwners: ['A', 'C'] }],
        },
      ],
    },
    holds: [groupOnlineExpectation('A', 'G1')],
    acts: [[cutPowerStep('A'), waitUntilStep(groupOnlineExpectation('C', 'G1'))]],
  },
  monitor: {
    given: {
      nodes: ['A', 'B'],
      groups: [
        {
          ...groupWithOneResource,
          resources: [
            { name: 'R1', restart: false },
            { name: 'R2', separateMonitor: true },
          ],
        },
      ],
    },
    holds: [groupOnlineExpectation('A', 'G1')],
    acts: [
      [
        { fault: { kind: 'monitorCrash', node: 'A' } },
        staysTrueStep({ resource: 'R2', state: 'Online' }),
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
        waitUntilStep({ group: 'EVS1', state: 'Online' }),
      ],
    ],
  },
  seconds: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A'), { quorum: {}, owner: 'A' }],
    acts: [
      [cutPowerStep('A'), waitUntilStep({ event: 1123 }, '3s')],
      [waitUntilStep({ event: 1135, since: 'start' }, '16s'), { expect: { quorum: {}, owner: 'B' } }],
      [waitUntilStep({ resource: 'Name (EVS1)', owner: 'B', state: 'Online' }, '15s')],
      [waitUntilStep(groupOnlineExpectation('B'), '2m')],
    ],
  },
  logs: {
    given: activePassiveCluster,
    before: [cutPowerStep('A'), { wait: '3m' }],
    holds: [groupOnlineExpectation('B'), { event: 1123, on: 'B' }, { event: 1135, on: 'B' }],
    acts: [
      [{ powerOn: 'A' }, waitUntilStep({ node: 'A', state: 'Up' }), { expect: { event: 6008, on: 'A' } }],
    ],
  },
  restart: {
    given: { nodes: ['A', 'B'], groups: [groupWithOneResource] },
    before: [...failResourceSteps, ...failResourceSteps],
    holds: [groupOnlineExpectation('A', 'G1'), { event: 1069, on: 'A', count: 2 }],
    acts: [
      [...failResourceSteps, waitUntilStep(groupOnlineExpectation('A', 'G1'))],
      [...failResourceSteps, waitUntilStep(groupOnlineExpectation('B', 'G1'))],
    ],
  },
  threshold: {
    given: {
      nodes: ['A', 'B'],
      groups: [
        { ...groupWithOneResource, failover: { threshold: 1 }, resources: [{ name: 'R1', threshold: 0 }] },
      ],
    },
    holds: [groupOnlineExpectation('A', 'G1')],
    acts: [
      [...failResourceSteps, waitUntilStep(groupOnlineExpectation('B', 'G1'))],
      [...failResourceSteps, staysTrueStep({ group: 'G1', owner: 'B', state: 'Failed' })],
    ],
  },
  failback: {
    given: {
      ...activePassiveCluster,
      startsAt: '21:00',
      evs: [{ name: 'EVS1', owner: 'A', preferredOwners: ['A'], failback: { from: 22, to: 4 } }],
    },
    before: [cutPowerStep('A'), { wait: '3m' }],
    holds: [groupOnlineExpectation('B'), { node: 'A', state: 'Down' }],
    acts: [
      [
        { powerOn: 'A' },
        waitUntilStep({ node: 'A', state: 'Up' }),
        staysTrueStep(groupOnlineExpectation('B')),
      ],
      [waitUntilStep(groupOnlineExpectation('A'), '1h')],
    ],
  },
  ring: {
    given: {
      nodes: ['A', 'B', 'C'],
      groups: [{ ...groupWithOneResource, preferredOwners: ['A', 'B', 'C'] }],
    },
    holds: [groupOnlineExpectation('A', 'G1')],
    acts: [
      [cutPowerStep('A'), waitUntilStep(groupOnlineExpectation('B', 'G1'))],
      [
        { powerOn: 'A' },
        waitUntilStep({ node: 'A', state: 'Up' }),
        cutPowerStep('B'),
        waitUntilStep(groupOnlineExpectation('C', 'G1')),
      ],
    ],
  },
} satisfies Record<string, HandbookDemo>;
