import { deliverStatechartEvent, spawnStatechart } from '../core/chart-runner.ts';
import { chartStatePath, NLB_CHART_ID, nlbHostChartId } from '../core/charts.ts';
import { assertDefined } from '../core/checks.ts';
import { type NodeId, nameFromId } from '../core/ids.ts';
import type { MachineSpec } from '../core/machine-spec.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isWindowsRunning } from '../windows/computers.ts';
import { findDefaultNlbHost, getNlbHostState, getNlbPhase, listActiveNlbHostIds } from './hosts.ts';
import { areHostsSeparated } from './lan.ts';
import {
  type ConvergenceFacts,
  convergenceMachine,
  type NlbHostFacts,
  type NlbHostSignal,
  nlbHostMachine,
} from './nlb-machines.ts';
import type { NlbCluster, NlbHost, NlbHostPort } from './world.ts';

/** A host is considered failed after it misses five heartbeats, sent one second apart (B-3, B-4). */
export const NLB_HEARTBEAT_TIMEOUT_MS = 5_000;
/** The duration of convergence (B-10, J-25). */
const CONVERGENCE_MS = 3_000;
/** How long existing connections stay open on a draining host [SIM]. */
const DRAIN_MS = 60_000;

const sameHosts = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((node) => b.includes(node));

const getNlb = ({ nlb }: World): NlbCluster => assertDefined(nlb);

const formatHosts = (tx: Tx, hosts: readonly NodeId[]): string =>
  hosts.map((node) => tx.get('node', node).name).join(', ');

function patchNlb(tx: Tx, fields: Partial<NlbCluster>): void {
  tx.setNlb({ ...getNlb(tx.world), ...fields });
}

const getHostOfChart = (world: World, chartId: string): NlbHost =>
  assertDefined(getNlb(world).hosts.find(({ node }) => nlbHostChartId(node) === chartId));

/** The NLB host state machine, with its guard inputs and side effects. */
export const nlbHostMachineSpec: MachineSpec = {
  machine: nlbHostMachine,
  facts(world, chartId): NlbHostFacts {
    const { initialState, retainSuspended = false } = getHostOfChart(world, chartId);
    return { initialState, retainSuspended };
  },
  delays: { drainMs: () => DRAIN_MS },
  effects: {
    drained(tx, chartId) {
      const { node } = getHostOfChart(tx.world, chartId);
      tx.emit('nlb.drained', node, { node: tx.get('node', node).name });
    },
  },
};

/** Records the membership that the hosts are converging on. The others log each host that has left (J-43). */
function beginConvergence(tx: Tx): void {
  const nlb = getNlb(tx.world);
  const aim = listActiveNlbHostIds(tx.world, nlb);
  patchNlb(tx, { aim });
  for (const node of nlb.aim.filter((one) => !aim.includes(one))) {
    const host = tx.find('node', node)?.name ?? nameFromId(node);
    tx.emit('nlb.hostLeft', nlb.name, { nlb: nlb.name, host, members: formatHosts(tx, aim) }, 'debug');
  }
  tx.emit('nlb.converging', nlb.name, { nlb: nlb.name });
}

/** Ends convergence. Each side of a partition forms a cluster of its own (J-16). */
function distributeTraffic(tx: Tx): void {
  const nlb = getNlb(tx.world);
  const live = listActiveNlbHostIds(tx.world, nlb);
  const map = nlb.aim.filter((node) => live.includes(node));
  patchNlb(tx, { map, aim: map });
  const sides = map.map((a) => map.filter((b) => !areHostsSeparated(tx.world, nlb, a, b)));
  for (const side of map.length === 0 ? [map] : sides.filter(([first], index) => first === map[index])) {
    const first = findDefaultNlbHost(nlb, side);
    const defaultHost = first === undefined ? '' : tx.get('node', first.node).name;
    const members = formatHosts(tx, side);
    tx.emit('nlb.converged', nlb.name, { nlb: nlb.name, hosts: side.length, members, defaultHost });
  }
}

/** The convergence state machine, with its guard inputs and side effects. */
export const convergenceMachineSpec: MachineSpec = {
  machine: convergenceMachine,
  facts(world): ConvergenceFacts {
    const nlb = getNlb(world);
    const live = listActiveNlbHostIds(world, nlb);
    return {
      sameHosts: sameHosts(live, nlb.map),
      rulesMatch: nlb.hosts.every(({ node, rules }) => rules === undefined || !live.includes(node)),
    };
  },
  delays: { nlbHeartbeatMs: () => NLB_HEARTBEAT_TIMEOUT_MS, convergenceMs: () => CONVERGENCE_MS },
  effects: {
    begin: beginConvergence,
    keepHosts: (tx) => patchNlb(tx, { aim: getNlb(tx.world).map }),
    distributeTraffic,
  },
};

/** Starts convergence, or restarts it if it is in progress. */
export function startConvergence(tx: Tx): void {
  deliverStatechartEvent(tx, NLB_CHART_ID, convergenceMachineSpec, { type: 'CONVERGE' });
}

/** Delivers an event to a host's statechart immediately. */
export function signalNlbHost(tx: Tx, node: NodeId, type: NlbHostSignal['type']): void {
  deliverStatechartEvent(tx, nlbHostChartId(node), nlbHostMachineSpec, { type });
}

/** Adds a host, which enters its initial state. The first host also starts the cluster's statechart. */
export function addHostToCluster(tx: Tx, nlb: NlbCluster, host: NlbHost): void {
  tx.setNlb({ ...nlb, hosts: [...nlb.hosts, host] });
  if (nlb.hosts.length === 0) spawnStatechart(tx, NLB_CHART_ID, convergenceMachineSpec);
  spawnStatechart(tx, nlbHostChartId(host.node), nlbHostMachineSpec);
  signalNlbHost(tx, host.node, 'COMPUTER_STARTED');
}

/** Tells the hosts on which Windows has stopped or started again (B-19). */
function settleComputers(tx: Tx): void {
  for (const { node } of getNlb(tx.world).hosts) {
    const runs = isWindowsRunning(tx.world, node);
    const isDown = chartStatePath(tx.world, nlbHostChartId(node)) === 'down';
    if (runs === isDown) signalNlbHost(tx, node, runs ? 'COMPUTER_STARTED' : 'COMPUTER_STOPPED');
  }
}

/** Starts convergence when a partition splits the hosts, and when the separate clusters meet again (J-16). */
function settlePartition(tx: Tx): void {
  const { world } = tx;
  const nlb = getNlb(world);
  const areSplit = (hosts: readonly NodeId[]): boolean =>
    hosts.some((a) => hosts.some((b) => areHostsSeparated(world, nlb, a, b)));
  const isSplit = world.surroundings.cuts.length > 0 && areSplit(nlb.map);
  if (isSplit === nlb.isSplit) return;
  patchNlb(tx, { isSplit });
  // A host that joined or left one side has already caused convergence.
  if (!tx.changedAround()) return;
  if (!isSplit) tx.emit('nlb.partitionEnded', nlb.name, { nlb: nlb.name }, 'warning');
  startConvergence(tx);
}

/**
 * Starts convergence if the set of active hosts has changed: immediately after an administrative change, or
 * after five missed heartbeats if a host is unreachable.
 */
function settleMembership(tx: Tx): void {
  const { world } = tx;
  const nlb = getNlb(world);
  const live = listActiveNlbHostIds(world, nlb);
  if (getNlbPhase(world) === 'missing' || sameHosts(live, nlb.aim)) return;
  const hasSilentHost = nlb.hosts.some(
    (host) =>
      getNlbHostState(world, host) === 'started' && nlb.aim.includes(host.node) && !live.includes(host.node),
  );
  deliverStatechartEvent(tx, NLB_CHART_ID, convergenceMachineSpec, {
    type: hasSilentHost ? 'HOST_SILENT' : 'CONVERGE',
  });
}

/** Tells the started hosts whether they are part of a converged cluster. */
function settleHostConvergence(tx: Tx): void {
  const { hosts, map } = getNlb(tx.world);
  for (const { node } of hosts) {
    const isConverged = map.includes(node) && getNlbPhase(tx.world) !== 'converging';
    const outdated = isConverged ? 'started.converging' : 'started.converged';
    if (chartStatePath(tx.world, nlbHostChartId(node)) === outdated)
      signalNlbHost(tx, node, isConverged ? 'CONVERGED' : 'CONVERGE');
  }
}

export function settleNlb(tx: Tx): void {
  if (tx.world.nlb === undefined) return;
  settleComputers(tx);
  settlePartition(tx);
  settleMembership(tx);
  settleHostConvergence(tx);
}

/** Updates one host's port rule settings and starts convergence (B-8). */
export function updateHostPortSettings(tx: Tx, { node }: NlbHost, entries: readonly NlbHostPort[]): void {
  const hosts = getNlb(tx.world).hosts.map((host) => {
    if (host.node !== node) return host;
    const others = (host.ports ?? []).filter(({ from }) => entries.every((entry) => entry.from !== from));
    return { ...host, ports: [...others, ...entries] };
  });
  patchNlb(tx, { hosts });
  startConvergence(tx);
}
