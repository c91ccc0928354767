import type { Command, NodeId, PortId, World } from '#domain';
import {
  findCableAtPort,
  findClusterServiceAccount,
  listClusterNodes,
  listGroupResources,
  listPowerSourcesOf,
  listScoredEvss,
  listSourcesWithoutHeadroom,
  nodeState,
  quorumResource,
  rows,
} from '#domain/selectors';

/** Finds the objects on which a law can introduce weaknesses, or null if the cluster has no passive node. */
export function findWeaknessTargets(world: World) {
  const evs = listScoredEvss(world).find(({ users }) => users > 0);
  const group = evs && world.entities.group[evs.group];
  const owner = group && world.entities.node[group.owner];
  const quorumGroup = quorumResource(world)?.group;
  const hosts = rows(world, 'resource').flatMap((one) =>
    one.group === quorumGroup ? [] : (world.entities.group[one.group]?.owner ?? []),
  );
  const isPassive = (id: NodeId) => !hosts.includes(id);
  const standby = listClusterNodes(world).findLast(
    ({ id }) => isPassive(id) && nodeState(world, id) === 'Up',
  );
  const [storageGroup] = evs?.storageGroups ?? [];
  const findResource = (type: string) =>
    group && listGroupResources(world, group).find((one) => one.resourceType === type);
  const store = findResource('Microsoft Exchange Information Store');
  const account = findClusterServiceAccount(world);
  if (!evs || !group || !owner || !standby || !storageGroup || !store || !account) return null;
  return {
    world,
    evs,
    group,
    storageGroup,
    store,
    account,
    disk: findResource('Physical Disk'),
    name: findResource('Network Name'),
    attendant: findResource('Microsoft Exchange System Attendant'),
    search: findResource('Microsoft Search Service Instance'),
    owner: owner.name,
    node: standby.name,
    device: world.entities.device[standby.device]?.name ?? '',
    nics: rows(world, 'nic').filter(({ node, address }) => node === standby.id && address !== ''),
    /** The fields with which a command addresses the EVS. */
    onServer: { node: owner.name, server: evs.name },
  };
}

export type WeaknessTargets = NonNullable<ReturnType<typeof findWeaknessTargets>>;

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
