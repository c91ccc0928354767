import type { DeviceId, PortId } from '#domain';
import type { CartSpare } from './cart-offers.ts';

/** Something that can be located in the rack room. `cart` is the cart's tray for removed parts. */
export type PortOrPowerButton =
  | PortId
  | { readonly power: DeviceId }
  | { readonly breaker: DeviceId }
  | { readonly part: string }
  | { readonly spare: CartSpare }
  | { readonly cart: true };
