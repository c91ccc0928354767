import type { NodeId } from '#domain';
import { getNlbPhase, NLB_CHART_ID } from '#domain/selectors';
import { formatNumber, formatPercent } from '#i18n';
import {
  describeStatus,
  fact,
  type Inspection,
  type InspectionContext,
  type InspectorRow,
  when,
} from './inspection.ts';

/** Returns a server's NLB properties, or nothing if it is not an NLB host. */
export function describeNlbHost(
  { world, model, shows }: InspectionContext,
  node: NodeId,
): readonly InspectorRow[] {
  const host = model.nlb?.hosts.find(({ id }) => id === node);
  const priority = world.nlb?.hosts.find((one) => one.node === node)?.priority;
  if (host === undefined || priority === undefined) return [];
  const { value, tone } = describeStatus(host.status);
  const share = fact('share', formatPercent(host.share ?? 0, 0));
  return [
    fact('nlbStatus', value, tone),
    fact('priority', formatNumber(priority)),
    ...when(shows.internals, share),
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
    status: shows.internals ? getNlbPhase(world) : null,
    charts: when(shows.internals, NLB_CHART_ID),
    facts: when(shows.nlbStates, fact('address', nlb.address), ...hosts),
    console: { id: 'nlb-manager' },
    page: 'convergence',
  };
}
