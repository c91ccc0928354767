// The tree of the console, and the lists on its pages.
import type { ClusterNetwork, ComputerNode, Group, Resource, World } from '#domain';
import {
  findWitnessResource,
  getDrainStatus,
  getDynamicQuorum,
  isBuiltInGroup,
  isQuarantined,
  isWaitingForQuorum,
  listClusterNodes,
  listGroupResources,
  rows,
} from '#domain/selectors';
import type { Resources } from '#i18n';
import { t } from '#i18n';
import { canManageNode, findManagedNode, getResourceLabel } from '#session';
import type { IconName, TreeNode } from '#ui';
import { type ClusterObject, objectKey } from '../../cluster-administrator/model/cluster-object.ts';
import { clusterInterfaces } from '../../cluster-administrator/model/interfaces.ts';
import {
  type DisplayState,
  groupDisplayState,
  interfaceDisplayState,
  networkDisplayState,
  nodeDisplayState,
  resourceDisplayState,
} from '../../cluster-administrator/model/states.ts';
import { resourceTypeLabel } from '../../cluster-administrator/views/texts.ts';

export type PageId = 'overview' | 'cluster' | 'roles' | 'nodes' | 'disks' | 'networks' | 'events';

export type ColumnId = keyof Resources['consoles-failover']['column'];

export interface Row {
  readonly id: string;
  readonly object: ClusterObject;
  readonly icon: IconName;
  readonly badge: DisplayState['badge'];
  readonly cells: Readonly<Partial<Record<ColumnId, string>>>;
}

export interface List {
  readonly id: keyof Resources['consoles-failover']['list'];
  readonly columns: readonly ColumnId[];
  readonly rows: readonly Row[];
}

/** The roles that Configure Role can create, by the type of their main resource. */
export const roleTypes = ['File Server', 'Generic Application', 'Generic Script', 'Generic Service'] as const;

export const getClusterLabel = ({ cluster, directory }: World): string =>
  `${cluster?.name}.${directory.domain}`;

/** Without a connection to the cluster, the console shows what it can learn from the servers themselves. */
export function listPages(world: World): readonly PageId[] {
  if (world.cluster === null) return ['overview'];
  return findManagedNode(world) === undefined
    ? ['overview', 'cluster', 'nodes', 'events']
    : ['overview', 'cluster', 'roles', 'nodes', 'disks', 'networks', 'events'];
}

export const getPageLabel = (world: World, page: PageId): string =>
  page === 'cluster' ? getClusterLabel(world) : t(`consoles-failover:page.${page}`);

export function buildTree(world: World): readonly TreeNode[] {
  const pages = listPages(world);
  const item = (id: PageId, icon: IconName, more?: Partial<TreeNode>): readonly TreeNode[] =>
    pages.includes(id) ? [{ id, label: getPageLabel(world, id), icon, ...more }] : [];
  const storage = {
    id: 'storage',
    label: t('consoles-failover:page.storage'),
    children: item('disks', 'disk'),
  };
  const children = [
    ...item('roles', 'group'),
    ...item('nodes', 'node'),
    ...item('disks', 'storage', storage),
    ...item('networks', 'network'),
    ...item('events', 'events'),
  ];
  const down = { state: 'error', stateText: t('consoles-failover:summary.notConnected') } as const;
  const cluster = item('cluster', 'cluster', { children, ...(!pages.includes('roles') && down) });
  return item('overview', 'cluster', { children: cluster });
}

const formatState = ({ key }: DisplayState): string => t(`consoles-cluadmin:state.${key}`);
const nameOwner = (world: World, group?: Group) => (group && world.entities.node[group.owner]?.name) ?? '';

const toRow = (object: ClusterObject, icon: IconName, state: DisplayState, cells: Row['cells']): Row => ({
  id: objectKey(object),
  object,
  icon,
  badge: state.badge,
  cells: { status: formatState(state), ...cells },
});

function toRoleRow(world: World, group: Group): Row {
  const state = groupDisplayState(world, group);
  const key = (['online', 'offline', 'partiallyOnline'] as const).find((one) => one === state.key);
  const resources = listGroupResources(world, group);
  const type = roleTypes.find((one) => resources.some(({ resourceType }) => resourceType === one));
  return toRow({ kind: 'group', id: group.id }, 'group', state, {
    name: group.name,
    ...(key && { status: t(`consoles-failover:roleState.${key}`) }),
    type: type ? resourceTypeLabel(type) : t('consoles-failover:otherType'),
    owner: nameOwner(world, group),
  });
}

function describeNode(world: World, { id }: ComputerNode): string {
  if (isQuarantined(world, id)) return t('consoles-failover:nodeInformation.quarantined');
  const status = getDrainStatus(world, id);
  return status === 'InProgress' || status === 'Failed'
    ? t(`consoles-failover:nodeInformation.${status}`)
    : '';
}

function toNodeRow(world: World, node: ComputerNode): Row {
  const { id, name } = node;
  const object = { kind: 'node', id } as const;
  if (findManagedNode(world) === undefined) {
    const key = canManageNode(world, node)
      ? isWaitingForQuorum(world, id)
        ? 'joining'
        : 'down'
      : 'unreachable';
    return toRow(object, 'node', { key, badge: key === 'joining' ? 'pending' : 'error' }, { name });
  }
  const { zeroWeightNodes, votes } = getDynamicQuorum(world);
  // The running cluster does not know that a node beyond a partition is waiting to join.
  const state = isWaitingForQuorum(world, id)
    ? ({ key: 'down', badge: 'error' } as const)
    : nodeDisplayState(world, id);
  return toRow(object, 'node', state, {
    name,
    assignedVote: zeroWeightNodes.includes(id) ? '0' : '1',
    currentVote: votes.nodes.includes(id) ? '1' : '0',
    status: describeNode(world, node) || formatState(state),
  });
}

function toResourceRow(world: World, resource: Resource): Row {
  const { id, resourceType, maintenance, parameters } = resource;
  const state = resourceDisplayState(world, id);
  const group = world.entities.group[resource.group];
  const disk = world.entities.disk[parameters.disk ?? 'disk:'];
  const isWitness = resource === findWitnessResource(world);
  return toRow({ kind: 'resource', id }, disk ? 'disk' : 'resource', state, {
    name: getResourceLabel(resource, (key, params) => t(`consoles-failover:resource.${key}`, params)),
    ...(maintenance && { status: t('consoles-failover:maintenance', { state: formatState(state) }) }),
    type: resourceTypeLabel(resourceType),
    assignedTo: isWitness ? t('consoles-failover:diskWitness') : (group?.name ?? ''),
    owner: nameOwner(world, group),
    diskNumber: String(disk?.number ?? ''),
    capacity: disk ? t('consoles-failover:gigabytes', { size: disk.sizeMb / 1024 }) : '',
  });
}

const toNetworkRow = (world: World, { id, name, role, subnet, mask }: ClusterNetwork): Row =>
  toRow({ kind: 'network', id }, 'network', networkDisplayState(world, id), {
    name,
    clusterUse: t(`consoles-failover:networkUse.${role === 'client' ? 'all' : role}`),
    subnet: `${subnet} (${mask})`,
  });

const listRoles = (world: World, groups: readonly Group[]): List => ({
  id: 'roles',
  columns: ['name', 'status', 'type', 'owner'],
  rows: groups.filter((group) => !isBuiltInGroup(world, group)).map((group) => toRoleRow(world, group)),
});

const listResources = (world: World, id: List['id'], group?: Group): List => ({
  id,
  columns: ['name', 'status', 'type'],
  rows: (group ? listGroupResources(world, group) : []).map((one) => toResourceRow(world, one)),
});

const pageLists: Readonly<Partial<Record<PageId, (world: World) => List | undefined>>> = {
  cluster: (world) =>
    findManagedNode(world) &&
    listResources(world, 'coreResources', world.entities.group[getDynamicQuorum(world).coreGroup]),
  roles: (world) => listRoles(world, rows(world, 'group')),
  nodes: (world) => ({
    id: 'nodes',
    columns: ['name', 'status', 'assignedVote', 'currentVote'],
    rows: listClusterNodes(world).map((node) => toNodeRow(world, node)),
  }),
  disks: (world) => ({
    id: 'disks',
    columns: ['name', 'status', 'assignedTo', 'owner', 'diskNumber', 'capacity'],
    rows: rows(world, 'resource')
      .filter(({ resourceType }) => resourceType === 'Physical Disk')
      .map((disk) => toResourceRow(world, disk)),
  }),
  networks: (world) => ({
    id: 'networks',
    columns: ['name', 'status', 'clusterUse', 'subnet'],
    rows: rows(world, 'network').map((network) => toNetworkRow(world, network)),
  }),
};

export const findPageList = (world: World, page: PageId): List | undefined => pageLists[page]?.(world);

/** Returns the list below a page's own, for the object that is selected in it. */
export function findDetailsList(world: World, object: ClusterObject): List | undefined {
  if (findManagedNode(world) === undefined) return undefined;
  if (object.kind === 'group') return listResources(world, 'resources', world.entities.group[object.id]);
  if (object.kind === 'node')
    return listRoles(
      world,
      rows(world, 'group').filter(({ owner }) => owner === object.id),
    );
  if (object.kind !== 'network') return undefined;
  const connections = clusterInterfaces(world).filter(({ network }) => network.id === object.id);
  return {
    id: 'connections',
    columns: ['name', 'status', 'address'],
    rows: connections.map(({ node, nic }) =>
      toRow(
        { kind: 'interface', node: node.id, network: object.id },
        'interface',
        interfaceDisplayState(world, node.id, object.id),
        { name: `${node.name} - ${nic.name}`, address: nic.address },
      ),
    ),
  };
}
