import type { Command, PortId, World } from '#domain';
import {
  findCableAtPort,
  findClusterServiceAccount,
  isBuiltInGroup,
  listClusterNodes,
  listGroupResources,
  listPowerSourcesOf,
  listScoredServices,
  listSourcesWithoutHeadroom,
  nodeState,
  quorumResource,
  rows,
} from '#domain/selectors';

/** Finds the objects on which a law can weaken any cluster, or null if the cluster has no passive node. */
export function findClusterTargets(world: World) {
  const service = listScoredServices(world).find(({ users }) => users > 0);
  const group = service && world.entities.group[service.group];
  const owner = group && world.entities.node[group.owner];
  const hosts = rows(world, 'group')
    .filter((one) => one.id !== quorumResource(world)?.group && !isBuiltInGroup(world, one))
    .flatMap((one) => (listGroupResources(world, one).length > 0 ? one.owner : []));
  const standby = listClusterNodes(world).findLast(
    ({ id }) => !hosts.includes(id) && nodeState(world, id) === 'Up',
  );
  if (!group || !owner || !standby) return null;
  return {
    world,
    group,
    owner: owner.name,
    node: standby.name,
    device: world.entities.device[standby.device]?.name ?? '',
    nics: rows(world, 'nic').filter(({ node, address }) => node === standby.id && address !== ''),
  };
}

export type ClusterTargets = NonNullable<ReturnType<typeof findClusterTargets>>;

/** Adds the objects of an Exchange cluster. Returns null for any other cluster. */
export function findExchangeTargets(targets: ClusterTargets) {
  const { world, group, owner } = targets;
  const evs = rows(world, 'evs').find((one) => one.group === group.id);
  const [storageGroup] = evs?.storageGroups ?? [];
  const findResource = (type: string) =>
    listGroupResources(world, group).find((one) => one.resourceType === type);
  const store = findResource('Microsoft Exchange Information Store');
  const account = findClusterServiceAccount(world);
  if (!evs || !storageGroup || !store || !account) return null;
  return {
    ...targets,
    evs,
    storageGroup,
    store,
    account,
    disk: findResource('Physical Disk'),
    name: findResource('Network Name'),
    attendant: findResource('Microsoft Exchange System Attendant'),
    search: findResource('Microsoft Search Service Instance'),
    /** The fields with which a command addresses the EVS. */
    onServer: { node: owner, server: evs.name },
  };
}

export type ExchangeTargets = NonNullable<ReturnType<typeof findExchangeTargets>>;

/** The commands that introduce a weakness and, if it can be done without an outage, those that repair it. */
export type WeaknessChange = readonly [introduce: readonly Command[], repair?: readonly Command[]];

/** Pulls the cables from these ports, and plugs them in again. */
export function unplug(
  world: World,
  ports: readonly string[],
): readonly [readonly Command[], readonly Command[]] {
  const cables = ports.flatMap((port) => findCableAtPort(world, port) ?? []);
  return [
    ports.map((port) => ({ type: 'disconnectCable', port: port as PortId })),
    cables.map(({ cableKind, from, to }) => ({ type: 'connectCable', cableKind, from, to })),
  ];
}

/** Moves a LAN switch's only cord to a PDU. Moving it back would be another outage. */
export function takeOffUps(world: World): WeaknessChange {
  const devices = rows(world, 'device');
  const isOnUps = (device: (typeof devices)[number]) =>
    listPowerSourcesOf(world, device).some(({ deviceKind }) => deviceKind === 'ups');
  const target = devices.find((device) => device.deviceKind === 'lanSwitch' && isOnUps(device));
  const to = devices
    .filter((device) => device.deviceKind === 'powerStrip' && !isOnUps(device))
    .flatMap(({ ports }) => ports)
    .find((id) => world.entities.port[id]?.portKind === 'outlet' && findCableAtPort(world, id) === undefined);
  if (target === undefined || to === undefined) return [[]];
  const from: PortId = `${target.name}/psu1`;
  return [[...unplug(world, [from])[0], { type: 'connectCable', cableKind: 'power', from, to }]];
}

/** Removes a part, and puts it back. */
export const pullPart = (part: string): readonly [readonly Command[], readonly Command[]] => [
  [{ type: 'removePart', part }],
  [{ type: 'installPart', part, removed: part }],
];

/** Moves the second cords of other devices to a PDU or UPS until it lacks headroom, and moves them back. */
export function overloadSource(world: World): WeaknessChange {
  const lacking = listSourcesWithoutHeadroom(world).length;
  const devices = rows(world, 'device');
  for (const source of devices.filter(({ ratingWatts }) => ratingWatts !== undefined)) {
    const outlets = source.ports.filter(
      (id) => world.entities.port[id]?.portKind === 'outlet' && findCableAtPort(world, id) === undefined,
    );
    const inlets = devices
      .filter((device) => !listPowerSourcesOf(world, device).includes(source))
      .flatMap(({ ports }) => ports.filter((id) => id.endsWith('/psu2')));
    let { cable } = world.entities;
    const [there, back]: [Command[], Command[]] = [[], []];
    for (const inlet of inlets) {
      const cord = findCableAtPort(world, inlet);
      const outlet = cord && outlets.shift();
      if (cord === undefined || outlet === undefined) continue;
      const [pull, plug] = unplug(world, [inlet]);
      there.push(...pull, { type: 'connectCable', cableKind: 'power', from: inlet, to: outlet });
      back.push(...pull, ...plug);
      cable = { ...cable, [cord.id]: { ...cord, from: inlet, to: outlet } };
      if (listSourcesWithoutHeadroom({ ...world, entities: { ...world.entities, cable } }).length > lacking)
        return [there, back];
    }
  }
  return [[]];
}
