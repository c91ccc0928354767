import type { DeviceId, PortId } from '../core/ids.ts';
import type { World } from '../core/world.ts';
import { wiringGraph } from './wiring-graph.ts';
import type { PortLink } from './wiring-types.ts';

export { cableFor, cablesInto, type PlugTarget, plugFits, plugTargets } from './wiring.ts';
export { hasButton } from './wiring-graph.ts';
export type { PortLink };

/** Whether at least one feed reaches the device (L-65). A device without inlets is always fed. */
export function hasPower(world: World, device: DeviceId): boolean {
  return wiringGraph(world).powered.has(device);
}

/** The live strips and UPSs that feed a device, each once. Two of them with different ways to the building make it redundant. */
export function powerFeeds(world: World, device: DeviceId): readonly DeviceId[] {
  return wiringGraph(world).feeds.get(device) ?? [];
}

/** Whether the device runs: fed, button in, not broken. For a server that says nothing about Windows. */
export function isDeviceOn(world: World, device: DeviceId): boolean {
  return wiringGraph(world).on.has(device);
}

/** The socket's lamp: dark without a cable, lit when the cable carries. For power sockets `up` means that current flows. */
export function portLink(world: World, port: PortId): PortLink {
  return wiringGraph(world).link.get(port) ?? 'none';
}

/** Name of the part of the live LAN (or storage net) that the socket belongs to; null without a link. */
export function lanSegment(world: World, port: PortId): string | null {
  return wiringGraph(world).segment.get(port) ?? null;
}

/** Whether the users outside the room can be reached from this segment. */
export function segmentHasUplink(world: World, segment: string): boolean {
  return wiringGraph(world).uplinks.has(segment);
}
