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

const NEW_PASSWORD = 'Qu0rum-Next';

const up = (node: string) => ({ node, state: 'Up' as const });
const stopped = (node: string) => ({ node, service: 'Stopped' as const });
const cut = (network: string): ScenarioStep => ({ fault: { kind: 'cut', network, between: [['A'], ['B']] } });

/** Demos of nodes, networks, disks and quorum. */
export const nodeDemos = {
  nodes: {
    given: { nodes: ['A', { name: 'B', state: 'paused' }, { name: 'C', state: 'serviceStopped' }] },
    holds: [up('A'), { node: 'B', state: 'Paused' }, { node: 'C', state: 'Down', screen: 'running' }],
    acts: [
      [{ startService: 'C' }, waitUntilStep(up('C'))],
      [
        { reboot: 'B' },
        waitUntilStep({ node: 'B', state: 'Down' }),
        waitUntilStep({ node: 'B', state: 'Paused' }),
      ],
      [{ resume: 'B' }, waitUntilStep(up('B'))],
    ],
  },
  service: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A'), up('B')],
    acts: [
      [
        { fault: { kind: 'serviceCrash', node: 'A' } },
        waitUntilStep({ node: 'A', state: 'Down', screen: 'running' }),
      ],
      [waitUntilStep(groupOnlineExpectation('B')), waitUntilStep(up('A'))],
    ],
  },
  password: {
    given: activePassiveCluster,
    before: [{ account: { name: 'svc-cluster', do: 'setPassword', password: NEW_PASSWORD } }, { wait: '1m' }],
    holds: [up('A'), up('B')],
    acts: [
      [{ reboot: 'B' }, waitUntilStep({ event: 7000, on: 'B' }), staysTrueStep({ node: 'B', state: 'Down' })],
      [
        { run: { line: `cluster /changepassword:${NEW_PASSWORD},Heart-8eat /skipdc /force`, on: 'A' } },
        staysTrueStep({ node: 'B', state: 'Down' }),
      ],
      [
        { run: { line: `sc config clussvc password= ${NEW_PASSWORD}`, on: 'B' } },
        { startService: 'B' },
        waitUntilStep(up('B')),
      ],
    ],
  },
  joining: {
    given: { nodes: ['A'], editions: { B: 'enterprise', C: 'standard' } },
    holds: [up('A')],
    acts: [[{ add: 'B' }, waitUntilStep(up('B'))], [{ refused: { step: { add: 'C' } } }]],
  },
  paths: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A')],
    acts: [
      [{ fault: { kind: 'path', node: 'A' } }, staysTrueStep(groupOnlineExpectation('A'))],
      [{ fault: { kind: 'hba', node: 'A' } }, waitUntilStep(groupOnlineExpectation('B'))],
    ],
  },
  drives: {
    given: { ...activePassiveCluster, raid: [{ disk: 'Disk (EVS1)', level: 5, drives: 4 }] },
    holds: [groupOnlineExpectation('A'), { raid: 'Disk (EVS1)', state: 'Ok' }],
    acts: [
      [{ fault: { kind: 'part', part: 'ARRAY/bay2' } }, staysTrueStep(groupOnlineExpectation('A'))],
      [
        { takeOut: 'ARRAY/bay2' },
        { fit: { part: 'ARRAY/bay2' } },
        waitUntilStep({ part: 'ARRAY/bay2', led: 'flashingGreen' }),
      ],
      [{ wait: '150m' }, waitUntilStep({ raid: 'Disk (EVS1)', state: 'Ok' })],
    ],
  },
  dynamic: {
    given: { nodes: ['A', 'B'], groups: [groupWithOneResource], spareDisks: ['dynamic'] },
    before: [{ disks: { do: 'format', node: 'A', disk: 2, letter: 'S' } }, { wait: '2m' }],
    holds: [{ volume: { disk: 2 }, fileSystem: 'NTFS', at: 'S:' }],
    acts: [
      [
        {
          refused: {
            step: { create: { resource: { name: 'Data', type: 'Physical Disk', disk: 'S' }, group: 'G1' } },
          },
        },
      ],
      [
        { disks: { do: 'delete', node: 'A', disk: 2 } },
        { disks: { do: 'convert', node: 'A', disk: 2, to: 'basic' } },
        { disks: { do: 'format', node: 'A', disk: 2, letter: 'S' } },
        { wait: '2m' },
        { create: { resource: { name: 'Data', type: 'Physical Disk', disk: 'S' }, group: 'G1' } },
        { online: { resource: 'Data' } },
        waitUntilStep({ resource: 'Data', state: 'Online' }),
      ],
    ],
  },
  split: {
    given: activePassiveCluster,
    holds: [up('B'), { quorum: {}, owner: 'A' }],
    acts: [
      [cut('private'), waitUntilStep({ event: 1123 }, '3s'), staysTrueStep(up('B'))],
      [cut('public'), waitUntilStep(stopped('B'), '30s'), { expect: { quorum: {}, owner: 'A' } }],
    ],
  },
  roles: {
    given: {
      ...activePassiveCluster,
      networks: { public: { role: 'client' }, private: { role: 'internal' } },
    },
    holds: [up('A'), up('B')],
    acts: [
      [cut('private'), waitUntilStep(stopped('B'), '30s')],
      [{ wait: '10s' }, { set: { network: 'public', role: 'all' } }, waitUntilStep(up('B'))],
    ],
  },
  quorumDisk: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A'), { resource: 'Disk Q:', state: 'Online' }],
    acts: [
      [
        { fault: { kind: 'disk', resource: 'Disk Q:' } },
        waitUntilStep(stopped('A')),
        waitUntilStep(stopped('B')),
      ],
    ],
  },
  quorumLog: {
    given: activePassiveCluster,
    before: [
      { stopService: 'B' },
      { stopService: 'A' },
      { wait: '3m' },
      { fault: { kind: 'quorumLogCorrupt' } },
      { startService: 'A' },
      waitUntilStep({ event: 1148 }),
    ],
    holds: [stopped('A'), stopped('B'), { event: 1148, on: 'A' }],
    acts: [
      [
        { startService: { node: 'A', switches: '/resetquorumlog' } },
        waitUntilStep(groupOnlineExpectation('A')),
      ],
      [{ startService: 'B' }, waitUntilStep(up('B'))],
    ],
  },
  majority: {
    given: { nodes: ['A', 'B', 'C'], quorum: 'mns', groups: [groupWithOneResource] },
    holds: [groupOnlineExpectation('A', 'G1'), { resource: 'Majority Node Set', state: 'Online' }],
    acts: [
      [cutPowerStep('C'), staysTrueStep(groupOnlineExpectation('A', 'G1'))],
      [cutPowerStep('B'), waitUntilStep(stopped('A'))],
    ],
  },
  asr: {
    given: { nodes: ['A', 'B'] },
    before: [
      { backUp: { node: 'B', kind: 'asr', media: 'Tape' } },
      { wait: '45m' },
      { floppy: 'B' },
      { wait: '2m' },
      { fault: { kind: 'systemDisk', node: 'B' } },
      { wait: '1m' },
    ],
    holds: [
      { node: 'B', state: 'Down' },
      { backup: { node: 'B', number: 1 }, holds: ['floppy', 'systemFiles'] },
    ],
    acts: [
      [{ replaceDisk: 'B' }, waitUntilStep({ node: 'B', screen: 'noSystem' })],
      [{ restore: 'B' }, waitUntilStep(up('B'), '2h')],
    ],
  },
  backup: {
    given: { nodes: ['A', 'B'] },
    holds: [{ quorum: {}, owner: 'A' }],
    acts: [
      [
        { backUp: { node: 'A', kind: 'systemState', media: 'Tape' } },
        waitUntilStep({ backup: { node: 'A', number: 1 }, holds: ['quorumLog'] }),
      ],
      [
        { backUp: { node: 'B', kind: 'systemState', media: 'Tape' } },
        waitUntilStep({ backup: { node: 'B', number: 1 }, holds: ['systemState'], without: ['quorumLog'] }),
      ],
    ],
  },
} satisfies Record<string, HandbookDemo>;
