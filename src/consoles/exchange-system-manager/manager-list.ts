import type { ExchangeVirtualServer, World } from '#domain';
import {
  findEvsByName,
  findEvsHoldingRole,
  findStorageGroupByName,
  findStoreByName,
  getDismountReason,
  getEvsIpAddress,
  getEvsMonitoringStatus,
  isRecoveryGroup,
  listExchangeVirtualServers,
  protocolResource,
  protocolSettings,
  resourceState,
} from '#domain/selectors';
import { findTreeNode, type TreeNode } from '#ui';
import { describeExchangeVersion } from '../shared/exchange-version.ts';
import type { ManagerFormatters } from './manager-labels.ts';
import { getLocationIcon, getServerStatusBadge } from './manager-tree.ts';
import { createTreeLocation, parseTreeNodeId, type TreeLocation, toTreeNodeId } from './tree-location.ts';

/** A row in the details pane. Its ID is that of the tree location that it opens. */
export interface ManagerRow {
  readonly id: string;
  readonly name: string;
  readonly state: string;
  readonly detail: string;
  /** A server's Exchange version and build (Y-13). */
  readonly version?: string;
  readonly icon: NonNullable<TreeNode['icon']>;
  readonly mark: TreeNode['state'];
}

/** Identifies what the list's third column shows. `stopped` is the list of stopped services. */
export type DetailColumnKind = 'none' | 'mailboxes' | 'address' | 'path' | 'server' | 'stopped';

export function getDetailColumnKind({ kind }: TreeLocation): DetailColumnKind {
  if (kind === 'servers' || kind === 'storageGroup') return 'mailboxes';
  if (kind === 'protocolFolder') return 'address';
  if (kind === 'server') return 'path';
  if (kind === 'recipientServices' || kind === 'connectors') return 'server';
  return kind === 'status' ? 'stopped' : 'none';
}

/** Builds the details pane's rows: a tree location's children, or all virtual servers for Status. */
export function buildManagerRows(
  world: World,
  place: TreeLocation,
  tree: readonly TreeNode[],
  texts: ManagerFormatters,
  allUnassigned: string,
): readonly ManagerRow[] {
  if (place.kind === 'status')
    return listExchangeVirtualServers(world).map((evs) => serverRow(world, evs, place, texts));
  const children = findTreeNode(tree, toTreeNodeId(place))?.children ?? [];
  return children.map((node): ManagerRow => {
    const child = parseTreeNodeId(node.id);
    const evs = findEvsByName(world, child.server);
    if (child.kind === 'member') return memberRow(world, child, texts);
    if (evs === undefined) return { ...baseRow(child, texts), detail: getRoleHolderName(world, child) };
    if (child.kind === 'server') return serverRow(world, evs, place, texts);
    return {
      ...baseRow(child, texts),
      ...getRowDetails(world, evs, child, texts, allUnassigned),
      mark: node.state,
    };
  });
}

function baseRow(place: TreeLocation, texts: ManagerFormatters): ManagerRow {
  return {
    id: toTreeNodeId(place),
    name: texts.place(place),
    state: '',
    detail: '',
    icon: getLocationIcon(place.kind),
    mark: undefined,
  };
}

/** Builds a row that identifies a routing group member as master or member (E-68). */
function memberRow(world: World, place: TreeLocation, texts: ManagerFormatters): ManagerRow {
  const isMaster = findEvsHoldingRole(world, 'routingGroupMaster', place.routingGroup)?.name === place.server;
  return { ...baseRow(place, texts), state: texts.member(isMaster ? 'master' : 'member') };
}

/**
 * Returns the name of the server that hosts the Recipient Update Service or acts as a connector's bridgehead.
 */
function getRoleHolderName(world: World, { kind, routingGroup }: TreeLocation): string {
  if (kind === 'recipientUpdate') return findEvsHoldingRole(world, 'recipientUpdate')?.name ?? '';
  return kind === 'connector' ? (findEvsHoldingRole(world, 'bridgehead', routingGroup)?.name ?? '') : '';
}

function serverRow(
  world: World,
  evs: ExchangeVirtualServer,
  at: TreeLocation,
  texts: ManagerFormatters,
): ManagerRow {
  const { state, stopped } = getEvsMonitoringStatus(world, evs);
  return {
    ...baseRow(createTreeLocation('server', { server: evs.name }), texts),
    state: texts.serverState(state),
    detail: at.kind === 'status' ? stopped.map(texts.service).join(', ') : String(evs.users),
    version: describeExchangeVersion(evs),
    mark: getServerStatusBadge(world, evs),
  };
}

function getRowDetails(
  world: World,
  evs: ExchangeVirtualServer,
  place: TreeLocation,
  texts: ManagerFormatters,
  allUnassigned: string,
): Pick<ManagerRow, 'state' | 'detail'> {
  const none = { state: '', detail: '' };
  if (place.kind === 'protocol') {
    const resource = protocolResource(world, evs, place.protocol);
    const runs = resource !== undefined && resourceState(world, resource.id) === 'Online';
    const isUnassigned = protocolSettings(evs, place.protocol).unassigned === true;
    return {
      state: texts.serverState(runs ? 'available' : 'unreachable'),
      detail: isUnassigned ? allUnassigned : getEvsIpAddress(world, evs),
    };
  }
  if (place.kind === 'storageGroup')
    return { state: '', detail: findStorageGroupByName(evs, place.storageGroup)?.logPath ?? '' };
  const placed = findStoreByName(evs, place.storageGroup, place.store);
  if (placed === undefined || place.kind !== 'store') return none;
  const { storeKind, mailboxes } = placed.store;
  const hasUsers = storeKind === 'mailbox' && !isRecoveryGroup(evs, placed.group);
  return {
    state: texts.storeState(getDismountReason(world, evs, placed)),
    detail: hasUsers ? String(mailboxes) : '',
  };
}
