import type { DomainEvent, ExchangeVirtualServer, Resource, ResourceId, World } from '#domain';
import {
  canRunExchangeVersion,
  type ExchangeVersion,
  findEvsInGroup,
  findNodeByName,
  findResourceByName,
  listClusterNodes,
  listExchangeVirtualServers,
} from '#domain/selectors';
import type { CommandValidator, MenuItemModel } from './menu.ts';

/** Returns the System Attendant resources among the list rows with these keys. */
export function listAttendants(world: World, keys: readonly string[]): readonly Resource[] {
  return keys
    .flatMap((key) => world.entities.resource[key as ResourceId] ?? [])
    .filter(({ resourceType }) => resourceType === 'Microsoft Exchange System Attendant');
}

export interface PlannedUpgrade {
  readonly evs: ExchangeVirtualServer;
  readonly node: string;
  readonly target: ExchangeVersion;
}

/** Returns the EVS of each named System Attendant, with the Exchange version of its owner node (Y-11). */
export function listPlannedUpgrades(world: World, resources: readonly string[]): readonly PlannedUpgrade[] {
  return resources.flatMap((name) => {
    const resource = findResourceByName(world, name);
    const group = resource && world.entities.group[resource.group];
    const evs = group && findEvsInGroup(world, group);
    const owner = group && world.entities.node[group.owner];
    return evs === undefined || owner?.exchange == null
      ? []
      : [{ evs, node: owner.name, target: owner.exchange }];
  });
}

type VersionMismatch = Extract<DomainEvent, { type: 'exchange.versionMismatch' }>;

/**
 * Returns each server's latest online attempt that failed because of a version mismatch, unless that node can
 * now run the server (Y-18, Y-19).
 */
export function listVersionMismatches(world: World): readonly VersionMismatch[] {
  return listExchangeVirtualServers(world).flatMap((evs) => {
    // This runs on every frame, so skip the event search in a cluster with a single version.
    if (listClusterNodes(world).every((node) => node.exchange === null || canRunExchangeVersion(node, evs)))
      return [];
    const event = world.events.findLast(
      (each): each is VersionMismatch =>
        each.type === 'exchange.versionMismatch' && each.data.evs === evs.name,
    );
    const node = event && findNodeByName(world, event.data.node);
    return event === undefined || node === undefined || canRunExchangeVersion(node, evs) ? [] : [event];
  });
}

/** Builds the menu for several selected System Attendants, whose upgrades start together (Y-15). */
export function buildAttendantsMenu(
  attendants: readonly Resource[],
  query: CommandValidator,
): readonly MenuItemModel[] {
  const [resource = '', ...together] = attendants.map(({ name }) => name);
  const command = { type: 'upgradeVirtualServer', resource, together } as const;
  const question = { key: 'upgradeSeveral', name: resource, others: together } as const;
  const action = { kind: 'command', command, question } as const;
  return [{ kind: 'action', id: 'upgradeEvs', label: { key: 'upgradeEvs' }, result: query(command), action }];
}
