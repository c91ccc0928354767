// The commands of the Actions pane and the menus, for each page and each object.
import type { Command, ComputerNode, Group, Resource, World } from '#domain';
import { findGroupByName, getDynamicQuorum, isQuarantined, listClusterNodes } from '#domain/selectors';
import type { Resources } from '#i18n';
import { cmdlet, findManagedNode, literal } from '#session';
import type { ClusterObject } from '../../cluster-administrator/model/cluster-object.ts';
import type { DialogRequest, MissingFeature, Question } from './dialog-request.ts';
import type { PageId } from './pages.ts';
import { type Task, toTask } from './task.ts';

export type ActionId = keyof Resources['consoles-failover']['action'];

export type Action = { readonly id: ActionId } & (
  | { readonly task: Task }
  | { readonly dialog: DialogRequest }
  | { readonly children: readonly Action[] }
);

const run = (id: ActionId, command: Command): Action => ({ id, task: toTask(command) });
const open = (id: ActionId, dialog: DialogRequest): Action => ({ id, dialog });
const submenu = (id: ActionId, ...children: readonly Action[]): Action => ({ id, children });
const confirm = (id: ActionId, question: Question, name: string, task: Task) =>
  open(id, { kind: 'confirm', question, name, task });
const missing = (feature: MissingFeature) => open(feature, { kind: 'notSimulated', feature });
const properties = (object: ClusterObject) => open('properties', { kind: 'properties', object });

const configureRole = open('configureRole', { kind: 'role' });
const addNode = open('addNode', { kind: 'addNode', nodes: [] });
const configureQuorum = open('configureQuorum', { kind: 'quorum' });
const viewReport = open('viewReport', { kind: 'report' });

function move(id: ActionId, group = ''): Action {
  return submenu(
    id,
    run('bestNode', { type: 'moveGroup', group, to: '' }),
    open('selectNode', { kind: 'choose', choice: { kind: 'move', group } }),
  );
}

const nameBuiltInGroup = (world: World, key: 'coreGroup' | 'storageGroup') =>
  world.entities.group[getDynamicQuorum(world)[key]]?.name;

function listClusterActions(world: World): readonly Action[] {
  const nodes = listClusterNodes(world).map(({ name }) => name);
  const name = world.cluster?.name ?? '';
  const validate = open('validateCluster', { kind: 'validate', nodes });
  if (findManagedNode(world) === undefined)
    return [
      { id: 'startCluster', task: { commands: [], script: 'Start-Cluster -Wait 120' } },
      open('forceStart', { kind: 'choose', choice: { kind: 'forceStart' } }),
      validate,
      viewReport,
    ];
  const stop = toTask({ type: 'stopCluster' });
  return [
    configureRole,
    validate,
    viewReport,
    addNode,
    submenu(
      'more',
      configureQuorum,
      move('moveCoreResources', nameBuiltInGroup(world, 'coreGroup')),
      confirm('shutDownCluster', 'shutDownCluster', name, stop),
      confirm('destroyCluster', 'destroyCluster', name, { ...stop, script: 'Remove-Cluster -Force' }),
      missing('awareUpdating'),
    ),
    properties({ kind: 'cluster' }),
  ];
}

function createEmptyRole(world: World): Action {
  const names = Array.from({ length: Object.keys(world.entities.group).length + 1 }, (_, index) =>
    index === 0 ? 'New Role' : `New Role (${index + 1})`,
  );
  const group = names.find((name) => findGroupByName(world, name) === undefined) ?? '';
  return run('createEmptyRole', { type: 'createGroup', group, description: '', preferredOwners: [] });
}

const pageActions: Readonly<Record<PageId, (world: World) => readonly Action[]>> = {
  overview: () => [
    open('validateConfiguration', { kind: 'validate', nodes: [] }),
    viewReport,
    open('createCluster', { kind: 'create', nodes: [] }),
    open('connect', { kind: 'connect' }),
  ],
  cluster: listClusterActions,
  roles: (world) => [configureRole, missing('virtualMachines'), createEmptyRole(world)],
  nodes: (world) => (findManagedNode(world) === undefined ? [] : [addNode, configureQuorum]),
  disks: (world) => [
    open('addDisk', { kind: 'choose', choice: { kind: 'addDisk' } }),
    move('moveAvailableStorage', nameBuiltInGroup(world, 'storageGroup')),
  ],
  networks: () => [],
  events: () => [],
};

export const listPageActions = (world: World, page: PageId): readonly Action[] => pageActions[page](world);

function listRoleActions({ id, name: group }: Group): readonly Action[] {
  const script = cmdlet`Remove-ClusterGroup ${literal(group)} -RemoveResources -Force`;
  return [
    run('startRole', { type: 'onlineGroup', group }),
    run('stopRole', { type: 'offlineGroup', group }),
    missing('fileShares'),
    move('move', group),
    open('addStorage', { kind: 'choose', choice: { kind: 'addStorage', group } }),
    submenu('more', open('dependencyReport', { kind: 'dependencies', group })),
    confirm('remove', 'removeRole', group, { commands: [], script }),
    properties({ kind: 'group', id }),
  ];
}

function listResourceActions(world: World, row: Resource): readonly Action[] {
  const { id, name: resource, maintenance = false } = row;
  const group = world.entities.group[row.group]?.name ?? '';
  const isDisk = row.resourceType === 'Physical Disk';
  const setMaintenance = run(maintenance ? 'maintenanceOff' : 'maintenanceOn', {
    type: 'setResourceProperties',
    resource,
    maintenance: !maintenance,
  });
  const script = cmdlet`Remove-ClusterResource ${literal(resource)} -Force`;
  return [
    run('bringOnline', { type: 'onlineResource', resource }),
    run('takeOffline', { type: 'offlineResource', resource }),
    ...(isDisk ? [missing('sharedVolumes')] : []),
    submenu(
      'more',
      run('simulateFailure', { type: 'failResource', resource }),
      open('dependencyReport', { kind: 'dependencies', group }),
      ...(isDisk ? [setMaintenance] : []),
    ),
    confirm('remove', 'removeResource', resource, { commands: [], script }),
    properties({ kind: 'resource', id }),
  ];
}

function listNodeActions(world: World, { id, name: node }: ComputerNode): readonly Action[] {
  const onNode = (command: Command): Task => ({ commands: [command], nodes: [node] });
  const start = { type: 'startClusterNode', node } as const;
  const service: readonly Action[] = [
    isQuarantined(world, id)
      ? confirm('startService', 'clearQuarantine', node, onNode({ ...start, clearQuarantine: true }))
      : { id: 'startService', task: onNode(start) },
    { id: 'stopService', task: onNode({ type: 'stopClusterNode', node }) },
  ];
  const remoteDesktop = open('remoteDesktop', { kind: 'remoteDesktop', node });
  if (findManagedNode(world) === undefined) return [remoteDesktop, submenu('more', ...service)];
  const eviction: Task = {
    commands: [{ type: 'evictNode', node, evenIfActive: true }],
    script: cmdlet`Remove-ClusterNode ${node} -Force`,
  };
  return [
    submenu('pause', run('drain', { type: 'drainNode', node }), run('noDrain', { type: 'pauseNode', node })),
    submenu(
      'resume',
      run('failBack', { type: 'resumeClusterNode', node, failback: 'immediate' }),
      run('noFailBack', { type: 'resumeClusterNode', node }),
    ),
    remoteDesktop,
    submenu('more', ...service, confirm('evict', 'evict', node, eviction)),
  ];
}

export function listObjectActions(world: World, object: ClusterObject): readonly Action[] {
  const { group, resource, node } = world.entities;
  const forRow = <Row>(row: Row | undefined, list: (row: Row) => readonly Action[]) => (row ? list(row) : []);
  if (object.kind === 'group') return forRow(group[object.id], listRoleActions);
  if (object.kind === 'resource')
    return forRow(resource[object.id], (row) => listResourceActions(world, row));
  if (object.kind === 'node') return forRow(node[object.id], (row) => listNodeActions(world, row));
  return object.kind === 'network' ? [properties(object)] : [];
}
