import type { ChartState, QueueItem } from '#kernel';
import type { NlbCluster, NlbHost, NlbHostState, NlbPhase } from '../../balancing/world.ts';
import { NLB_CHART_ID, nlbHostChartId } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';

interface Nlb11 extends Omit<NlbCluster, 'hosts' | 'isSplit'> {
  readonly phase: NlbPhase;
  readonly isSplit?: boolean;
  readonly hosts: readonly (NlbHost & { readonly state: NlbHostState; readonly wentDown: boolean })[];
}

/** The statechart delay that replaces each timer of version 11. */
const delayByTimer: Readonly<Record<string, string>> = {
  MISSED: 'nlbHeartbeatMs.convergence.missing',
  CONVERGED: 'convergenceMs.convergence.converging',
  DRAINED: 'drainMs.nlbHost.draining',
};

function toStatechartTimer(item: QueueItem): QueueItem {
  if (item.to !== 'nlb') return item;
  const { type, node } = item.event;
  const timerId = `xstate.after.${delayByTimer[type]}`;
  const to = type === 'DRAINED' ? nlbHostChartId(node as NodeId) : NLB_CHART_ID;
  return { ...item, to, timerId, event: { type: timerId } };
}

/** Moves the states of the NLB cluster and its hosts to statecharts. */
export function migrateNlb(world: World): World {
  if (world.nlb === undefined) return world;
  const { phase, hosts, isSplit = false, ...nlb } = world.nlb as unknown as Nlb11;
  const charts: Record<string, ChartState> = {
    [NLB_CHART_ID]: { machine: 'convergence', value: phase, context: {} },
  };
  for (const { node, state, wentDown } of hosts) {
    const started = nlb.map.includes(node) && phase !== 'converging' ? 'converged' : 'converging';
    const running = state === 'started' ? { started } : state;
    charts[nlbHostChartId(node)] = {
      machine: 'nlbHost',
      value: wentDown ? 'down' : running,
      context: { lastState: state },
    };
  }
  return {
    ...world,
    nlb: { ...nlb, isSplit, hosts: hosts.map(({ state: _state, wentDown: _down, ...host }) => host) },
    charts: { ...world.charts, ...charts },
    queue: world.queue.map(toStatechartTimer),
  };
}
