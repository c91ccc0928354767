import type { Step } from '#scenarios';
import { dies, on, type PageRoom, pair, plainGroup, stays, until } from './page-room.ts';

const up = (node: string) => ({ node, state: 'Up' as const });
const stopped = (node: string) => ({ node, service: 'Stopped' as const });
const cut = (network: string): Step => ({ fault: { kind: 'cut', network, between: [['A'], ['B']] } });

/** Demos of nodes, networks, disks and quorum. */
export const nodeRooms = {
  nodes: {
    given: { nodes: ['A', { name: 'B', state: 'paused' }, { name: 'C', state: 'serviceStopped' }] },
    holds: [up('A'), { node: 'B', state: 'Paused' }, { node: 'C', state: 'Down', screen: 'running' }],
    acts: [
      [{ startService: 'C' }, until(up('C'))],
      [{ reboot: 'B' }, until({ node: 'B', state: 'Down' }), until({ node: 'B', state: 'Paused' })],
      [{ resume: 'B' }, until(up('B'))],
    ],
  },
  service: {
    given: pair,
    holds: [on('A'), up('B')],
    acts: [
      [
        { fault: { kind: 'serviceCrash', node: 'A' } },
        until({ node: 'A', state: 'Down', screen: 'running' }),
      ],
      [until(on('B')), until(up('A'))],
    ],
  },
  password: {
    given: pair,
    before: [{ fault: { kind: 'passwordChanged' } }, { wait: '1m' }],
    holds: [up('A'), up('B')],
    acts: [[{ reboot: 'B' }, until({ event: 7000, on: 'B' }), stays({ node: 'B', state: 'Down' })]],
  },
  joining: {
    given: { nodes: ['A'], editions: { B: 'enterprise', C: 'standard' } },
    holds: [up('A')],
    acts: [[{ add: 'B' }, until(up('B'))], [{ refused: { step: { add: 'C' } } }]],
  },
  paths: {
    given: pair,
    holds: [on('A')],
    acts: [
      [{ fault: { kind: 'path', node: 'A' } }, stays(on('A'))],
      [{ fault: { kind: 'hba', node: 'A' } }, until(on('B'))],
    ],
  },
  dynamic: {
    given: { nodes: ['A', 'B'], groups: [plainGroup], spareDisks: ['dynamic'] },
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
        until({ resource: 'Data', state: 'Online' }),
      ],
    ],
  },
  split: {
    given: pair,
    holds: [up('B'), { quorum: {}, owner: 'A' }],
    acts: [
      [cut('private'), until({ event: 1123 }, '3s'), stays(up('B'))],
      [cut('public'), until(stopped('B'), '30s'), { expect: { quorum: {}, owner: 'A' } }],
    ],
  },
  roles: {
    given: { ...pair, networks: { public: { role: 'client' }, private: { role: 'internal' } } },
    holds: [up('A'), up('B')],
    acts: [
      [cut('private'), until(stopped('B'), '30s')],
      [{ wait: '10s' }, { set: { network: 'public', role: 'all' } }, until(up('B'))],
    ],
  },
  quorumDisk: {
    given: pair,
    holds: [on('A'), { resource: 'Disk Q:', state: 'Online' }],
    acts: [[{ fault: { kind: 'disk', resource: 'Disk Q:' } }, until(stopped('A')), until(stopped('B'))]],
  },
  quorumLog: {
    given: pair,
    before: [
      { stopService: 'B' },
      { stopService: 'A' },
      { wait: '3m' },
      { fault: { kind: 'quorumLogCorrupt' } },
      { startService: 'A' },
      until({ event: 1148 }),
    ],
    holds: [stopped('A'), stopped('B'), { event: 1148, on: 'A' }],
    acts: [
      [{ startService: { node: 'A', switches: '/resetquorumlog' } }, until(on('A'))],
      [{ startService: 'B' }, until(up('B'))],
    ],
  },
  majority: {
    given: { nodes: ['A', 'B', 'C'], quorum: 'mns', groups: [plainGroup] },
    holds: [on('A', 'G1'), { resource: 'Majority Node Set', state: 'Online' }],
    acts: [
      [dies('C'), stays(on('A', 'G1'))],
      [dies('B'), until(stopped('A'))],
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
      [{ replaceDisk: 'B' }, until({ node: 'B', screen: 'noSystem' })],
      [{ restore: 'B' }, until(up('B'), '2h')],
    ],
  },
  backup: {
    given: { nodes: ['A', 'B'] },
    holds: [{ quorum: {}, owner: 'A' }],
    acts: [
      [
        { backUp: { node: 'A', kind: 'systemState', media: 'Tape' } },
        until({ backup: { node: 'A', number: 1 }, holds: ['quorumLog'] }),
      ],
      [
        { backUp: { node: 'B', kind: 'systemState', media: 'Tape' } },
        until({ backup: { node: 'B', number: 1 }, holds: ['systemState'], without: ['quorumLog'] }),
      ],
    ],
  },
} satisfies Record<string, PageRoom>;
