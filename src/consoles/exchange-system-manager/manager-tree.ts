import type { ExchangeVirtualServer, World } from '#domain';
import {
  getDismountReason,
  getEvsMonitoringStatus,
  listAllStorageGroups,
  listExchangeVirtualServers,
  mailProtocols,
  protocolResource,
  routingGroupHasConnector,
  routingGroupMembers,
} from '#domain/selectors';
import { findTreeNode, type IconOverlayName, type TreeNode } from '#ui';
import type { ManagerFormatters } from './manager-labels.ts';
import {
  createTreeLocation,
  type TreeLocation,
  type TreeLocationKind,
  toTreeNodeId,
} from './tree-location.ts';

type Names = Partial<Omit<TreeLocation, 'kind'>>;

const icons: Readonly<Record<TreeLocationKind, NonNullable<TreeNode['icon']>>> = {
  root: 'exchange',
  adminGroups: 'folder',
  adminGroup: 'folder',
  servers: 'folder',
  server: 'server',
  protocols: 'folder',
  protocolFolder: 'folder',
  protocol: 'network',
  storageGroup: 'storage',
  store: 'disk',
  mailboxes: 'mailbox',
  recipients: 'folder',
  recipientServices: 'folder',
  recipientUpdate: 'group',
  routingGroups: 'folder',
  routingGroup: 'network',
  members: 'folder',
  member: 'server',
  connectors: 'folder',
  connector: 'network',
  tools: 'folder',
  monitoring: 'folder',
  status: 'events',
};

export function getLocationIcon(kind: TreeLocationKind): NonNullable<TreeNode['icon']> {
  return icons[kind];
}

/** Returns the status badge for a server's icon, or undefined if the server is available. */
export function getServerStatusBadge(world: World, evs: ExchangeVirtualServer): IconOverlayName | undefined {
  const { state } = getEvsMonitoringStatus(world, evs);
  if (state === 'available') return undefined;
  return state === 'critical' ? 'warning' : 'error';
}

/**
 * Builds the organization tree, which lists virtual servers rather than nodes (E-5). Administrative groups
 * appear only if enabled in the organization's properties.
 */
export function buildOrganizationTree(
  world: World,
  showsAdminGroups: boolean,
  texts: ManagerFormatters,
): readonly TreeNode[] {
  const node = (kind: TreeLocationKind, names: Names, children: readonly TreeNode[] = []): TreeNode => {
    const place = createTreeLocation(kind, names);
    const base = { id: toTreeNodeId(place), label: texts.place(place), icon: getLocationIcon(kind) };
    return children.length === 0 ? base : { ...base, children };
  };
  const servers = listExchangeVirtualServers(world);
  const serversNode = (adminGroup: string, groupServers: readonly ExchangeVirtualServer[]): TreeNode =>
    node('servers', { adminGroup }, [
      ...groupServers.map((evs) => serverNode(world, evs, node, texts)),
      // Front-end servers belong to the first administrative group [SIM].
      ...(['', world.directory.administrativeGroups[0]].includes(adminGroup)
        ? frontEndNodes(world, node)
        : []),
    ]);
  const groups = world.directory.administrativeGroups.map((adminGroup) =>
    node('adminGroup', { adminGroup }, [
      serversNode(
        adminGroup,
        servers.filter((evs) => evs.administrativeGroup === adminGroup),
      ),
    ]),
  );
  const status = node('status', {});
  return [
    node('root', {}, [
      showsAdminGroups ? node('adminGroups', {}, groups) : serversNode('', servers),
      node('recipients', {}, [node('recipientServices', {}, [node('recipientUpdate', {})])]),
      node('routingGroups', {}, routingGroupNodes(world, node)),
      node('tools', {}, [node('monitoring', {}, [status])]),
    ]),
  ];
}

type MakeNode = (kind: TreeLocationKind, names: Names, children?: readonly TreeNode[]) => TreeNode;

/**
 * Builds the routing groups and their members. Each also has a connector if there are several groups (E-68).
 */
function routingGroupNodes(world: World, node: MakeNode): readonly TreeNode[] {
  return world.directory.routingGroups.map((routingGroup) => {
    const members = routingGroupMembers(world, routingGroup).map(({ name }) =>
      node('member', { routingGroup, server: name }),
    );
    const connector = routingGroupHasConnector(world, routingGroup)
      ? [node('connector', { routingGroup })]
      : [];
    return node('routingGroup', { routingGroup }, [
      node('connectors', { routingGroup }, connector),
      node('members', { routingGroup }, members),
    ]);
  });
}

/** Builds the front-end servers, which have an HTTP virtual server and no mailboxes (J-36). */
function frontEndNodes({ frontEnds = [] }: World, node: MakeNode): readonly TreeNode[] {
  return frontEnds.map((server) => {
    const http = { server, protocol: 'http' } as const;
    const folder = node('protocolFolder', http, [node('protocol', http)]);
    return node('server', { server }, [node('protocols', { server }, [folder])]);
  });
}

function serverNode(
  world: World,
  evs: ExchangeVirtualServer,
  node: MakeNode,
  texts: ManagerFormatters,
): TreeNode {
  const server = evs.name;
  const protocols = mailProtocols.toSorted().map((protocol) => {
    const hasResource = protocolResource(world, evs, protocol) !== undefined;
    return node(
      'protocolFolder',
      { server, protocol },
      hasResource ? [node('protocol', { server, protocol })] : [],
    );
  });
  const groups = listAllStorageGroups(evs).map((group) => {
    const storageGroup = group.name;
    const stores = group.stores.map((one): TreeNode => {
      const names = { server, storageGroup, store: one.name };
      const inside = one.storeKind === 'mailbox' ? [node('mailboxes', names)] : [];
      const problem = getDismountReason(world, evs, { group, store: one });
      const mark =
        problem === null ? {} : { state: 'offline' as const, stateText: texts.storeState(problem) };
      return { ...node('store', names, inside), ...mark };
    });
    return node('storageGroup', { server, storageGroup }, stores);
  });
  const mark = getServerStatusBadge(world, evs);
  const base = node('server', { server }, [node('protocols', { server }, protocols), ...groups]);
  return mark === undefined
    ? base
    : { ...base, state: mark, stateText: texts.serverState(getEvsMonitoringStatus(world, evs).state) };
}

/** Returns the location, or its storage group or server if it has been deleted. */
export function findNearestLocation(tree: readonly TreeNode[], place: TreeLocation): TreeLocation {
  const { server, storageGroup } = place;
  const candidates = [
    place,
    createTreeLocation('storageGroup', { server, storageGroup }),
    createTreeLocation('server', { server }),
  ];
  return candidates.find((one) => findTreeNode(tree, toTreeNodeId(one))) ?? createTreeLocation('root');
}

const initiallyCollapsedKinds: readonly TreeLocationKind[] = [
  'store',
  'protocols',
  'recipients',
  'routingGroups',
];

/** Returns the IDs of the initially expanded branches, down to the storage groups. */
export function getInitiallyExpandedIds(nodes: readonly TreeNode[]): readonly string[] {
  return nodes.flatMap((one) =>
    one.children === undefined || initiallyCollapsedKinds.some((kind) => one.id.startsWith(`${kind}|`))
      ? []
      : [one.id, ...getInitiallyExpandedIds(one.children)],
  );
}
