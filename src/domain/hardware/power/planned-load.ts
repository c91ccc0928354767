import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { Device } from '../world.ts';

/** Returns a copy of the world with changed devices, for calculating loads. */
export function mapDevices(world: World, change: (device: Device) => Device): World {
  const device = Object.fromEntries(rows(world, 'device').map((one) => [one.id, change(one)]));
  // The wiring graph is cached by cable table, so a copy keeps the graph of the real world in the cache.
  return { ...world, entities: { ...world.entities, device, cable: { ...world.entities.cable } } };
}

/** Returns the world with every device switched on, every breaker closed and every battery full. */
export const withFullLoad = (world: World): World =>
  mapDevices(world, ({ tripped: _, battery, ...device }) => ({
    ...device,
    switchedOn: true,
    ...(battery && {
      battery: { ...battery, state: 'online', chargeMs: battery.capacityMs, since: world.now },
    }),
  }));
