import { listClusterNodes } from '../../cluster/members.ts';
import type { CableId, DeviceId, PortId } from '../../core/ids.ts';
import {
  findCableAtPort,
  findDeviceByName,
  findNodeByName,
  listDevicePorts,
  rows,
} from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { evaluatePlugCandidates, listLiveFeedsForDevice, withDevicesOn } from '../../hardware/devices.ts';
import { listCurrentArrays } from '../../hardware/mirrors.ts';
import type { CableKind } from '../../hardware/world.ts';
import { fcAndScsiPorts, storagePathCount } from '../../windows/storage.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { listCriticalDisks } from './critical-resources.ts';
import { defineLoss } from './safeguards.ts';
import type { FixableWeaknessSpec, RemedyCommand, WeaknessSpec } from './weakness.ts';

const powerInletsOf = (world: World, id: DeviceId): readonly PortId[] => {
  const device = world.entities.device[id];
  const ports = device === undefined ? [] : listDevicePorts(world, device);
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
function findCablingFix(
  world: World,
  candidatePorts: readonly PortId[],
  helps: (world: World) => boolean,
): readonly RemedyCommand[] {
  const free = candidatePorts.filter((port) => findCableAtPort(world, port) === undefined);
  const taken = candidatePorts.filter((port) => !free.includes(port)).toReversed();
  for (const from of [...free, ...taken]) {
    const before = findCableAtPort(world, from);
    for (const { port, cableKind, verdict } of evaluatePlugCandidates(world, from, 'auto', before?.id)) {
      const isFree = before === undefined || findCableAtPort(world, port) === undefined;
      if (!verdict.ok || !isFree || !helps(withCable(withoutCableAt(world, from), cableKind, from, port)))
        continue;
      const connect: RemedyCommand = { type: 'connectCable', cableKind, from, to: port };
      return before === undefined ? [connect] : [{ type: 'disconnectCable', port: from }, connect];
    }
  }
  return [];
}

function withoutCableAt(world: World, port: PortId): World {
  const removedId = findCableAtPort(world, port)?.id;
  if (removedId === undefined) return world;
  const { [removedId]: _removed, ...cable } = world.entities.cable;
  return { ...world, entities: { ...world.entities, cable } };
}

/** A node or array has two power supplies but is connected to fewer than two power feeds (L-65, F-28). */
export const singlePowerFeedWeakness: FixableWeaknessSpec = {
  standing: (world) => {
    const arrays = listCriticalDisks(world)
      .flatMap((disk) => world.entities.disk[disk] ?? [])
      .flatMap(listCurrentArrays);
    const devices = new Set<DeviceId>([...listClusterNodes(world).map(({ device }) => device), ...arrays]);
    return [...devices]
      .filter((id) => powerInletsOf(world, id).length >= 2 && listLiveFeedsForDevice(world, id).length < 2)
      .flatMap((id) => world.entities.device[id]?.name ?? []);
  },
  remedy: (world, subject) => {
    const device = findDeviceByName(world, subject);
    // One cable adds at most one feed, so there is no need to try every outlet for a device that has none.
    if (device === undefined || listLiveFeedsForDevice(world, device.id).length === 0) return [];
    return findCablingFix(
      world,
      powerInletsOf(world, device.id),
      (next) => listLiveFeedsForDevice(next, device.id).length >= 2,
    );
  },
};

/**
 * Returns the actual and possible path counts for the first critical disk to which the node is missing a
 * path, or `[0, 0]` if there is no such disk. A node that is off is judged as if it were on.
 */
function findPathShortfall(world: World, { id, device }: ComputerNode): readonly [number, number] {
  const running = withDevicesOn(world, [device]);
  const counts = listCriticalDisks(world).map((disk) => {
    const array = world.entities.disk[disk]?.array ?? 'dev:';
    const possible = Math.min(2, fcAndScsiPorts(world, device).length, fcAndScsiPorts(world, array).length);
    return [storagePathCount(running, id, disk), possible] as const;
  });
  return counts.find(([count, possible]) => count < possible) ?? [0, 0];
}

/** Returns a free storage port of a node that has fewer than two storage cables. */
export function findUncabledStoragePort(world: World, { device }: ComputerNode): PortId | undefined {
  const ports = fcAndScsiPorts(world, device);
  const free = ports.filter((port) => findCableAtPort(world, port) === undefined);
  return ports.length - free.length < 2 && listCriticalDisks(world).length > 0 ? free[0] : undefined;
}

/**
 * A node has fewer paths to a critical disk than the server and array ports allow, counting up to two (L-64,
 * F-14, F-15).
 */
export const singleStoragePathWeakness: FixableWeaknessSpec = {
  standing: (world) =>
    listClusterNodes(world)
      .filter((node) => {
        const [count, possible] = findPathShortfall(world, node);
        return count < possible;
      })
      .map(({ name }) => name),
  // `adapterDisconnected` names the reason.
  isAcceptable(world, subject) {
    const node = findNodeByName(world, subject);
    return node === undefined || findUncabledStoragePort(world, node) !== undefined;
  },
  remedy: (world, subject) => {
    const node = findNodeByName(world, subject);
    if (node === undefined) return [];
    const [count] = findPathShortfall(world, node);
    const helps = (next: World): boolean => {
      const [after, possible] = findPathShortfall(next, node);
      return after >= possible || after > count;
    };
    const free = fcAndScsiPorts(world, node.device).filter(
      (port) => findCableAtPort(world, port) === undefined,
    );
    return findCablingFix(world, free, helps);
  },
};

/** An array or a switch has lost the second power feed that it had at the start, even without a cluster (L-65). */
export const powerFeedLostWeakness: WeaknessSpec = {
  ...defineLoss('powerFeedLost', (world) =>
    rows(world, 'device')
      .filter(
        ({ id, deviceKind }) => deviceKind !== 'server' && listLiveFeedsForDevice(world, id).length >= 2,
      )
      .map(({ id, name }) => ({ id, kind: id, name })),
  ),
  isAcceptable: (world, subject) => singlePowerFeedWeakness.standing(world).includes(subject),
};
