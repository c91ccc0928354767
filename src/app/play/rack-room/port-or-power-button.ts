import type { DeviceId, PortId } from '#domain';

/** A port or power button that can be located in the rack room. */
export type PortOrPowerButton = PortId | { readonly power: DeviceId };
