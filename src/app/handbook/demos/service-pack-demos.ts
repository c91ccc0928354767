import type { ScenarioStep } from '#scenarios';
import {
  activePassiveCluster,
  groupOnlineExpectation,
  type HandbookDemo,
  waitUntilStep,
} from './demo-definition.ts';

const group = 'EVS1';

/** Installs Service Pack 2, and waits for the node to restart and rejoin the cluster. */
const updateNode = (node: string): readonly ScenarioStep[] => [
  { setup: { node, do: 'servicePack', number: 2 } },
  waitUntilStep({ node, state: 'Down' }, '30m'),
  waitUntilStep({ node, state: 'Up' }),
  { expect: { servicePack: { node }, is: 2 } },
];

/** The demo of a rolling service pack installation, including a move that fails. */
export const servicePackDemos = {
  servicePack: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A'), { servicePack: { evs: group }, is: 0 }],
    acts: [
      [...updateNode('B'), { expect: { lostUserMinutes: { evs: group }, is: 0 } }],
      [
        { move: { group, to: 'B' } },
        waitUntilStep({ resource: 'SA (EVS1)', state: 'Failed', owner: 'B' }),
        waitUntilStep(groupOnlineExpectation('A')),
      ],
      [
        { offline: { group } },
        waitUntilStep({ group, state: 'Offline' }),
        { move: { group, to: 'B' } },
        waitUntilStep({ group, state: 'Offline', owner: 'B' }),
        { upgradeEvs: group },
        { online: { group } },
        waitUntilStep(groupOnlineExpectation('B')),
        { expect: { risk: 'node' } },
      ],
      [...updateNode('A'), { move: { group, to: 'A' } }, waitUntilStep(groupOnlineExpectation('A'))],
    ],
  },
} satisfies Record<string, HandbookDemo>;
