import { toStatePath } from '#kernel';
import type { DeviceId, DiskId, GroupId, NetworkId, NodeId, PortId, ResourceId } from './ids.ts';
import { memoizeByText } from './tables.ts';
import type { World } from './world.ts';

/** Returns a statechart's current state as a dotted path, or an empty string if the chart does not exist. */
export function chartStatePath(world: World, id: string): string {
  const chart = world.charts[id];
  return chart === undefined ? '' : toStatePath(chart.value);
}

/** Returns the first segment of a state path, such as `failed` for `failed.given`. */
export const getTopLevelState = memoizeByText((path) => path.split('.', 1).join());

/**
 * Creates a function that returns the statechart ID of an entity. It reuses each ID, because a newly joined string
 * must be flattened and hashed before it can serve as a key, which costs more than the lookup itself.
 */
function createChartIdLookup<Id extends string>(prefix: string): (id: Id) => string {
  return memoizeByText((id) => `${prefix}:${id}`);
}

export const deviceChartId = createChartIdLookup<DeviceId>('device');
export const portChartId = createChartIdLookup<PortId>('port');
export const computerChartId = createChartIdLookup<NodeId>('computer');
export const clusterServiceChartId = createChartIdLookup<NodeId>('clussvc');
export const groupChartId = createChartIdLookup<GroupId>('group');
export const resourceChartId = createChartIdLookup<ResourceId>('resource');
const getInterfaceLookup = memoizeByText((node) =>
  memoizeByText((network) => `interface:${node}|${network}`),
);
export const interfaceChartId = (node: NodeId, network: NetworkId): string =>
  getInterfaceLookup(node)(network);
export const nlbHostChartId = createChartIdLookup<NodeId>('nlbHost');
export const NLB_CHART_ID = 'nlb';
export const upsChartId = createChartIdLookup<DeviceId>('ups');
export const raidSetChartId = createChartIdLookup<DiskId>('raidSet');
export const driveChartId = (array: DeviceId, bay: number): string => `drive:${array}|${bay}`;
export const WITNESS_CHART_ID = 'witness';
export const drainChartId = createChartIdLookup<NodeId>('drain');
export const quarantineChartId = createChartIdLookup<NodeId>('quarantine');

/** Returns the node to which a statechart such as `drain:node:A` belongs. */
export const nodeIdFromChartId = (chartId: string): NodeId =>
  chartId.slice(chartId.indexOf(':') + 1) as NodeId;
