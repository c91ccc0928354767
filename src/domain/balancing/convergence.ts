import type { QueuedEvent } from '#kernel';
import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import { isWindowsRunning } from '../windows/computers.ts';
import { findDefaultNlbHost, listActiveNlbHostIds } from './hosts.ts';
import { areHostsSeparated } from './lan.ts';
import type { NlbCluster, NlbHost, NlbHostPort, NlbHostState } from './world.ts';

/** A host is considered failed after it misses five heartbeats, sent one second apart (B-3, B-4). */
export const NLB_HEARTBEAT_TIMEOUT_MS = 5_000;
/** The duration of convergence (B-10, J-25). */
const CONVERGENCE_MS = 3_000;
/** How long existing connections stay open on a draining host [SIM]. */
const DRAIN_MS = 60_000;

const sameHosts = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((node) => b.includes(node));

function patchNlb(tx: Tx, fields: Partial<NlbCluster>): void {
  if (tx.world.nlb !== undefined) tx.setNlb({ ...tx.world.nlb, ...fields });
}

/** Starts convergence. Existing hosts keep their connections, and new hosts get no traffic yet (B-8). */
export function startConvergence(tx: Tx): void {
  const { nlb } = tx.world;
  if (nlb === undefined) return;
  tx.cancel('nlb', 'nlb');
  patchNlb(tx, { aim: listActiveNlbHostIds(tx.world, nlb), phase: 'converging' });
  tx.emit('nlb.converging', nlb.name, { nlb: nlb.name });
  tx.schedule('nlb', { type: 'CONVERGED' }, CONVERGENCE_MS, 'nlb');
}

/** Returns the state that a host enters when Windows starts (B-19). */
function stateAfterBoot({ retainSuspended, state, initialState }: NlbHost): NlbHostState {
  return retainSuspended === true && state === 'suspended' ? 'suspended' : initialState;
}

/** Whether an active host's port rules differ from the cluster's, which prevents convergence (B-9). */
function isMismatched(nlb: NlbCluster, live: readonly NodeId[]): boolean {
  return nlb.hosts.some(({ node, rules }) => rules !== undefined && live.includes(node));
}

/** Marks hosts on which Windows has stopped, and applies the initial state to restarted hosts (B-19). */
function settleHosts(tx: Tx, nlb: NlbCluster): void {
  const hosts = nlb.hosts.map((host) => {
    const runs = isWindowsRunning(tx.world, host.node);
    if (!runs && !host.wentDown) return { ...host, wentDown: true };
    return runs && host.wentDown ? { ...host, wentDown: false, state: stateAfterBoot(host) } : host;
  });
  if (hosts.some((host, index) => host !== nlb.hosts[index])) patchNlb(tx, { hosts });
}

/** Starts convergence when a partition splits the hosts, and when the separate clusters meet again (J-16). */
function settlePartition(tx: Tx): void {
  const { world } = tx;
  const { nlb } = world;
  if (nlb === undefined) return;
  const areSplit = (hosts: readonly NodeId[]): boolean =>
    hosts.some((a) => hosts.some((b) => areHostsSeparated(world, nlb, a, b)));
  const isSplit = world.surroundings.cuts.length > 0 && areSplit(nlb.map);
  if (isSplit === (nlb.isSplit ?? false)) return;
  patchNlb(tx, { isSplit });
  // A host that joined or left one side has already caused convergence.
  if (!tx.changedAround()) return;
  if (!isSplit) tx.emit('nlb.partitionEnded', nlb.name, { nlb: nlb.name }, 'warning');
  startConvergence(tx);
}

/**
 * Starts convergence if the set of active hosts has changed: immediately after an administrative change, or
 * after five missed heartbeats if a host is unreachable. Also resets the state of restarted hosts.
 */
export function convergeOnNlbMembershipChange(tx: Tx): void {
  if (tx.world.nlb === undefined) return;
  settleHosts(tx, tx.world.nlb);
  settlePartition(tx);
  const { nlb } = tx.world;
  if (nlb === undefined || nlb.phase === 'missing') return;
  const live = listActiveNlbHostIds(tx.world, nlb);
  if (sameHosts(live, nlb.aim)) return;
  const hasUnreachableHost = nlb.hosts.some(
    ({ node, state }) => state === 'started' && nlb.aim.includes(node) && !live.includes(node),
  );
  if (!hasUnreachableHost) {
    startConvergence(tx);
    return;
  }
  tx.cancel('nlb', 'nlb');
  patchNlb(tx, { phase: 'missing' });
  tx.schedule('nlb', { type: 'MISSED' }, NLB_HEARTBEAT_TIMEOUT_MS, 'nlb');
}

/** Sets a host's state. A draining host stops automatically when the drain period ends (B-24). */
export function setNlbHostState(tx: Tx, node: NodeId, state: NlbHostState): void {
  const { nlb } = tx.world;
  if (nlb === undefined) return;
  tx.cancel('nlb', `drain:${node}`);
  patchNlb(tx, { hosts: nlb.hosts.map((host) => (host.node === node ? { ...host, state } : host)) });
  if (state === 'draining') tx.schedule('nlb', { type: 'DRAINED', node }, DRAIN_MS, `drain:${node}`);
}

/** Updates one host's port rule settings and starts convergence (B-8). */
export function updateHostPortSettings(tx: Tx, { node }: NlbHost, entries: readonly NlbHostPort[]): void {
  const { nlb } = tx.world;
  if (nlb === undefined) return;
  const hosts = nlb.hosts.map((host) => {
    if (host.node !== node) return host;
    const others = (host.ports ?? []).filter(({ from }) => entries.every((entry) => entry.from !== from));
    return { ...host, ports: [...others, ...entries] };
  });
  patchNlb(tx, { hosts });
  startConvergence(tx);
}

/** Handles an NLB timer: the end of a drain, a heartbeat timeout or the end of convergence. */
export function handleNlbTimer(tx: Tx, event: QueuedEvent): void {
  const { nlb } = tx.world;
  if (nlb === undefined) return;
  const live = listActiveNlbHostIds(tx.world, nlb);
  if (event.type === 'DRAINED') {
    const node = event.node as NodeId;
    setNlbHostState(tx, node, 'stopped');
    tx.emit('nlb.drained', node, { node: tx.get('node', node).name });
  } else if (event.type === 'MISSED' && sameHosts(live, nlb.map) && !isMismatched(nlb, live))
    patchNlb(tx, { aim: nlb.map, phase: 'converged' });
  else if (event.type === 'MISSED') startConvergence(tx);
  else if (!isMismatched(nlb, live)) {
    const map = nlb.aim.filter((node) => live.includes(node));
    patchNlb(tx, { map, aim: map, phase: 'converged' });
    const sides = map.map((a) => map.filter((b) => !areHostsSeparated(tx.world, nlb, a, b)));
    for (const side of map.length === 0 ? [map] : sides.filter(([first], index) => first === map[index])) {
      const members = side.map((node) => tx.get('node', node).name).join(', ');
      const first = findDefaultNlbHost(nlb, side);
      const defaultHost = first === undefined ? '' : tx.get('node', first.node).name;
      tx.emit('nlb.converged', nlb.name, { nlb: nlb.name, hosts: side.length, members, defaultHost });
    }
  }
}
