import type { DeviceId, NodeId, PortId } from '../core/ids.ts';
import type { World } from '../core/world.ts';
import { isDeviceOn, portLinkState } from '../hardware/devices.ts';
import type { ComputerFacts } from './computer-machine.ts';

/** Extracts the node ID from the statechart ID `computer:<node id>`. */
export const nodeIdFromComputerChartId = (chartId: string): NodeId =>
  chartId.slice('computer:'.length) as NodeId;
/** Extracts the device ID from the statechart ID `device:<device id>`. */
export const deviceIdFromChartId = (chartId: string): DeviceId => chartId.slice('device:'.length) as DeviceId;
/** Extracts the port ID from the statechart ID `port:<port id>`. */
export const portIdFromChartId = (chartId: string): PortId => chartId.slice('port:'.length) as PortId;

/** Computes the guard inputs for a computer's state machine when an event is delivered. */
export function computerFacts(world: World, chartId: string): ComputerFacts {
  const node = world.entities.node[nodeIdFromComputerChartId(chartId)];
  return {
    deviceOn: node !== undefined && isDeviceOn(world, node.device),
    bootable: node !== undefined && node.systemDisk === undefined,
    bare: node?.edition === 'none',
  };
}

/** Computes the power state machine's guard input: whether the device is currently on. */
export function powerFacts(world: World, chartId: string): { readonly live: boolean } {
  return { live: isDeviceOn(world, deviceIdFromChartId(chartId)) };
}

/** Computes the link state machine's guard input: whether the port currently has a link. */
export function linkFacts(world: World, chartId: string): { readonly live: boolean } {
  return { live: portLinkState(world, portIdFromChartId(chartId)) === 'up' };
}
