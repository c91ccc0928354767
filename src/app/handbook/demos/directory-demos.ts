import type { ScenarioStep } from '#scenarios';
import {
  activePassiveCluster,
  groupOnlineExpectation,
  type HandbookDemo,
  staysTrueStep,
  waitUntilStep,
} from './demo-definition.ts';

const group = 'EVS1';
const networkName = 'Name (EVS1)';
const logOnRight = { right: 'logOnAsService', account: 'svc-cluster' } as const;

/** Restarts node B, and checks that its Cluster service cannot log on. */
const restartAndStayDown: readonly ScenarioStep[] = [
  { reboot: 'B' },
  waitUntilStep({ node: 'B', screen: 'starting' }),
  waitUntilStep({ node: 'B', screen: 'running' }),
  { always: { for: '3m', expect: { node: 'B', state: 'Down' } } },
];

/** The demos of Active Directory changes that stay hidden at first, each with its repair. */
export const directoryDemos = {
  computerObject: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A'), { exists: { computerObject: networkName } }],
    acts: [
      [
        { computerObject: { do: 'delete', of: networkName } },
        staysTrueStep(groupOnlineExpectation('A')),
        waitUntilStep({ complaint: 'passwordPrompt', about: group }),
      ],
      [
        { move: { group, to: 'B' } },
        waitUntilStep({ resource: networkName, state: 'Failed', owner: 'B' }),
        { always: { for: '10m', expect: { group, stateNot: 'Online' } } },
      ],
      [
        { computerObject: { do: 'restore', of: networkName } },
        { online: { group } },
        waitUntilStep({ group, state: 'Online' }),
        staysTrueStep({ complaint: 'passwordPrompt', about: group, is: false }),
      ],
    ],
  },
  groupPolicy: {
    given: activePassiveCluster,
    holds: [groupOnlineExpectation('A'), { node: 'B', state: 'Up' }],
    acts: [
      [
        { userRight: { policy: 'nodes', ...logOnRight, granted: false } },
        { always: { for: '2h', expect: { node: 'B', state: 'Up' } } },
      ],
      restartAndStayDown,
      [
        { userRight: { node: 'B', ...logOnRight, granted: true } },
        { startService: 'B' },
        waitUntilStep({ node: 'B', state: 'Up' }),
        ...restartAndStayDown,
      ],
      [
        { userRight: { policy: 'nodes', ...logOnRight, granted: true } },
        { reboot: 'B' },
        waitUntilStep({ node: 'B', state: 'Up' }),
      ],
    ],
  },
  directoryAccess: {
    given: { ...activePassiveCluster, domainControllers: 2 },
    before: [{ systemManager: { do: 'setDirectoryAccess', server: group, controllers: ['DC2'] } }],
    holds: [groupOnlineExpectation('A')],
    acts: [
      [
        { fault: { kind: 'domainController', node: 'DC2' } },
        waitUntilStep({ event: 2102 }),
        waitUntilStep({ complaint: 'noNewMail', about: group }, '20m'),
      ],
      [
        { systemManager: { do: 'setDirectoryAccess', server: group, automatic: true } },
        waitUntilStep({ event: 2081 }),
        staysTrueStep({ complaint: 'noNewMail', about: group, is: false }),
      ],
    ],
  },
} satisfies Record<string, HandbookDemo>;
