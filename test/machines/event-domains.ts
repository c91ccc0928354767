import type { GroupFacts } from '../../src/domain/cluster/groups/group-machine.ts';
import type { ClusterServiceFacts } from '../../src/domain/cluster/membership/cluster-service-machine.ts';
import type { InterfaceFacts } from '../../src/domain/cluster/membership/interface-machine.ts';
import type { MembershipFacts } from '../../src/domain/cluster/membership/membership-machine.ts';
import type { QuorumFacts } from '../../src/domain/cluster/membership/quorum-machine.ts';
import type { ResourceFacts } from '../../src/domain/cluster/resources/resource-machine.ts';
import type { ComputerFacts } from '../../src/domain/windows/computer-machine.ts';
import type { EventDomain } from './explore-machine.ts';

/** Maps each fact to the values to test. Omitting a fact is a compile error. */
type FactTable<F> = { readonly [K in keyof F]: readonly F[K][] };

const either = [true, false] as const;
const nodes = ['node:A', 'node:B'] as const;

const clusterService: FactTable<ClusterServiceFacts> = {
  computerRunning: either,
  hasConfiguration: either,
  automatic: either,
  sponsorFound: either,
  pausedBefore: either,
  staleConfiguration: either,
  logsOn: either,
  joinBarred: either,
  leavesQuorum: either,
  secondCluster: either,
  quorumUnusable: either,
  coreUnusable: either,
  groupsGone: either,
};

const resource: FactTable<ResourceFacts> = {
  now: [60_000 as ResourceFacts['now']],
  ownerAble: either,
  mayStart: either,
  dependencies: ['online', 'pending', 'failed'],
  dependentsOffline: either,
  onlineProblem: [null, 'duplicateAddress'],
  healthProblem: [null, 'diskLost'],
  afterFailure: ['restart', 'moveGroup', 'stayFailed'],
};

const settling: FactTable<{ readonly live: boolean }> = { live: either };

/** The possible inputs for each registered machine. The test fails if a machine has no entry. */
export const eventDomains: Readonly<Record<string, EventDomain>> = {
  clusterService: { facts: clusterService, fields: { COMPUTER_STOPPED: { orderly: either } } },
  computer: {
    facts: { deviceOn: either, bootable: either, bare: either } satisfies FactTable<ComputerFacts>,
    inputs: [undefined, { running: true }, { running: true, bare: true }],
  },
  group: {
    facts: { settled: either, allStopped: either, withinThreshold: either } satisfies FactTable<GroupFacts>,
    fields: { MOVE: { target: nodes, reason: ['planned', 'failover', 'failback'] } },
  },
  interface: {
    facts: {
      verdict: ['unavailable', 'up', 'failed', 'unreachable'],
      mediaLost: either,
    } satisfies FactTable<InterfaceFacts>,
  },
  link: { facts: settling, inputs: [undefined, { live: true }] },
  membership: {
    facts: { split: either, quorumContested: either } satisfies FactTable<MembershipFacts>,
    fields: {
      SET_MEMBERS: { members: [[], ['node:A'], ['node:A', 'node:B']] },
      ADD_MEMBER: { node: nodes },
      REMOVE_MEMBER: { node: nodes },
    },
    inputs: [undefined, { members: ['node:A', 'node:B'] }],
  },
  power: { facts: settling, inputs: [undefined, { live: true }] },
  quorum: {
    facts: { defended: either, challengerAble: either } satisfies FactTable<QuorumFacts>,
    fields: { CHALLENGE: { challenger: nodes }, HANDOVER: { owner: nodes } },
    inputs: [undefined, { owner: 'node:A' }],
  },
  resource: { facts: resource, fields: { FAIL: { reason: ['initiated', 'crashed'] } } },
};
