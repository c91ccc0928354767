// Finds and starts whatever has stopped: computers, the Cluster service, groups and stores.
import type { Command, Device, Group, World } from '#domain';
import {
  computerState,
  getGenerationRules,
  groupState,
  isQuarantined,
  listClusterNodes,
  listGroupResources,
  nodeState,
  rows,
  storesOf,
} from '#domain/selectors';
import { getOwnerName, issue, type Procedure } from './procedure.ts';

export const listStoppedDevices = (world: World): readonly Device[] =>
  rows(world, 'device').filter(
    ({ id, switchedOn }) =>
      !switchedOn ||
      rows(world, 'node').some((node) => node.device === id && computerState(world, node.id) === 'off'),
  );

/** Returns the command with which the cluster's own console starts a node. */
export function toStartCommand(world: World, node: string): Command {
  if (getGenerationRules(world).shell !== 'powershell') return { type: 'startClusterService', node };
  const isHeld = listClusterNodes(world).some(({ id, name }) => name === node && isQuarantined(world, id));
  return { type: 'startClusterNode', node, ...(isHeld && { clearQuarantine: true }) };
}

/** Available Storage serves nobody, so it may stay offline. */
export const listStoppedGroups = (world: World): readonly Group[] =>
  rows(world, 'group').filter(
    (group) =>
      group.id !== world.cluster?.dynamicQuorum?.storageGroup &&
      listGroupResources(world, group).length > 0 &&
      groupState(world, group) !== 'Online',
  );

export function* startGroups(world: World, groups: readonly Group[]): Procedure {
  let latest = world;
  // A node can start only one virtual server, so those that failed over to the same node return first.
  for (const {
    name,
    preferredOwners: [home],
  } of rows(latest, 'evs').length > 1 ? groups : [])
    latest = yield { type: 'moveGroup', group: name, to: latest.entities.node[home ?? 'node:']?.name ?? '' };
  for (const { name } of groups) latest = yield { type: 'onlineGroup', group: name };
  return latest;
}

/** Moves the committed logs from each full log drive to the system drive. */
export const listLogMoves = (world: World): readonly Command[] =>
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

/** Lists the stores, each with the fields by which a command addresses it. */
export const listStoreTargets = (world: World) =>
  rows(world, 'evs').flatMap((evs) =>
    storesOf(evs).map((placed) => ({
      evs,
      ...placed,
      fields: {
        node: getOwnerName(world, evs.group),
        server: evs.name,
        storageGroup: placed.group.name,
        store: placed.store.name,
      },
    })),
  );

export const findStoreTarget = (world: World, store: string) =>
  listStoreTargets(world).find(({ fields }) => fields.store === store);

/** Starts everything that has stopped, without checking whether each step can help. */
export function* restoreService(world: World): Procedure {
  let latest = yield* issue(
    world,
    ...listStoppedDevices(world).map(({ name }): Command => ({ type: 'pressPowerButton', device: name })),
  );
  for (const { id, name } of listClusterNodes(latest))
    if (nodeState(latest, id) !== 'Up') latest = yield toStartCommand(latest, name);
  latest = yield* startGroups(latest, listStoppedGroups(latest));
  latest = yield* issue(latest, ...listLogMoves(latest));
  for (const { evs, fields } of listStoreTargets(latest))
    latest = yield { type: 'mountStore', ...fields, node: getOwnerName(latest, evs.group) };
  return latest;
}
