import { type Design, type Device, deviceId, nodeId, type World } from '#domain';
import {
  domainControllerSegments,
  findCableAtPort,
  getOutputWatts,
  getPortSegmentId,
  hasPower,
  hasStoragePath,
  rows,
  segmentHasUplink,
} from '#domain/selectors';
import type { DescribedNode } from '#levels';
import type { ClusterPlan, PlannedNode } from '../cluster-plan/cluster-plan.ts';
import { type BuildOrder, describeDesign } from './build-order.ts';
import { findPrimaryArray } from './check-sheet.ts';
import { type DesignParts, listExchangeNodes } from './design-parts.ts';
import { type DesignProblem, problemIf } from './design-problem.ts';

interface Adapter {
  readonly name: string;
  readonly segment: string;
  readonly isPublic: boolean;
}

/** Lists a server's network adapters that have a link. Those that reach an uplink are public. */
function listLinkedAdapters(world: World, server: string): readonly Adapter[] {
  return rows(world, 'port').flatMap(({ id, device, portKind }) => {
    const segment = device === deviceId(server) && portKind === 'rj45' ? getPortSegmentId(world, id) : null;
    const name = id.slice(server.length + 1);
    return segment === null ? [] : { name, segment, isPublic: segmentHasUplink(world, segment) };
  });
}

const findPublicAdapter = (world: World, server: string): Adapter | undefined =>
  listLinkedAdapters(world, server).find(({ isPublic }) => isPublic);

const findPrivateAdapter = (world: World, server: string): Adapter | undefined =>
  listLinkedAdapters(world, server).find(({ isPublic }) => !isPublic);

/** Checks that every device has power, except for the customer's spare switches and power equipment. */
export function checkPower(world: World, { devices }: Design): readonly DesignProblem[] {
  const isInUse = ({ name, deviceKind, ports }: Device) =>
    devices.some((purchased) => purchased.name === name) ||
    deviceKind === 'server' ||
    deviceKind === 'domainController' ||
    ports.some((port) => findCableAtPort(world, port) !== undefined);
  const unpowered = rows(world, 'device').filter((device) => isInUse(device) && !hasPower(world, device.id));
  return problemIf(unpowered.length > 0, 'design.unpowered', {
    devices: unpowered.map(({ name }) => name).join(', '),
  });
}

/** Checks that no breaker would trip in normal operation. An overloaded UPS works until its input fails (HW-38). */
export const checkLoads = (world: World): readonly DesignProblem[] =>
  rows(world, 'device').flatMap(({ id, name, overloaded, battery, ratingWatts = 0 }) =>
    problemIf(overloaded === true && battery === undefined, 'design.overloaded', {
      device: name,
      watts: Math.round(getOutputWatts(world, id)),
      ratingWatts,
    }),
  );

/** Checks that all servers share one client network, and that the nodes also have a second network (W-41). */
function checkNetworks(
  world: World,
  { nodes, frontEnds, controllers }: DesignParts,
): readonly DesignProblem[] {
  const lans = domainControllerSegments(world).filter((segment) => segmentHasUplink(world, segment));
  const isOnLan = (server: string) => lans.includes(findPublicAdapter(world, server)?.segment ?? '');
  const isolated = [...controllers, ...nodes, ...frontEnds].filter((server) => !isOnLan(server));
  const heartbeat = nodes.map((node) => findPrivateAdapter(world, node)?.segment).find(Boolean);
  const withoutHeartbeat = nodes.filter(
    (node) => heartbeat === undefined || findPrivateAdapter(world, node)?.segment !== heartbeat,
  );
  if (isolated.length > 0)
    return [{ reason: 'design.notOnClientNetwork', params: { devices: isolated.join(', ') } }];
  return problemIf(nodes.length > 1 && withoutHeartbeat.length > 0, 'design.noHeartbeatNetwork', {
    devices: withoutHeartbeat.join(', '),
  });
}

/** Every owner of a virtual server needs the disks. With a quorum disk, every node does. */
function checkStorage(world: World, design: Design, parts: DesignParts): readonly DesignProblem[] {
  const owners = design.sheet.quorum === 'disk' ? parts.nodes : listExchangeNodes(design);
  const isolated = owners.filter((node) => !hasStoragePath(world, nodeId(node), 'disk:1'));
  const couldMirror = parts.arrays.length > 1 && design.sheet.mirror === null;
  return problemIf(isolated.length > 0, couldMirror ? 'design.otherArray' : 'design.noStoragePath', {
    devices: isolated.join(', '),
    array: findPrimaryArray(design, parts) ?? '',
  });
}

/** Finds the cabling problems in a world whose devices are all on. */
export const checkCabling = (world: World, design: Design, parts: DesignParts): readonly DesignProblem[] => [
  ...checkNetworks(world, parts),
  ...checkStorage(world, design, parts),
];

function planNode(world: World, node: DescribedNode, hasExchange: boolean): PlannedNode {
  const { name } = node;
  const publicAdapters = listLinkedAdapters(world, name).flatMap((one) => (one.isPublic ? one.name : []));
  const heartbeat = findPrivateAdapter(world, name);
  return { ...node, publicAdapters, ...(heartbeat && { privateAdapter: heartbeat.name }), hasExchange };
}

/** Derives the configuration from the design sheet, and the role of each adapter from its cable. */
export function planCluster(
  world: World,
  design: Design,
  parts: DesignParts,
  order: BuildOrder,
): ClusterPlan {
  const { virtualServers, failoverThreshold, allowsFailback } = design.sheet;
  const exchangeNodes = listExchangeNodes(design);
  const cluster = describeDesign(design, parts);
  return {
    ...cluster,
    nodes: cluster.nodes
      .toSorted((a, b) => order.nodes.indexOf(a.name) - order.nodes.indexOf(b.name))
      .map((node) => planNode(world, node, exchangeNodes.includes(node.name))),
    frontEnds: cluster.frontEnds.map((host) => ({
      ...host,
      adapter: findPublicAdapter(world, host.name)?.name ?? '',
    })),
    creationOrder: order.rows,
    services: cluster.services.map((service, index) => {
      const { activeNode = '', standbyNodes = [] } = virtualServers[index] ?? {};
      const owners = [activeNode, ...new Set(standbyNodes.filter((node) => node !== activeNode))] as const;
      return {
        ...service,
        preferredOwners: owners,
        possibleOwners: owners,
        policy: { failoverThreshold, failback: { kind: allowsFailback ? 'immediate' : 'prevent' } },
      };
    }),
  };
}
