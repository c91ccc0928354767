import { type Command, type CommandOf, type ComputerNode, type World, YEAR_SERVICE_PACK } from '#domain';
import {
  findEvsByName,
  findGroupByName,
  findNameResource,
  findNodeByName,
  findResourceByName,
  hasExchangeServicePack,
  listClusterNodes,
  rows,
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

export const getHostOfEvs = (world: World, evs: string): string =>
  getOwnerName(world, findEvsByName(world, evs)?.group ?? 'grp:');

export const getGroupOfResource = (world: World, resource: string): string =>
  world.entities.group[findResourceByName(world, resource)?.group ?? 'grp:']?.name ?? '';

export const getClusterGroupName = (world: World): string =>
  getGroupOfResource(world, findNameResource(world, world.cluster?.name ?? '')?.name ?? '');

type NewResource = CommandOf<'createResource'>;

/** Returns the command that creates a resource without dependencies, which every node can own. */
export const toNewResource = (
  resource: string,
  resourceType: NewResource['resourceType'],
  group: string,
  parameters: NewResource['parameters'] = {},
): NewResource => ({
  type: 'createResource',
  resource,
  description: '',
  resourceType,
  group,
  separateMonitor: false,
  possibleOwners: [],
  dependsOn: [],
  parameters,
});

/** Applies a change that a resource accepts only while it is offline. Its group must be started afterward. */
export const whileOffline = (world: World, resource: string, ...work: readonly Command[]): Procedure =>
  issue(world, { type: 'offlineResource', resource }, ...work);

/** Moves a resource to another group. Both groups must be on one node (CM-31), so the one without users moves. */
export function changeGroup(world: World, resource: string, group: string): Procedure {
  const [source, target] = [getGroupOfResource(world, resource), group].map((name) =>
    findGroupByName(world, name),
  );
  const [moved, staying] = rows(world, 'evs').some((evs) => evs.group === target?.id)
    ? [source, target]
    : [target, source];
  return whileOffline(
    world,
    resource,
    { type: 'moveGroup', group: moved?.name ?? '', to: getOwnerName(world, staying?.id ?? 'grp:') },
    { type: 'changeResourceGroup', resource, group },
  );
}

export const listHostedEvss = (world: World, node: string) =>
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

/** Repairs one kind of problem on the named object. `start` is the world at the start of the run. */
export type Repair = (world: World, subject: string, start: World) => Procedure;

/** Returns a repair that is a single command. */
export const send =
  (toCommand: (world: World, subject: string, start: World) => Command): Repair =>
  (world, subject, start) =>
    issue(world, toCommand(world, subject, start));
