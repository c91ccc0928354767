import type { QueuedEvent } from '#kernel';
import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import { isRunning } from '../windows/computers.ts';
import { nlbLive } from './hosts.ts';
import type { NlbCluster, NlbHost, NlbHostPort, NlbHostState } from './world.ts';

/** A host is considered failed after it misses five heartbeats, sent one second apart (B-3, B-4). */
const missedMs = 5_000;
/** The duration of convergence (B-10) [GK]. */
const convergenceMs = 5_000;
/** How long existing connections stay open on a draining host [SIM]. */
const drainMs = 60_000;

const same = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((node) => b.includes(node));

function change(tx: Tx, fields: Partial<NlbCluster>): void {
  if (tx.world.nlb !== undefined) tx.setNlb({ ...tx.world.nlb, ...fields });
}

/** Starts convergence. Existing hosts keep their connections, and new hosts get no traffic yet (B-8). */
export function converge(tx: Tx): void {
  const { nlb } = tx.world;
  if (nlb === undefined) return;
  tx.cancel('nlb', 'nlb');
  change(tx, { aim: nlbLive(tx.world, nlb), phase: 'converging' });
  tx.emit('nlb.converging', nlb.name, { nlb: nlb.name });
  tx.schedule('nlb', { type: 'CONVERGED' }, convergenceMs, 'nlb');
}

/** Returns the state that a host enters when Windows starts (B-19). */
function stateAtStart({ retainSuspended, state, initialState }: NlbHost): NlbHostState {
  return retainSuspended === true && state === 'suspended' ? 'suspended' : initialState;
}

/** Whether an active host's port rules differ from the cluster's, which prevents convergence (B-9). */
function isMismatched(nlb: NlbCluster, live: readonly NodeId[]): boolean {
  return nlb.hosts.some(({ node, rules }) => rules !== undefined && live.includes(node));
}

/** Marks hosts on which Windows has stopped, and applies the initial state to restarted hosts (B-19). */
function settleHosts(tx: Tx, nlb: NlbCluster): void {
  const hosts = nlb.hosts.map((host) => {
    const runs = isRunning(tx.world, host.node);
    if (!runs && !host.wentDown) return { ...host, wentDown: true };
    return runs && host.wentDown ? { ...host, wentDown: false, state: stateAtStart(host) } : host;
  });
  if (hosts.some((host, index) => host !== nlb.hosts[index])) change(tx, { hosts });
}

/**
 * Detects NLB membership changes. Administrative changes start convergence immediately. An unreachable host
 * is detected only after five missed heartbeats.
 */
export function settleNlb(tx: Tx): void {
  if (tx.world.nlb === undefined) return;
  settleHosts(tx, tx.world.nlb);
  const { nlb } = tx.world;
  if (nlb === undefined || nlb.phase === 'missing') return;
  const live = nlbLive(tx.world, nlb);
  if (same(live, nlb.aim)) return;
  const silent = nlb.hosts.some(
    ({ node, state }) => state === 'started' && nlb.aim.includes(node) && !live.includes(node),
  );
  if (!silent) {
    converge(tx);
    return;
  }
  tx.cancel('nlb', 'nlb');
  change(tx, { phase: 'missing' });
  tx.schedule('nlb', { type: 'MISSED' }, missedMs, 'nlb');
}

/** Sets a host's state. A draining host stops automatically when the drain period ends (B-24). */
export function setHostState(tx: Tx, node: NodeId, state: NlbHostState): void {
  const { nlb } = tx.world;
  if (nlb === undefined) return;
  tx.cancel('nlb', `drain:${node}`);
  change(tx, { hosts: nlb.hosts.map((host) => (host.node === node ? { ...host, state } : host)) });
  if (state === 'draining') tx.schedule('nlb', { type: 'DRAINED', node }, drainMs, `drain:${node}`);
}

/** Updates one host's port rule settings and starts convergence (B-8). */
export function changeHostPort(tx: Tx, { node }: NlbHost, entries: readonly NlbHostPort[]): void {
  const { nlb } = tx.world;
  if (nlb === undefined) return;
  const hosts = nlb.hosts.map((host) => {
    if (host.node !== node) return host;
    const others = (host.ports ?? []).filter(({ from }) => entries.every((entry) => entry.from !== from));
    return { ...host, ports: [...others, ...entries] };
  });
  change(tx, { hosts });
  converge(tx);
}

/** Handles an NLB timer: the end of a drain, a heartbeat timeout or the end of convergence. */
export function onNlb(tx: Tx, event: QueuedEvent): void {
  const { nlb } = tx.world;
  if (nlb === undefined) return;
  const live = nlbLive(tx.world, nlb);
  if (event.type === 'DRAINED') setHostState(tx, event.node as NodeId, 'stopped');
  else if (event.type === 'MISSED' && same(live, nlb.map) && !isMismatched(nlb, live))
    change(tx, { aim: nlb.map, phase: 'converged' });
  else if (event.type === 'MISSED') converge(tx);
  else if (!isMismatched(nlb, live)) {
    const map = nlb.aim.filter((node) => live.includes(node));
    change(tx, { map, aim: map, phase: 'converged' });
    tx.emit('nlb.converged', nlb.name, { nlb: nlb.name, hosts: map.length });
  }
}
