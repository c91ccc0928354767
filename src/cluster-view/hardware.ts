import type { CableId, DeviceId, DiskId, NetworkId, NodeId, PortId, World } from '#domain';
import {
  findCableAtPort,
  findComputerByDevice,
  findNicOnNetwork,
  findPart,
  listCurrentArrays,
  listDevicePorts,
  rows,
} from '#domain/selectors';
import type { Selection } from './selection.ts';
import type { ClusterViewModel } from './view-model.ts';

/** The hardware to highlight in the rack for a selection. */
export interface RelatedHardware {
  readonly devices: readonly DeviceId[];
  readonly cables: readonly CableId[];
}

/** Returns the selection for a device in the rack. */
export function selectDevice(world: World, device: DeviceId): Selection {
  const node = findComputerByDevice(world, device);
  return node === undefined ? { kind: 'device', id: device } : { kind: 'node', id: node.id };
}

/** Returns the devices and cables behind a selection. Objects that `model` hides have none. */
export function findRelatedHardware(
  world: World,
  model: ClusterViewModel,
  selection: Selection,
): RelatedHardware {
  const whole = (devices: readonly DeviceId[]) =>
    withCables(
      world,
      devices,
      devices.flatMap((id) => portsOf(world, id)),
    );
  const devicesOf = (nodes: readonly (NodeId | null | undefined)[]) =>
    nodes.flatMap((id) => (id == null ? [] : (world.entities.node[id]?.device ?? [])));
  switch (selection.kind) {
    case 'device':
      return whole([selection.id]);
    case 'part': {
      const part = findPart(world, selection.id);
      return part === undefined ? whole([]) : withCables(world, [part.device], part.ports);
    }
    case 'node':
      return whole(devicesOf([selection.id]));
    case 'group':
      return whole(devicesOf([model.groups.find(({ id }) => id === selection.id)?.owner]));
    case 'resource': {
      const group = model.groups.find(({ resources }) => resources.some(({ id }) => id === selection.id));
      if (group === undefined) return whole([]);
      const { disk, network } = world.entities.resource[selection.id]?.parameters ?? {};
      if (disk !== undefined) return storagePath(world, disk, devicesOf([group.owner]));
      if (network !== undefined) return networkPath(world, network, [group.owner]);
      return withCables(world, devicesOf([group.owner]), []);
    }
    case 'network':
      return networkPath(
        world,
        selection.id,
        model.nodes.flatMap(({ id, interfaces }) => (selection.id in interfaces ? [id] : [])),
      );
    case 'disk':
      return storagePath(
        world,
        selection.id,
        devicesOf([model.disks.find(({ id }) => id === selection.id)?.reservedBy]),
      );
    case 'quorum': {
      const owner = devicesOf([model.quorum?.owner]);
      return model.quorum?.disk == null
        ? withCables(world, owner, [])
        : storagePath(world, model.quorum.disk, owner);
    }
    case 'nlb': {
      const hosts = model.nlb === null ? [] : (world.nlb?.hosts ?? []);
      const ports = hosts.flatMap(({ nic }) => world.entities.nic[nic]?.port ?? []);
      return withCables(world, devicesOf(hosts.map(({ node }) => node)), ports);
    }
  }
}

/** Lists the networks and disks in the cluster view that use a device, such as a switch or a storage array. */
export function listObjectsUsingDevice(
  world: World,
  model: ClusterViewModel,
  device: DeviceId,
): readonly Selection[] {
  const candidates: readonly Selection[] = [
    ...model.networks.map(({ id }) => ({ kind: 'network', id }) as const),
    ...model.disks.map(({ id }) => ({ kind: 'disk', id }) as const),
    { kind: 'quorum', id: 'quorum' },
  ];
  const own = findRelatedHardware(world, model, { kind: 'device', id: device }).cables;
  return candidates.filter((candidate) => {
    const { devices, cables } = findRelatedHardware(world, model, candidate);
    return devices.includes(device) || cables.some((cable) => own.includes(cable));
  });
}

function portsOf(world: World, id: DeviceId): readonly PortId[] {
  return world.entities.device[id]?.ports ?? [];
}

function withCables(world: World, devices: readonly DeviceId[], ports: readonly PortId[]): RelatedHardware {
  return { devices, cables: [...new Set(ports.flatMap((port) => findCableAtPort(world, port)?.id ?? []))] };
}

/** Returns the disk's array and the servers, with the storage cables of the servers or else of the array. */
function storagePath(world: World, disk: DiskId, servers: readonly DeviceId[]): RelatedHardware {
  const row = world.entities.disk[disk];
  const devices = row === undefined ? servers : [...listCurrentArrays(row), ...servers];
  const ports = rows(world, 'device')
    .filter(({ id }) => (servers.length > 0 ? servers : devices).includes(id))
    .flatMap((device) => listDevicePorts(world, device))
    .filter(({ portKind }) => portKind === 'fc' || portKind === 'scsi');
  return withCables(
    world,
    devices,
    ports.map(({ id }) => id),
  );
}

function networkPath(world: World, id: NetworkId, nodes: readonly NodeId[]): RelatedHardware {
  const network = world.entities.network[id];
  const nics =
    network === undefined ? [] : nodes.flatMap((node) => findNicOnNetwork(world, node, network) ?? []);
  const devices = nics.flatMap(({ port }) => world.entities.port[port]?.device ?? []);
  return withCables(
    world,
    devices,
    nics.flatMap(({ port, team = [] }) => [port, ...team]),
  );
}
