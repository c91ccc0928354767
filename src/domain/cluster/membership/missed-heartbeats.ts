import { addDelay, ms } from '#kernel';
import { interfaceChartId } from '../../core/charts.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { areNicsNeighbors, isNicOperational, nicHasLink } from '../../windows/network.ts';
import {
  canReachOverNetwork,
  findNicOnNetwork,
  listAgreedMemberIds,
  listOperationalMemberIds,
} from '../connectivity.ts';
import { getClusterTiming } from '../stored-properties.ts';
import type { MissedHeartbeat } from '../world.ts';

/** The path that heartbeats take from one member to another. */
type HeartbeatPath = Omit<MissedHeartbeat, 'logsAt'>;

interface MonitoredPath extends HeartbeatPath {
  /** Media sense detects `noLink` immediately, before any heartbeat is missed (W-20). */
  readonly state: 'working' | 'silent' | 'noLink';
}

/** Lists the paths on which a running member expects heartbeats (W-4, W-5). */
function listMonitoredPaths(world: World): readonly MonitoredPath[] {
  const running = listOperationalMemberIds(world);
  const paths: MonitoredPath[] = [];
  for (const network of rows(world, 'network').filter(({ role }) => role !== 'disabled')) {
    const ends = listAgreedMemberIds(world).flatMap((node) => {
      const nic = findNicOnNetwork(world, node, network);
      if (nic === undefined) return [];
      return [{ node, nic, isRunning: running.includes(node), isUp: isNicOperational(world, nic) }];
    });
    const stateOf = (on: (typeof ends)[number], from: typeof on): MonitoredPath['state'] => {
      if (!from.isRunning) return 'silent';
      if (on.isUp && from.isUp && canReachOverNetwork(world, on.node, from.node, network, areNicsNeighbors))
        return 'working';
      return nicHasLink(world, on.nic) && nicHasLink(world, from.nic) ? 'silent' : 'noLink';
    };
    for (const from of ends)
      for (const on of ends)
        if (on.isRunning && on !== from)
          paths.push({ on: on.node, from: from.node, network: network.id, state: stateOf(on, from) });
  }
  return paths;
}

function logPath(tx: Tx, { on, from, network }: HeartbeatPath, isLost: boolean): void {
  const subject = interfaceChartId(from, network);
  const data = {
    node: tx.get('node', from).name,
    network: tx.get('network', network).name,
    on: tx.get('node', on).name,
  };
  if (isLost) tx.emit('network.communicationLost', subject, data, 'warning');
  else tx.emit('network.communicationRegained', subject, data);
}

/** Logs a change on one path, and returns its record if heartbeats are still missing. */
function updatePath(
  tx: Tx,
  { state, ...path }: MonitoredPath,
  known: MissedHeartbeat | undefined,
): MissedHeartbeat | undefined {
  if (state === 'working') {
    if (known?.logsAt === null) logPath(tx, path, false);
    return undefined;
  }
  const { now } = tx.world;
  const missed = known ?? { ...path, logsAt: addDelay(now, ms(getClusterTiming(tx.world).interfaceLostMs)) };
  if (missed.logsAt === null || (state === 'silent' && missed.logsAt > now)) return missed;
  logPath(tx, path, true);
  return { ...path, logsAt: null };
}

/**
 * Logs the loss and recovery of communication for each pair of members (V-32, V-33). An interface's state
 * cannot supply these events, because it does not say which nodes are unreachable.
 */
export function settleMissedHeartbeats(tx: Tx): void {
  const { cluster, now } = tx.world;
  const before = cluster?.missedHeartbeats ?? [];
  const isAnyDue = before.some(({ logsAt }) => logsAt !== null && logsAt <= now);
  // No path depends on the state of an interface.
  if (tx.changedOnlyCharts('interface') && !isAnyDue) return;
  const missedHeartbeats = listMonitoredPaths(tx.world)
    .map((path) => {
      const known = before.find(
        ({ on, from, network }) => on === path.on && from === path.from && network === path.network,
      );
      return known === undefined && path.state === 'working' ? undefined : updatePath(tx, path, known);
    })
    .filter((missed) => missed !== undefined);
  const changed = missedHeartbeats.filter((one) => !before.includes(one));
  if (changed.length === 0 && missedHeartbeats.length === before.length) return;
  tx.patchCluster({ missedHeartbeats });
  const [logsAt] = changed.flatMap((one) => one.logsAt ?? []);
  if (logsAt !== undefined) tx.schedule('cluster', { type: 'HEARTBEATS_MISSED' }, logsAt - now);
}
