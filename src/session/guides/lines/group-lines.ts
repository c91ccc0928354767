// The lines for the properties of groups, networks and resource types, in either tool.
import type { CommandOf, FailbackPolicy, NodeId, World } from '#domain';
import { findGroupByName, findNetworkByName, findResourceTypeByName } from '#domain/selectors';
import { type Assignment, type ClusterTool, ifChanged, MAX_DWORD } from './cluster-tool.ts';
import { type Lines, type LineTable, NO_LINES } from './line.ts';

const networkRoles = { disabled: 0, internal: 1, client: 2, all: 3 };

export const listNodeNames = (world: World, ids: readonly NodeId[]): readonly string[] =>
  ids.flatMap((id) => world.entities.node[id]?.name ?? []);

/** The window is set before failback is allowed, and cleared after it is prevented, so that no group moves early. */
function listFailbackChanges(after: FailbackPolicy, before: FailbackPolicy): readonly Assignment[] {
  const getHour = (policy: FailbackPolicy, end: 'from' | 'to') =>
    policy.kind === 'window' ? policy[end] : MAX_DWORD;
  const type = ifChanged(
    'AutoFailbackType',
    Number(after.kind !== 'prevent'),
    Number(before.kind !== 'prevent'),
  );
  const window = [
    ...ifChanged('FailbackWindowStart', getHour(after, 'from'), getHour(before, 'from')),
    ...ifChanged('FailbackWindowEnd', getHour(after, 'to'), getHour(before, 'to')),
  ];
  return after.kind === 'prevent' ? [...type, ...window] : [...window, ...type];
}

/** The group need not exist yet. */
export function setGroupProperties(
  command: Omit<CommandOf<'setGroupProperties'>, 'type'>,
  world: World,
  tool: ClusterTool,
): Lines {
  const { group, preferredOwners: owners, failback, antiAffinityClasses: classes, persistentState } = command;
  const row = findGroupByName(world, group);
  const ownersBefore = listNodeNames(world, row?.preferredOwners ?? []);
  return [
    // Neither tool documents a way to empty the list.
    owners !== undefined &&
      owners.join() !== ownersBefore.join() &&
      (owners.length === 0 ? null : tool.setPreferredOwners(group, owners)),
    ...tool.setCommon({ kind: 'group', name: group }, [
      ...ifChanged('Description', command.description, row?.description ?? ''),
      ...ifChanged('FailoverThreshold', command.failoverThreshold, row?.failoverThreshold),
      ...ifChanged('FailoverPeriod', command.failoverPeriodHours, row?.failoverPeriodHours),
      ...(failback ? listFailbackChanges(failback, row?.failback ?? { kind: 'prevent' }) : []),
      ...ifChanged('AntiAffinityClassNames', classes?.length === 0 ? null : classes),
      ...ifChanged(
        'PersistentState',
        typeof persistentState === 'boolean' ? +persistentState : persistentState,
      ),
    ]),
  ];
}

export const createGroup = (
  { group, description, preferredOwners }: Omit<CommandOf<'createGroup'>, 'type'>,
  world: World,
  tool: ClusterTool,
): Lines => [
  tool.createGroup(group),
  ...setGroupProperties({ group, description, preferredOwners }, world, tool),
];

export const groupLines: LineTable<ClusterTool> = {
  createGroup,
  setGroupProperties,
  renameGroup: ({ group, name }, _, tool) => [tool.rename({ kind: 'group', name: group }, name)],
  renameCluster: ({ name }, _, tool) => [tool.rename({ kind: 'cluster' }, name)],
  setNetworkProperties({ network, name, description, role }, world, tool) {
    const row = findNetworkByName(world, network);
    const object = { kind: 'network', name: network } as const;
    // A current cluster has no networks for clients only.
    if (role === 'client' && world.generation === 'current') return NO_LINES;
    return [
      ...tool.setCommon(object, [
        ...ifChanged('Description', description, row?.description ?? ''),
        ...ifChanged('Role', role && networkRoles[role], row && networkRoles[row.role]),
      ]),
      name !== undefined && name !== row?.name && tool.rename(object, name),
    ];
  },
  setResourceTypeProperties({ resourceType: name, description, looksAliveMs, isAliveMs }, world, tool) {
    const row = findResourceTypeByName(world, name);
    return tool.setCommon({ kind: 'resourceType', name }, [
      ...ifChanged('Description', description, row?.description),
      ...ifChanged('LooksAlivePollInterval', looksAliveMs, row?.looksAliveMs),
      ...ifChanged('IsAlivePollInterval', isAliveMs, row?.isAliveMs),
    ]);
  },
};
