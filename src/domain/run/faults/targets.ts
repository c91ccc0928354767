import { getServingNode } from '../../cluster/groups/waiting-groups.ts';
import type { Group } from '../../cluster/world.ts';
import type { FaultTarget } from '../../core/faults.ts';
import type { PortId } from '../../core/ids.ts';
import { nodeId } from '../../core/ids.ts';
import {
  findDeviceByName,
  findEvsByName,
  findGroupByName,
  findNetworkByName,
  findNodeByName,
  findResourceByName,
  sameName,
} from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listTargetStores } from '../../exchange/target-stores.ts';
import { findSiteName } from '../../hardware/sites.ts';
import { isPowerSource } from '../../hardware/wiring-graph.ts';
import { findPart } from '../../repair/slots.ts';
import { findDiskByLetterOrMountPath } from '../../windows/volumes.ts';
import { listScoredServices } from '../services/services.ts';

type TargetKind = FaultTarget['kind'];
type Named = { readonly name: string } | null | undefined;

const ownerOf = (world: World, group: Group | undefined): Named =>
  group === undefined ? null : world.entities.node[getServingNode(group)];

function ownerOfFirstService(world: World): Named {
  const [service] = listScoredServices(world);
  return service === undefined ? null : ownerOf(world, world.entities.group[service.group]);
}

/**
 * The resolver for each target kind. A node can be identified by its original name in the level, even after
 * it is renamed.
 */
const resolvers: {
  readonly [K in TargetKind]: (world: World, target: Extract<FaultTarget, { kind: K }>) => Named;
} = {
  node: (world, { node }) => world.entities.node[nodeId(node)] ?? findNodeByName(world, node),
  ownerOfEvs: ownerOfFirstService,
  ownerOfGroup: (world, { group }) => ownerOf(world, findGroupByName(world, group)),
  port: (world, { port }) => (world.entities.port[port as PortId] === undefined ? null : { name: port }),
  device: (world, { device }) => findDeviceByName(world, device),
  part(world, { part }) {
    const device = findDeviceByName(world, part);
    return device !== undefined && isPowerSource(device) ? device : findPart(world, part);
  },
  site(world, { site }) {
    const name = findSiteName(world, site);
    return name === undefined ? null : { name };
  },
  disk: (world, { letter }) =>
    findDiskByLetterOrMountPath(world, letter) === undefined ? null : { name: letter },
  resource: (world, { resource, node }) =>
    node !== undefined && findNodeByName(world, node) === undefined
      ? null
      : findResourceByName(world, resource),
  network: (world, { network }) =>
    findNetworkByName(world, network) ??
    (world.nlb?.name === network ? world.nlb : null) ??
    world.surroundings.faultedNetworks?.find(({ name }) => sameName(name, network)),
  evs(world, target) {
    const evs = findEvsByName(world, target.evs);
    const namesStore = (target.storageGroup ?? target.store) !== undefined;
    return evs !== undefined && namesStore && listTargetStores(evs, target).length === 0 ? null : evs;
  },
  cluster: (world) => world.cluster,
};

/** Returns the name of the object that a target currently refers to, or null if there is none. */
export function resolveTargetToObjectName(world: World, target: FaultTarget): string | null {
  return resolvers[target.kind](world, target as never)?.name ?? null;
}

/** The target that names an object which a fault has already affected. */
const targetsByName: Readonly<Record<TargetKind, (name: string) => FaultTarget | null>> = {
  node: (node) => ({ kind: 'node', node }),
  ownerOfEvs: (node) => ({ kind: 'node', node }),
  ownerOfGroup: (node) => ({ kind: 'node', node }),
  port: (port) => ({ kind: 'port', port }),
  device: (device) => ({ kind: 'device', device }),
  part: (part) => ({ kind: 'part', part }),
  site: (site) => ({ kind: 'site', site }),
  disk: (letter) => ({ kind: 'disk', letter }),
  resource: (resource) => ({ kind: 'resource', resource }),
  network: (network) => ({ kind: 'network', network }),
  evs: (evs) => ({ kind: 'evs', evs }),
  // A fault in DNS or Active Directory outlasts the cluster.
  cluster: () => null,
};

/** Whether an object of one of these kinds still has the name to which a fault's target was resolved. */
export const isAffectedObjectPresent = (world: World, kinds: readonly TargetKind[], hit: string): boolean =>
  kinds.some((kind) => {
    const target = targetsByName[kind](hit);
    return target === null || resolveTargetToObjectName(world, target) !== null;
  });
