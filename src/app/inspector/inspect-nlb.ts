import type { NodeId, World } from '#domain';
import { hostTrafficShare, nlbHostStatus, OWA_PORT } from '#domain/selectors';
import { formatNumber, formatPercent, t } from '#i18n';
import {
  describeStatus,
  type Fact,
  fact,
  formatNodeNames,
  formatSeconds,
  type Inspection,
  type InspectionContext,
  when,
} from './inspection.ts';

function describeTimer(
  world: World,
  timerId: string,
  id: 'heartbeatTimeout' | 'convergence' | 'drain',
): readonly Fact[] {
  return world.queue
    .filter((item) => item.to === 'nlb' && item.timerId === timerId)
    .map(({ at }) => fact(id, t('inspector:value.remaining', { time: formatSeconds(at - world.now) })));
}

/** Returns a server's NLB properties, or nothing if it is not an NLB host. */
export function describeNlbHost({ world, shows }: InspectionContext, node: NodeId): readonly Fact[] {
  const { nlb } = world;
  const host = nlb?.hosts.find((one) => one.node === node);
  if (nlb === undefined || host === undefined || !shows.nlbStates) return [];
  const { value, tone } = describeStatus(nlbHostStatus(world, nlb, host));
  const share = fact('share', formatPercent(hostTrafficShare(world, nlb, host, OWA_PORT), 0));
  return [
    fact('nlbStatus', value, tone),
    fact('priority', formatNumber(host.priority)),
    ...when(shows.internals, share, ...describeTimer(world, `drain:${node}`, 'drain')),
  ];
}

export function inspectNlb({ world, shows }: InspectionContext): Inspection | null {
  const { nlb } = world;
  if (nlb === undefined) return null;
  const hosts = nlb.hosts.map((host) => ({
    id: host.node,
    label: formatNodeNames(world, [host.node]),
    ...describeStatus(nlbHostStatus(world, nlb, host)),
  }));
  return {
    name: nlb.name,
    status: shows.internals ? nlb.phase : null,
    charts: [],
    facts: [
      ...when(
        shows.internals,
        ...describeTimer(world, 'nlb', nlb.phase === 'missing' ? 'heartbeatTimeout' : 'convergence'),
      ),
      ...when(shows.nlbStates, fact('address', nlb.address), ...hosts),
    ],
    console: { id: 'nlb-manager' },
    page: 'convergence',
  };
}
