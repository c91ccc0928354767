import type { NodeId, World } from '#domain';
import { formatNumber, formatPercent, t } from '#i18n';
import {
  describeStatus,
  type Fact,
  fact,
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
export function describeNlbHost({ world, model, shows }: InspectionContext, node: NodeId): readonly Fact[] {
  const host = model.nlb?.hosts.find(({ id }) => id === node);
  const priority = world.nlb?.hosts.find((one) => one.node === node)?.priority;
  if (host === undefined || priority === undefined) return [];
  const { value, tone } = describeStatus(host.status);
  const share = fact('share', formatPercent(host.share ?? 0, 0));
  return [
    fact('nlbStatus', value, tone),
    fact('priority', formatNumber(priority)),
    ...when(shows.internals, share, ...describeTimer(world, `drain:${node}`, 'drain')),
  ];
}

export function inspectNlb({ world, model, shows }: InspectionContext): Inspection | null {
  const { nlb } = world;
  if (nlb === undefined) return null;
  const hosts = (model.nlb?.hosts ?? []).map(({ id, name, status }) => ({
    id,
    label: name,
    ...describeStatus(status),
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
