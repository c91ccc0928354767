import { members } from '../../cluster/members.ts';
import type { CableId, DeviceId, PortId } from '../../core/ids.ts';
import { cableAt, deviceNamed, nodeNamed, portsOf } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { plugTargets, powerFeeds } from '../../hardware/devices.ts';
import type { CableKind } from '../../hardware/world.ts';
import { storagePathCount, storagePorts } from '../../windows/storage.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { guardedDisks } from './guarded.ts';
import type { Remedy, WeaknessSpec } from './weakness.ts';

const suppliesOf = (world: World, id: DeviceId): readonly PortId[] => {
  const device = world.entities.device[id];
  const ports = device === undefined ? [] : portsOf(world, device);
  return ports.filter(({ portKind }) => portKind === 'inlet').map((port) => port.id);
};

/** Returns a copy of the world with one additional cable. */
function withCable(world: World, cableKind: CableKind, from: PortId, to: PortId): World {
  const id: CableId = 'cable:planned';
  const cable = { ...world.entities.cable, [id]: { id, cableKind, from, to } };
  return { ...world, entities: { ...world.entities, cable } };
}

/**
 * Returns the commands for the first connection from one of the given ports that satisfies `helps`. Tries
 * free ports before it moves an existing cable.
 */
function cableThat(
  world: World,
  sockets: readonly PortId[],
  helps: (world: World) => boolean,
): readonly Remedy[] {
  const free = sockets.filter((port) => cableAt(world, port) === undefined);
  const taken = sockets.filter((port) => !free.includes(port)).toReversed();
  for (const from of [...free, ...taken]) {
    const before = cableAt(world, from);
    for (const { port, cableKind, verdict } of plugTargets(world, from, 'auto', before?.id)) {
      const isFree = before === undefined || cableAt(world, port) === undefined;
      if (!verdict.ok || !isFree || !helps(withCable(withoutPlug(world, from), cableKind, from, port)))
        continue;
      const connect: Remedy = { type: 'connectCable', cableKind, from, to: port };
      return before === undefined ? [connect] : [{ type: 'disconnectCable', port: from }, connect];
    }
  }
  return [];
}

function withoutPlug(world: World, port: PortId): World {
  const gone = cableAt(world, port)?.id;
  if (gone === undefined) return world;
  const { [gone]: _gone, ...cable } = world.entities.cable;
  return { ...world, entities: { ...world.entities, cable } };
}

/** A node or array has two power supplies but is connected to fewer than two power feeds (L-65, F-28). */
export const singleFeed: WeaknessSpec = {
  standing: (world) => {
    const arrays = guardedDisks(world).flatMap((disk) => world.entities.disk[disk]?.array ?? []);
    const devices = new Set<DeviceId>([...members(world).map(({ device }) => device), ...arrays]);
    return [...devices]
      .filter((id) => suppliesOf(world, id).length >= 2 && powerFeeds(world, id).length < 2)
      .flatMap((id) => world.entities.device[id]?.name ?? []);
  },
  remedy: (world, subject) => {
    const device = deviceNamed(world, subject);
    // One cable adds at most one feed, so there is no need to try every outlet for a device that has none.
    if (device === undefined || powerFeeds(world, device.id).length === 0) return [];
    return cableThat(world, suppliesOf(world, device.id), (next) => powerFeeds(next, device.id).length >= 2);
  },
};

/**
 * Returns the actual and possible path counts for the first critical disk to which the node is missing a
 * path, or `[0, 0]` if there is no such disk.
 */
function ways(world: World, { id, device }: ComputerNode): readonly [number, number] {
  const counts = guardedDisks(world).map((disk) => {
    const array = world.entities.disk[disk]?.array ?? 'dev:';
    const possible = Math.min(2, storagePorts(world, device).length, storagePorts(world, array).length);
    return [storagePathCount(world, id, disk), possible] as const;
  });
  return counts.find(([count, possible]) => count < possible) ?? [0, 0];
}

/**
 * A node has fewer paths to a critical disk than the server and array ports allow, counting up to two (L-64,
 * F-14, F-15).
 */
export const singlePath: WeaknessSpec = {
  standing: (world) =>
    members(world)
      .filter((node) => {
        const [count, possible] = ways(world, node);
        return count < possible;
      })
      .map(({ name }) => name),
  remedy: (world, subject) => {
    const node = nodeNamed(world, subject);
    if (node === undefined) return [];
    const [count] = ways(world, node);
    const helps = (next: World): boolean => {
      const [after, possible] = ways(next, node);
      return after >= possible || after > count;
    };
    const free = storagePorts(world, node.device).filter((port) => cableAt(world, port) === undefined);
    return cableThat(world, free, helps);
  },
};
