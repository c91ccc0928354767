import {
  activePassiveCluster,
  groupOnlineExpectation,
  type HandbookDemo,
  staysTrueStep,
  waitUntilStep,
} from './demo-definition.ts';

const group = 'EVS1';
const resource = 'Disk (EVS1)';
const onlineOnA = groupOnlineExpectation('A');

/** The demos of a volume check, a signature repair and a LUN expansion. */
export const diskDemos = {
  dirtyVolume: {
    given: activePassiveCluster,
    before: [{ fault: { kind: 'dirty', resource, takes: '12m' } }],
    holds: [onlineOnA, { running: 'chkdsk', is: false }],
    acts: [
      [
        { move: { group, to: 'B' } },
        waitUntilStep({ event: 1066 }),
        { always: { for: '5m', expect: { resource, state: 'Online Pending', owner: 'B' } } },
      ],
      [
        { stopCheck: 'B' },
        waitUntilStep({ running: 'chkdsk' }),
        { always: { for: '10m', expect: { resource, stateNot: 'Online' } } },
      ],
      [waitUntilStep({ group, state: 'Online' }), staysTrueStep({ running: 'chkdsk', is: false })],
    ],
  },
  diskSignature: {
    given: activePassiveCluster,
    before: [{ fault: { kind: 'signature', resource } }],
    holds: [onlineOnA],
    acts: [
      [
        { move: { group, to: 'B' } },
        waitUntilStep({ event: 1034 }),
        { always: { for: '10m', expect: { resource, stateNot: 'Online' } } },
      ],
      [
        { disks: { do: 'writeSignature', node: 'A', disk: 2 } },
        { online: { group } },
        waitUntilStep({ store: { evs: group }, mounted: true, mail: 'all' }),
      ],
    ],
  },
  extendVolume: {
    given: activePassiveCluster,
    holds: [onlineOnA, { volume: { resource }, size: { atMost: '100GB' } }],
    acts: [
      [
        { array: { do: 'grow', disk: resource, by: '80GB' } },
        staysTrueStep({ volume: { resource }, size: { atMost: '100GB' } }),
      ],
      [
        { offline: { group } },
        waitUntilStep({ group, state: 'Offline' }),
        { online: { resource } },
        waitUntilStep({ resource, state: 'Online' }),
        { disks: { do: 'extend', node: 'A', disk: 2 } },
        { expect: { volume: { resource }, size: { atLeast: '100GB' } } },
      ],
      [
        { online: { group } },
        waitUntilStep(onlineOnA),
        { move: { group, to: 'B' } },
        waitUntilStep(groupOnlineExpectation('B')),
      ],
    ],
  },
} satisfies Record<string, HandbookDemo>;
