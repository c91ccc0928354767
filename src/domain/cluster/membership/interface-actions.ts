import type { NetworkId, NodeId } from '../../core/ids.ts';
import type { MachineSpec } from '../../core/machine-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  diagnoseInterface,
  listNodeIdsInSamePartition,
  listOperationalMemberIds,
  networkState,
} from '../connectivity.ts';
import { getClusterTiming } from '../stored-properties.ts';
import { interfaceMachine } from './interface-machine.ts';

/** Extracts the node and network IDs from an interface's statechart ID. */
export function parseInterfaceChartId(chartId: string): { node: NodeId; network: NetworkId } {
  const [node = '', network = ''] = chartId.slice('interface:'.length).split('|');
  return { node: node as NodeId, network: network as NetworkId };
}

function names(world: World, chartId: string): { node: string; network: string } {
  const { node, network } = parseInterfaceChartId(chartId);
  return {
    node: world.entities.node[node]?.name ?? '',
    network: world.entities.network[network]?.name ?? '',
  };
}

/** Calls `emit` with the name of each member, by default of all that are operational. */
function forEachMember(
  { world }: Tx,
  emit: (on: string) => void,
  members: readonly NodeId[] = listOperationalMemberIds(world),
): void {
  for (const member of members) emit(world.entities.node[member]?.name ?? '');
}

/** Logs an event if the whole network is down or partitioned (V-36, V-37). */
function announceNetwork(tx: Tx, chartId: string): void {
  const { network } = parseInterfaceChartId(chartId);
  const state = networkState(tx.world, network);
  if (state !== 'Down' && state !== 'Partitioned') return;
  const type = state === 'Down' ? 'network.down' : 'network.partitioned';
  const data = names(tx.world, chartId);
  forEachMember(tx, (on) => tx.emit(type, network, { network: data.network, on }, 'error'));
}

/** The network interface state machine, with its guard inputs and side effects. */
export const interfaceMachineSpec: MachineSpec = {
  machine: interfaceMachine,
  facts: (world, chartId) => {
    const { node, network } = parseInterfaceChartId(chartId);
    const row = world.entities.network[network];
    return row === undefined
      ? { verdict: 'unavailable', mediaLost: false }
      : diagnoseInterface(world, node, row);
  },
  delays: { interfaceLostMs: (tx) => getClusterTiming(tx.world).interfaceLostMs },
  effects: {
    failed: (tx, chartId) => {
      const data = names(tx.world, chartId);
      forEachMember(tx, (on) => tx.emit('interface.failed', chartId, { ...data, on }, 'error'));
      announceNetwork(tx, chartId);
    },
    unreachable: (tx, chartId) => {
      const data = names(tx.world, chartId);
      forEachMember(tx, (on) => tx.emit('interface.unreachable', chartId, { ...data, on }, 'warning'));
      announceNetwork(tx, chartId);
    },
  },
  onChange: (tx, chartId, _from, to) => {
    if (to !== 'up') return;
    const data = names(tx.world, chartId);
    // Nodes in another partition cannot learn that the interface works.
    const partition = listNodeIdsInSamePartition(tx.world, parseInterfaceChartId(chartId).node);
    const members = listOperationalMemberIds(tx.world).filter((member) => partition.includes(member));
    forEachMember(tx, (on) => tx.emit('interface.up', chartId, { ...data, on }, 'debug'), members);
  },
};
