import {
  activePassiveCluster,
  groupOnlineExpectation,
  type HandbookDemo,
  staysTrueStep,
  waitUntilStep,
} from './demo-definition.ts';

const group = 'EVS1';
const networkName = 'Name (EVS1)';
const quorumGroup = 'Cluster Group';
const hostHeaders = ['webmail.corp.example'];
const onlineOnA = groupOnlineExpectation('A');
const everyoneHasMail = { usersWithMail: {}, atLeast: 100 };
const nobodyHasMail = { usersWithMail: {}, atMost: 0 };
const outsideUsersAreCutOff = { usersWithMail: { from: 'outside' }, atMost: 0 } as const;
const browserUsers = { ...activePassiveCluster, clients: { owa: 1 } };

/** The demos of a stale DNS record, a missing host header, a filter driver and an NLB mode change. */
export const nameAndSoftwareDemos = {
  staleRecord: {
    given: activePassiveCluster,
    before: [{ fault: { kind: 'foreignRecord', resource: networkName } }],
    holds: [onlineOnA, everyoneHasMail],
    acts: [
      [
        { offline: { group } },
        waitUntilStep({ group, state: 'Offline' }),
        { run: 'cluster res "IP (EVS1)" /priv Address=10.1.0.60' },
        { online: { group } },
        waitUntilStep(onlineOnA),
        staysTrueStep(nobodyHasMail),
      ],
      [
        { heal: { kind: 'foreignRecord', resource: networkName } },
        { offline: { resource: networkName } },
        waitUntilStep({ resource: networkName, state: 'Offline' }),
        { online: { group } },
        waitUntilStep({ usersWithMail: {}, atLeast: 25, atMost: 75 }),
      ],
      [waitUntilStep(everyoneHasMail, '20m')],
    ],
  },
  hostHeader: {
    given: browserUsers,
    before: [{ fault: { kind: 'newOwaName' } }],
    holds: [onlineOnA, nobodyHasMail],
    acts: [
      [{ iis: { node: 'A', hostHeaders } }, waitUntilStep(everyoneHasMail)],
      [waitUntilStep(nobodyHasMail, '16m')],
      [
        { systemManager: { do: 'setProtocolProperties', server: group, protocol: 'http', hostHeaders } },
        { move: { group, to: 'B' } },
        waitUntilStep(groupOnlineExpectation('B')),
        waitUntilStep(everyoneHasMail),
      ],
    ],
  },
  filterDriver: {
    given: activePassiveCluster,
    before: [{ fault: { kind: 'filterDriver', node: 'A' } }],
    holds: [onlineOnA, groupOnlineExpectation('A', quorumGroup)],
    acts: [
      [
        { move: { group: quorumGroup, to: 'B' } },
        waitUntilStep({ node: 'B', state: 'Down' }),
        waitUntilStep({ node: 'B', state: 'Up' }),
        { expect: groupOnlineExpectation('A', quorumGroup) },
      ],
      [
        { uninstall: { node: 'A', software: 'filterDriver' } },
        { move: { group, to: 'B' } },
        waitUntilStep(groupOnlineExpectation('B')),
        { reboot: 'A' },
        waitUntilStep({ node: 'A', state: 'Down' }),
        waitUntilStep({ node: 'A', state: 'Up' }),
      ],
      [
        { move: { group: quorumGroup, to: 'A' } },
        waitUntilStep(groupOnlineExpectation('A', quorumGroup)),
        { move: { group: quorumGroup, to: 'B' } },
        waitUntilStep(groupOnlineExpectation('B', quorumGroup)),
        staysTrueStep({ node: 'B', state: 'Up' }),
      ],
    ],
  },
  multicast: {
    given: {
      ...browserUsers,
      usersFrom: { subnet: 50, outside: 50 },
      nlb: { hosts: ['H1', 'H2'], mode: 'unicast', plug: 'switch' },
    },
    holds: [{ network: 'public', flooded: true }, everyoneHasMail],
    acts: [
      [
        { nlb: { do: 'setMode', mode: 'igmp' } },
        { wait: '5m' },
        waitUntilStep({ usersWithMail: { from: 'subnet' }, atLeast: 100 }),
        { expect: { network: 'public', flooded: false } },
        { expect: outsideUsersAreCutOff },
      ],
      [{ router: 'clearArp' }, staysTrueStep(outsideUsersAreCutOff)],
      [{ router: 'addStaticArp' }, waitUntilStep(everyoneHasMail)],
    ],
  },
} satisfies Record<string, HandbookDemo>;
