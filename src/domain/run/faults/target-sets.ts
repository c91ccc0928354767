import { listClusterNodes } from '../../cluster/members.ts';
import type { FaultTarget } from '../../core/faults.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listParts } from '../../repair/slots.ts';
import { getControllerName, listDomainControllers } from '../../windows/directory/controllers.ts';

type TargetSet = (world: World) => readonly FaultTarget[];

const computers: TargetSet = (world) => {
  const nodes = listClusterNodes(world).length > 0 ? listClusterNodes(world) : rows(world, 'node');
  return [...nodes.map(({ name }) => ({ kind: 'node', node: name }) as const), { kind: 'ownerOfEvs' }];
};

const connectedPorts: TargetSet = (world) => {
  const cableEnds = new Set(rows(world, 'cable').flatMap(({ from, to }) => [from, to]));
  return rows(world, 'port')
    .filter(({ portKind }) => portKind === 'rj45' || portKind === 'fc' || portKind === 'inlet')
    .filter(({ id }) => cableEnds.has(id))
    .map(({ id }) => ({ kind: 'port', port: id }));
};

const toNetworkTarget = ({ name }: { readonly name: string }): FaultTarget => ({
  kind: 'network',
  network: name,
});

/**
 * The target sets that a fault spec can name. Faults are listed in this order, which seeded tests depend on.
 */
export const faultTargetSets = {
  computers,
  connectedPorts,
  // A separate set, so that cable faults are listed after all port faults.
  cableEnds: connectedPorts,
  infrastructure: (world) =>
    rows(world, 'device')
      .filter(({ deviceKind }) => deviceKind !== 'server')
      .map(({ name }) => ({ kind: 'device', device: name })),
  disks: (world) =>
    rows(world, 'disk')
      .flatMap(({ volume }) => volume?.letter ?? [])
      .map((letter) => ({ kind: 'disk', letter })),
  resources: (world) => rows(world, 'resource').map(({ name }) => ({ kind: 'resource', resource: name })),
  networks: (world) => rows(world, 'network').map(toNetworkTarget),
  networksAndNlb: (world) =>
    [...rows(world, 'network'), ...(world.nlb ? [world.nlb] : [])].map(toNetworkTarget),
  virtualServers: (world) => rows(world, 'evs').map(({ name }) => ({ kind: 'evs', evs: name })),
  cluster: () => [{ kind: 'cluster' }],
  domainControllers: (world) =>
    listDomainControllers(world).map((one) => ({ kind: 'device', device: getControllerName(world, one) })),
  storageArrays: (world) =>
    rows(world, 'device')
      .filter(({ deviceKind }) => deviceKind === 'storageArray')
      .map(({ name }) => ({ kind: 'device', device: name })),
  sites: ({ sites = {} }) => Object.keys(sites).map((site) => ({ kind: 'site', site })),
  parts: (world) => listParts(world).map(({ name }) => ({ kind: 'part', part: name })),
} satisfies Record<string, TargetSet>;
