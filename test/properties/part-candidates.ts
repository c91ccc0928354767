import type { Command, CommandType, PortId, World } from '#domain';
import { getSparesCart, listFreeRackPositions, listParts, partKinds, rows } from '#domain/selectors';

type CommandGenerator = (world: World, pick: number) => readonly Command[];
const pickFrom = <T>(list: readonly T[], pick: number): T | undefined =>
  list[pick % Math.max(1, list.length)];
const deviceNames = (world: World) => rows(world, 'device').map(({ name }) => name);
const scsiPorts = (world: World): readonly PortId[] =>
  rows(world, 'port').flatMap(({ id, portKind }) => (portKind === 'scsi' ? [id] : []));

/** Generates commands that install and configure parts. Most are rejected if the world has no parts shelf. */
export const partCommandGenerators = {
  placeDevice: (world, pick) =>
    (world.shelf?.devices ?? []).flatMap((part) => {
      const free = pickFrom(listFreeRackPositions(world, part), pick);
      const place = free ?? { rack: 'A', unit: 1 };
      return [{ type: 'placeDevice' as const, model: part.model, name: `PART${pick % 9}`, ...place }];
    }),
  removeDevice: (world) => deviceNames(world).map((device) => ({ type: 'removeDevice', device })),
  fitCard: (world, pick) =>
    deviceNames(world).map((device) => ({
      type: 'fitCard',
      device,
      slot: 1 + (pick % 4),
      card: pickFrom(world.shelf?.cards ?? [], pick)?.card ?? 'network',
    })),
  removeCard: (world, pick) =>
    deviceNames(world).map((device) => ({ type: 'removeCard', device, slot: 1 + (pick % 4) })),
  removePart: (world) => listParts(world).map(({ name }) => ({ type: 'removePart', part: name })),
  installPart: (world, pick) =>
    getSparesCart(world).removed.map(({ from, label }) => ({
      type: 'installPart',
      part: from,
      ...(pick % 3 > 0 && { removed: label }),
    })),
  tagPart: (world) => listParts(world).map(({ name }) => ({ type: 'tagPart', part: name })),
  orderPart: () =>
    partKinds.map((kind) => ({ type: 'orderPart', kind, ...(kind === 'drive' && { sizeGb: 72 }) })),
  resetBreaker: (world) => deviceNames(world).map((device) => ({ type: 'resetBreaker', device })),
  enableArrayDisk: (world) =>
    rows(world, 'disk').map(({ number }) => ({ type: 'enableArrayDisk', disk: number })),
  setScsiId: (world, pick) =>
    scsiPorts(world).map((port) => ({ type: 'setScsiId', port, id: [7, 6, 0, 16][pick % 4] ?? 7 })),
  setTermination: (world, pick) =>
    scsiPorts(world).map((port) => ({ type: 'setTermination', port, terminated: pick % 2 === 0 })),
  setZones: (world, pick) =>
    deviceNames(world).map((device) => ({
      type: 'setZones',
      device,
      zones: [[], [{ name: 'Zone', ports: ['1', '2', String(pick % 9)] }]][pick % 2] ?? [],
    })),
  mirrorArray: (world) => {
    const arrays = rows(world, 'device').filter(({ deviceKind }) => deviceKind === 'storageArray');
    return arrays.flatMap(({ name: array }) =>
      arrays.map(({ name: mirror }) => ({ type: 'mirrorArray' as const, array, mirror })),
    );
  },
  setLunMask: (world, pick) => {
    const nodes = rows(world, 'node').map(({ name }) => name);
    return rows(world, 'disk').map(({ number }) => ({
      type: 'setLunMask',
      disk: number,
      nodes: [null, null, nodes, nodes.slice(0, 1), []][pick % 5] ?? null,
    }));
  },
} as const satisfies { readonly [T in CommandType]?: CommandGenerator };
