import type { DeviceId } from '../core/ids.ts';
import { cableAt } from '../core/tables.ts';
import type { World } from '../core/world.ts';

/** Returns the servers on a storage array's Fibre Channel loop, cabled directly or through hubs (T-16). */
export function serversOnLoop(world: World, array: DeviceId): readonly DeviceId[] {
  const { device, port } = world.entities;
  const joined: DeviceId[] = [array];
  const servers = new Set<DeviceId>();
  for (const id of joined) {
    for (const own of device[id]?.ports ?? []) {
      const cable = cableAt(world, own);
      if (cable?.cableKind !== 'fc') continue;
      const far = device[port[cable.from === own ? cable.to : cable.from]?.device ?? array];
      if (far?.deviceKind === 'server') servers.add(far.id);
      if (far?.deviceKind === 'fcHub' && !joined.includes(far.id)) joined.push(far.id);
    }
  }
  return [...servers];
}
