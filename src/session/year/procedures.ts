import {
  type AnnouncedChange,
  type ChangeKind,
  type Command,
  type ComputerNode,
  type World,
  YEAR_SERVICE_PACK,
} from '#domain';
import {
  computerState,
  findClusterServiceAccount,
  findNodeByName,
  groupState,
  hasExchangeServicePack,
  listClusterNodes,
  listGroupResources,
  nodeState,
  rows,
  storesOf,
} from '#domain/selectors';

/**
 * A sequence of an administrator's commands. Each one is issued when the system has come to rest, and is left out
 * if it is not allowed then. The procedure receives the world after each command.
 */
export type Procedure = Generator<Command, World, World>;

/** Issues the commands in order. */
export function* issue(world: World, ...commands: readonly Command[]): Procedure {
  let latest = world;
  for (const command of commands) latest = yield command;
  return latest;
}

export const getOwnerName = ({ entities }: World, group: keyof World['entities']['group']): string =>
  entities.node[entities.group[group]?.owner ?? 'node:']?.name ?? '';

const listHostedEvss = (world: World, node: string) =>
  rows(world, 'evs').filter(({ group }) => getOwnerName(world, group) === node);

/** Lists the cluster nodes, beginning with those that host no virtual server. */
const listPassiveFirst = (world: World): readonly ComputerNode[] =>
  listClusterNodes(world).toSorted(
    (a, b) => listHostedEvss(world, a.name).length - listHostedEvss(world, b.name).length,
  );

/** With several virtual servers, each one returns to its node, so that the standby node is free again. */
const listReturnMoves = (world: World, node: string): readonly Command[] =>
  (rows(world, 'evs').length > 1 ? listHostedEvss(world, node) : []).map(({ name }) => ({
    type: 'moveGroup',
    group: name,
    to: node,
  }));

/** Moves a node's groups away, and then does work that stops the node. */
export function* withNodeDrained(world: World, node: string, ...work: readonly Command[]): Procedure {
  const moves = rows(world, 'group')
    .filter(({ id }) => getOwnerName(world, id) === node)
    .map(({ name }): Command => ({ type: 'moveGroup', group: name, to: '' }));
  return yield* issue(world, ...moves, ...work, ...listReturnMoves(world, node));
}

export const restartNode = (world: World, node: string): Procedure =>
  withNodeDrained(world, node, { type: 'restartComputer', node });

export function* restartEveryNode(world: World): Procedure {
  let latest = world;
  for (const { name } of listPassiveFirst(world)) latest = yield* restartNode(latest, name);
  return latest;
}

const isUpdated = (node: ComputerNode | undefined): boolean =>
  node !== undefined && hasExchangeServicePack(node, YEAR_SERVICE_PACK);

/** Upgrades a virtual server on one of its preferred owners that has the service pack, if there is one (Y-10). */
function* upgradeEvs(world: World, name: string): Procedure {
  const evs = rows(world, 'evs').find((one) => one.name === name);
  const owners = world.entities.group[evs?.group ?? 'grp:']?.preferredOwners ?? [];
  const target = owners.map((id) => world.entities.node[id]).find(isUpdated);
  if (target === undefined || evs?.servicePack === YEAR_SERVICE_PACK) return world;
  return yield* issue(
    world,
    { type: 'offlineGroup', group: name },
    { type: 'moveGroup', group: name, to: target.name },
    { type: 'upgradeVirtualServer', resource: `${name} System Attendant` },
    { type: 'onlineGroup', group: name },
  );
}

/** Updates one node at a time, beginning with the passive ones (Y-7 to Y-14). */
export function* rollOutServicePack(world: World): Procedure {
  let latest = world;
  for (const { name: node } of listPassiveFirst(world)) {
    const returns = listReturnMoves(latest, node);
    for (const { name } of listHostedEvss(latest, node)) latest = yield* upgradeEvs(latest, name);
    if (!isUpdated(findNodeByName(latest, node)))
      latest = yield* withNodeDrained(latest, node, {
        type: 'installExchangeServicePack',
        node,
        pack: YEAR_SERVICE_PACK,
      });
    latest = yield* issue(latest, ...returns);
  }
  for (const { name } of rows(latest, 'evs')) latest = yield* upgradeEvs(latest, name);
  return latest;
}

/** The administrator's part of each announced change. */
export const changeProcedures: Readonly<
  Record<ChangeKind, (world: World, change: AnnouncedChange) => Procedure>
> = {
  windowsUpdates: restartEveryNode,
  servicePack: rollOutServicePack,
  powerWork: (world) => issue(world),
  firmware: (world) =>
    issue(world, ...rows(world, 'evs').map(({ name }): Command => ({ type: 'offlineGroup', group: name }))),
  newPassword: (world, { target }) =>
    issue(world, {
      type: 'changeServicePassword',
      oldPassword: findClusterServiceAccount(world)?.password ?? '',
      password: `${target}-2007`,
    }),
};

/** Moves the committed logs from each full log drive to the system drive. */
const listLogMoves = (world: World): readonly Command[] =>
  rows(world, 'evs').flatMap(({ name: server, group, storageGroups }) =>
    storageGroups
      .filter(({ halted }) => halted)
      .map(
        ({ name }): Command => ({
          type: 'moveLogFiles',
          node: getOwnerName(world, group),
          server,
          storageGroup: name,
          logs: 'committed',
          destination: 'C:\\Logs',
        }),
      ),
  );

/** Starts whatever has stopped: computers, the Cluster service, groups and stores. */
export function* restoreService(world: World): Procedure {
  const stopped = rows(world, 'device').filter(
    ({ id, switchedOn }) =>
      !switchedOn ||
      rows(world, 'node').some((node) => node.device === id && computerState(world, node.id) === 'off'),
  );
  let latest = yield* issue(
    world,
    ...stopped.map(({ name }): Command => ({ type: 'pressPowerButton', device: name })),
  );
  for (const { id, name } of listClusterNodes(latest))
    if (nodeState(latest, id) !== 'Up') latest = yield { type: 'startClusterService', node: name };
  const stoppedGroups = rows(latest, 'group').filter(
    (group) => listGroupResources(latest, group).length > 0 && groupState(latest, group) !== 'Online',
  );
  // A node can start only one virtual server, so those that failed over to the same node return first.
  for (const {
    name,
    preferredOwners: [home],
  } of rows(latest, 'evs').length > 1 ? stoppedGroups : [])
    latest = yield { type: 'moveGroup', group: name, to: latest.entities.node[home ?? 'node:']?.name ?? '' };
  for (const { name } of stoppedGroups) latest = yield { type: 'onlineGroup', group: name };
  latest = yield* issue(latest, ...listLogMoves(latest));
  for (const evs of rows(latest, 'evs'))
    for (const { group, store } of storesOf(evs)) {
      const names = { server: evs.name, storageGroup: group.name, store: store.name };
      latest = yield { type: 'mountStore', node: getOwnerName(latest, evs.group), ...names };
    }
  return latest;
}

/** With several virtual servers, returns each one to its own node, which frees the standby nodes. */
export function* failBack(world: World): Procedure {
  const groups = rows(world, 'evs').flatMap(({ group }) => world.entities.group[group] ?? []);
  const moves = groups.flatMap(({ name, preferredOwners: [home = 'node:'] }): readonly Command[] => {
    const to = world.entities.node[home]?.name;
    return to === undefined || listHostedEvss(world, to).length > 0
      ? []
      : [{ type: 'moveGroup', group: name, to }];
  });
  return yield* issue(world, ...(groups.length > 1 ? moves : []));
}
