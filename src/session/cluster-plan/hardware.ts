// Chooses, places and cables the hardware of a described cluster.
import type { WorldSetup } from '#domain';
import { type DescribedCluster, type DeviceModelName, deviceModels, type NamedHost } from '#levels';
import type { ClusterPlan } from './cluster-plan.ts';
import {
  type Cable,
  cable,
  fillRacks,
  getRackName,
  installRacks,
  type Rack,
  type RackItem,
} from './racks.ts';
import { createRaidDisks } from './raid-layout.ts';
import { listVolumes } from './shared-disks.ts';

export type ClusterHardware = Pick<WorldSetup, 'devices' | 'cables' | 'disks' | 'sites'>;

const ARRAY: RackItem = { name: 'ARRAY1', model: 'storage-array' };
/** The number of nodes that share the Fibre Channel switches of a rack. */
const NODES_PER_FABRIC = 4;
/** The array has a port for each path of this many nodes, and a crossover cable carries their heartbeats. */
const MAX_DIRECT_NODES = 2;

const number = (prefix: string, count: number, item: Omit<RackItem, 'name'>): Rack =>
  Array.from({ length: count }, (_, index) => ({ name: `${prefix}${index + 1}`, ...item }));

const toItems = (hosts: readonly NamedHost[], model: DeviceModelName): Rack =>
  hosts.map(({ name }) => ({ name, model }));

const hasHeartbeat = ({ heartbeat, nodes }: DescribedCluster): boolean =>
  heartbeat !== null && nodes.length > 1;

/** Returns the roles that the hardware gives to each server's adapters. */
export const planAdapters = (cluster: DescribedCluster): ClusterPlan => ({
  ...cluster,
  nodes: cluster.nodes.map((node) => ({
    ...node,
    publicAdapters: cluster.redundancy.switches === 1 ? ['nic1'] : ['nic1', 'nic3'],
    ...(hasHeartbeat(cluster) && { privateAdapter: 'nic2' }),
    hasExchange: true,
  })),
  frontEnds: cluster.frontEnds.map((host) => ({ ...host, adapter: 'nic1' })),
});

/** Lists the devices. With two sites, the first has the first domain controller, and the second has the array. */
function chooseDevices(cluster: DescribedCluster) {
  const {
    generation,
    redundancy: { switches, storagePaths },
  } = cluster;
  const sites = [...new Set(cluster.nodes.map(({ site }) => site))];
  const isDirect = cluster.nodes.length <= MAX_DIRECT_NODES && sites.length === 1;
  const hubCount = isDirect || !hasHeartbeat(cluster) ? 0 : sites.length;
  const fabricCount = isDirect ? 0 : Math.ceil(cluster.nodes.length / NODES_PER_FABRIC);
  return {
    sites,
    isDirect,
    switches: number('LAN-SW', switches * sites.length, { model: 'lan-switch-16', uplink: true }),
    hubs:
      generation === '2003'
        ? number('HUB', hubCount, { model: 'hub-8' })
        : number('HB-SW', hubCount, { model: 'lan-switch-16' }),
    fabric: number('FC-SW', fabricCount * storagePaths, { model: 'fc-switch-8' }),
    nodes: toItems(cluster.nodes, switches === 1 ? 'server-2u' : 'server-2u-3nic'),
    controllers: toItems(cluster.controllers, 'server-1u'),
    frontEnds: toItems(cluster.frontEnds, 'server-2u'),
  };
}

type Devices = ReturnType<typeof chooseDevices>;

const getNodeSite = ({ nodes }: DescribedCluster, { sites }: Devices, index: number): number =>
  sites.indexOf(nodes[index]?.site);

/** Returns the groups of devices that belong in one rack, for each site. */
function groupDevices(cluster: DescribedCluster, devices: Devices): readonly (readonly Rack[])[] {
  const { sites, isDirect, switches, hubs, fabric, nodes, controllers, frontEnds } = devices;
  const { storagePaths, switches: perSite } = cluster.redundancy;
  if (isDirect) return [[[...switches, ...nodes, ...controllers, ARRAY], frontEnds]];
  if (sites.length > 1)
    return sites.map((_, site) => {
      const select = (items: Rack, getSite: (index: number) => number) =>
        items.filter((_, index) => getSite(index) === site);
      return [
        [
          ...select(switches, (index) => Math.floor(index / perSite)),
          ...select(hubs, (index) => index),
          // Each site has one path, and the array's site has the only one.
          ...select(fabric, (index) => (storagePaths === 1 ? 1 : index % 2)),
          ...select(nodes, (index) => getNodeSite(cluster, devices, index)),
          ...select(controllers, (index) => index % 2),
          ...select([ARRAY], () => 1),
        ],
        select(frontEnds, (index) => index % 2),
      ];
    });
  const firstFabric = nodes.length > NODES_PER_FABRIC ? storagePaths : 0;
  return [
    [
      [...switches, ...hubs, ...fabric.slice(0, firstFabric), ...nodes.slice(0, NODES_PER_FABRIC)],
      [...fabric.slice(firstFabric), ...nodes.slice(NODES_PER_FABRIC), ...controllers, ARRAY],
      frontEnds,
    ],
  ];
}

/** Adds a cable between the highest free ports of each pair of switches. */
function withLinks(
  cables: readonly Cable[],
  pairs: readonly (readonly (RackItem | undefined)[])[],
): readonly Cable[] {
  const all = [...cables];
  const findFreePort = ({ name, model }: RackItem) =>
    deviceModels[model].ports
      .flatMap((port) => (port.portKind === 'rj45' ? `${name}/${port.name}` : []))
      .findLast((port) => all.every(({ from, to }) => from !== port && to !== port)) ?? '';
  for (const [from, to] of pairs)
    if (from && to) all.push(cable('lan', findFreePort(from), findFreePort(to)));
  return all;
}

function connectNetworks(cluster: DescribedCluster, devices: Devices): readonly Cable[] {
  const { sites, switches, hubs, nodes, controllers, frontEnds } = devices;
  const perSite = cluster.redundancy.switches;
  // A server with one adapter alternates between the sites, or else between the switches.
  const alternate = ({ name }: RackItem, index: number) => [
    [`${name}/nic1`, (index % 2) * (switches.length - 1)] as const,
  ];
  const servers = [
    ...controllers.map(alternate),
    ...planAdapters(cluster).nodes.map(({ name, publicAdapters }, index) =>
      publicAdapters.map(
        (adapter, path) =>
          [`${name}/${adapter}`, getNodeSite(cluster, devices, index) * perSite + path] as const,
      ),
    ),
    ...frontEnds.map(alternate),
  ];
  const publicCables = servers.flatMap((adapters, index) =>
    adapters.map(([port, lan]) => cable('lan', port, `${switches[lan]?.name}/${index + 1}`)),
  );
  const [first, second] = nodes.map(({ name }) => `${name}/nic2`);
  const privateCables =
    hubs.length > 0
      ? nodes.map(({ name }, index) =>
          cable('lan', `${name}/nic2`, `${hubs[getNodeSite(cluster, devices, index)]?.name}/${index + 1}`),
        )
      : [cable('crossover', first ?? '', second ?? '')];
  const [a, b, c, d] = switches;
  const links =
    sites.length * perSite > 2
      ? [
          [a, b],
          [c, d],
          [a, c],
          [b, d],
        ]
      : [[a, b]];
  return withLinks([...publicCables, ...(hasHeartbeat(cluster) ? privateCables : [])], [...links, hubs]);
}

/** Path 0 leads to the array's first controller, and path 1 to its second. */
function connectStorage(
  { redundancy: { storagePaths } }: DescribedCluster,
  { nodes, fabric }: Devices,
): readonly Cable[] {
  const getArrayPort = (port: number, path: number) => `${ARRAY.name}/${'ab'[path]}${port}`;
  const nodeCables = nodes.flatMap(({ name }, index) =>
    Array.from({ length: storagePaths }, (_, path) => {
      const fabricSwitch = fabric[storagePaths * Math.floor(index / NODES_PER_FABRIC) + path];
      const to = fabricSwitch
        ? `${fabricSwitch.name}/${(index % NODES_PER_FABRIC) + 1}`
        : getArrayPort(index, path);
      return cable('fc', `${name}/hba${path + 1}`, to);
    }),
  );
  const uplinks = fabric.map(({ name }, index) =>
    cable('fc', getArrayPort(Math.floor(index / storagePaths), index % storagePaths), `${name}/8`),
  );
  return [...nodeCables, ...uplinks];
}

/** Returns the racked and cabled hardware. This takes no simulation, so a form can call it on every change. */
export function createHardware(cluster: DescribedCluster): ClusterHardware {
  const chosen = chooseDevices(cluster);
  const racks = groupDevices(cluster, chosen).map(fillRacks);
  const { devices, cables } = installRacks(racks, cluster.redundancy.powerFeeds);
  const rackNames = racks.flat().map((_, index) => getRackName(index));
  const sites = chosen.sites.map((site, index) => [site, rackNames.splice(0, racks[index]?.length)]);
  return {
    devices,
    cables: [...cables, ...connectNetworks(cluster, chosen), ...connectStorage(cluster, chosen)],
    disks: createRaidDisks(
      ARRAY.name,
      listVolumes(cluster).map(({ sizeMb }) => sizeMb),
      true,
    ),
    ...(sites.length > 1 && { sites: Object.fromEntries(sites) }),
  };
}
