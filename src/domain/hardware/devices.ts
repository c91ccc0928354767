import type { DeviceId, PortId } from '../core/ids.ts';
import { memoizeByIdentity } from '../core/tables.ts';
import type { Entities, World } from '../core/world.ts';
import { getDerivedWiringState } from './wiring-graph.ts';
import type { PortLinkState } from './wiring-types.ts';
import type { Device } from './world.ts';

export {
  checkCableFits,
  evaluatePlugCandidates,
  type PlugCandidate,
} from './wiring.ts';
export { hasPowerButton } from './wiring-graph.ts';
export type { PortLinkState };

/** Whether at least one live feed supplies the device (L-65). A device without inlets always has power. */
export function hasPower(world: World, device: DeviceId): boolean {
  return getDerivedWiringState(world).powered.has(device);
}

/** Whether power arrives at the device's inlet. Unlike `hasPower`, this is false for a UPS on battery. */
export function hasInputPower(world: World, device: DeviceId): boolean {
  return getDerivedWiringState(world).supplied.has(device);
}

/**
 * Returns the independent live feeds that supply a device: building feeds, and strips and UPSs that have their
 * own building supply. Two strips on one feed count as that one feed, and a battery is not a feed.
 */
export function listLiveFeedsForDevice(world: World, device: DeviceId): readonly DeviceId[] {
  return getDerivedWiringState(world).feeds.get(device) ?? [];
}

/** Whether the device has power, is switched on and is not broken. Windows need not be running. */
export function isDeviceOn(world: World, device: DeviceId): boolean {
  return getDerivedWiringState(world).on.has(device);
}

/** Returns a port's link state. For a power port, `up` means that the cable supplies power. */
export function portLinkState(world: World, port: PortId): PortLinkState {
  return getDerivedWiringState(world).link.get(port) ?? 'none';
}

/** Returns the ID of the LAN or storage network segment that a port is on, or null if it has no link. */
export function getPortSegmentId(world: World, port: PortId): string | null {
  return getDerivedWiringState(world).segment.get(port) ?? null;
}

/** Whether the segment is connected to the users outside the rack room. */
export function segmentHasUplink(world: World, segment: string): boolean {
  return getDerivedWiringState(world).uplinks.has(segment);
}

/** Returns the device table as it would be with this device switched off. */
export const withDeviceSwitchedOff = ({ entities }: World, device: Device): Pick<Entities, 'device'> => ({
  device: { ...entities.device, [device.id]: { ...device, switchedOn: false } },
});

/** Keeps the variants of a device table, so that the wiring graph of each is built only once. */
const getVariants = memoizeByIdentity((_: Entities['device']) => new Map<string, Entities['device']>());

/** Returns the world as it would be if these devices were on, so that their data cabling can be judged. */
export function withDevicesOn(world: World, ids: readonly DeviceId[]): World {
  const { device, port } = world.entities;
  const off = ids
    .flatMap((id) => device[id] ?? [])
    .filter(({ id, needsStartup }) => needsStartup || !isDeviceOn(world, id));
  if (off.length === 0) return world;
  const on = off.map(({ needsStartup: _, ...one }) => {
    // A device without inlets always has power.
    const ports = one.ports.filter((id) => port[id]?.portKind !== 'inlet');
    return [one.id, { ...one, ports, switchedOn: true, broken: false }] as const;
  });
  const [variants, key] = [getVariants(device), off.map(({ id }) => id).join()];
  const variant = variants.get(key) ?? { ...device, ...Object.fromEntries(on) };
  variants.set(key, variant);
  return { ...world, entities: { ...world.entities, device: variant } };
}
