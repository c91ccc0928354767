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

const up = (node: string) => ({ node, state: 'Up' as const });
const stopped = (node: string) => ({ node, service: 'Stopped' as const });
const cut = (network: string): ScenarioStep => ({ fault: { kind: 'cut', network, between: [['A'], ['B']] } });

/** Demos of nodes, networks, disks and quorum. */
export const nodeDemos = {
  nodes: {
    given: { nodes: ['A', { name: 'B', state: 'paused' }, { name: 'C', state: 'serviceStopped' }] },
    holds: [up('A'), { node: 'B', state: 'Paused' }, { node: 'C', state: 'Down', screen: 'running' }],
    acts: [
      [{ startService: 'C' }, waitUntil(up('C'))],
      [{ reboot: 'B' }, waitUntil({ node: 'B', state: 'Down' }), waitUntil({ node: 'B', state: 'Paused' })],
      [{ resume: 'B' }, waitUntil(up('B'))],
    ],
  },
  service: {
    given: activePassiveCluster,
    holds: [onlineOn('A'), up('B')],
    acts: [
      [
        { fault: { kind: 'serviceCrash', node: 'A' } },
        waitUntil({ node: 'A', state: 'Down', screen: 'running' }),
      ],
      [waitUntil(onlineOn('B')), waitUntil(up('A'))],
    ],
  },
  password: {
    given: activePassiveCluster,
    before: [{ fault: { kind: 'passwordChanged' } }, { wait: '1m' }],
    holds: [up('A'), up('B')],
    acts: [[{ reboot: 'B' }, waitUntil({ event: 7000, on: 'B' }), staysTrue({ node: 'B', state: 'Down' })]],
  },
  joining: {
    given: { nodes: ['A'], editions: { B: 'enterprise', C: 'standard' } },
    holds: [up('A')],
    acts: [[{ add: 'B' }, waitUntil(up('B'))], [{ refused: { step: { add: 'C' } } }]],
  },
  paths: {
    given: activePassiveCluster,
    holds: [onlineOn('A')],
    acts: [
      [{ fault: { kind: 'path', node: 'A' } }, staysTrue(onlineOn('A'))],
      [{ fault: { kind: 'hba', node: 'A' } }, waitUntil(onlineOn('B'))],
    ],
  },
  dynamic: {
    given: { nodes: ['A', 'B'], groups: [singleResourceGroup], spareDisks: ['dynamic'] },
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
        waitUntil({ resource: 'Data', state: 'Online' }),
      ],
    ],
  },
  split: {
    given: activePassiveCluster,
    holds: [up('B'), { quorum: {}, owner: 'A' }],
    acts: [
      [cut('private'), waitUntil({ event: 1123 }, '3s'), staysTrue(up('B'))],
      [cut('public'), waitUntil(stopped('B'), '30s'), { expect: { quorum: {}, owner: 'A' } }],
    ],
  },
  roles: {
    given: {
      ...activePassiveCluster,
      networks: { public: { role: 'client' }, private: { role: 'internal' } },
    },
    holds: [up('A'), up('B')],
    acts: [
      [cut('private'), waitUntil(stopped('B'), '30s')],
      [{ wait: '10s' }, { set: { network: 'public', role: 'all' } }, waitUntil(up('B'))],
    ],
  },
  quorumDisk: {
    given: activePassiveCluster,
    holds: [onlineOn('A'), { resource: 'Disk Q:', state: 'Online' }],
    acts: [
      [{ fault: { kind: 'disk', resource: 'Disk Q:' } }, waitUntil(stopped('A')), waitUntil(stopped('B'))],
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
      waitUntil({ event: 1148 }),
    ],
    holds: [stopped('A'), stopped('B'), { event: 1148, on: 'A' }],
    acts: [
      [{ startService: { node: 'A', switches: '/resetquorumlog' } }, waitUntil(onlineOn('A'))],
      [{ startService: 'B' }, waitUntil(up('B'))],
    ],
  },
  majority: {
    given: { nodes: ['A', 'B', 'C'], quorum: 'mns', groups: [singleResourceGroup] },
    holds: [onlineOn('A', 'G1'), { resource: 'Majority Node Set', state: 'Online' }],
    acts: [
      [cutPower('C'), staysTrue(onlineOn('A', 'G1'))],
      [cutPower('B'), waitUntil(stopped('A'))],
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
      [{ replaceDisk: 'B' }, waitUntil({ node: 'B', screen: 'noSystem' })],
      [{ restore: 'B' }, waitUntil(up('B'), '2h')],
    ],
  },
  backup: {
    given: { nodes: ['A', 'B'] },
    holds: [{ quorum: {}, owner: 'A' }],
    acts: [
      [
        { backUp: { node: 'A', kind: 'systemState', media: 'Tape' } },
        waitUntil({ backup: { node: 'A', number: 1 }, holds: ['quorumLog'] }),
      ],
      [
        { backUp: { node: 'B', kind: 'systemState', media: 'Tape' } },
        waitUntil({ backup: { node: 'B', number: 1 }, holds: ['systemState'], without: ['quorumLog'] }),
      ],
    ],
  },
} satisfies Record<string, HandbookDemo>;
