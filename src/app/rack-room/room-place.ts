import type { DeviceId, PortId } from '#domain';

/** Something in the picture of the room: a socket, or the power button of a device. */
export type RoomPlace = PortId | { readonly power: DeviceId };
