import type { DeviceId } from '../core/ids.ts';
import { findCableAtPort } from '../core/tables.ts';
import type { World } from '../core/world.ts';

/** Returns the servers on a storage array's Fibre Channel loop, cabled directly or through hubs (T-16). */
export function serversOnLoop(world: World, array: DeviceId): readonly DeviceId[] {
  const { device, port } = world.entities;
  const visited: DeviceId[] = [array];
  const servers = new Set<DeviceId>();
  for (const id of visited) {
    for (const localPort of device[id]?.ports ?? []) {
      const cable = findCableAtPort(world, localPort);
      if (cable?.cableKind !== 'fc') continue;
      const peerDevice = device[port[cable.from === localPort ? cable.to : cable.from]?.device ?? array];
      if (peerDevice?.deviceKind === 'server') servers.add(peerDevice.id);
      if (peerDevice?.deviceKind === 'fcHub' && !visited.includes(peerDevice.id)) visited.push(peerDevice.id);
    }
  }
  return [...servers];
}
