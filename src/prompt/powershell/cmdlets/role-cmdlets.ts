import { type Resource, validateCommand, type World } from '#domain';
import {
  findGroupByName,
  findNodeByName,
  getDynamicQuorum,
  groupState,
  isGroupBusy,
  isRunningAsClusterMember,
  listGroupResources,
  resourceState,
  rows,
} from '#domain/selectors';
import type { Arguments, Change, CmdletCall, CmdletSpec, Operation } from '../cmdlet-spec.ts';
import { createError } from '../messages.ts';
import { findResourceFailure, runInOrder } from '../operations.ts';
import {
  changeEach,
  clusterParameter,
  connectToComputer,
  createNameParameter,
  createOutput,
  createReader,
  listTargets,
  suggestNames,
  waitParameter,
} from '../targets.ts';

const groupName = createNameParameter('ClusterGroup');

const oneGroup = { ...groupName, type: 'string' } as const;

export const listDiskNames = (world: World): readonly string[] =>
  rows(world, 'resource').flatMap(({ name, resourceType }) => (resourceType === 'Physical Disk' ? name : []));

/** The simulated networks have no DHCP server. */
export function requireAddress({ StaticAddress: [address] = [] }: Arguments): string {
  if (address === undefined) throw createError('noAddress');
  return address;
}

const MAX_NETBIOS_NAME_LENGTH = 15;

/** Without `-Name`, a role is named after the cluster and its type, and numbered if that name is taken [GK]. */
export function getRoleName(
  { world, args }: Pick<CmdletCall, 'world' | 'args'>,
  type: string,
  number = 0,
): string {
  const suffix = `${type}${number || ''}`;
  const name = `${world.cluster?.name.slice(0, MAX_NETBIOS_NAME_LENGTH - suffix.length)}${suffix}`;
  return (
    args.Name?.[0] ?? (findGroupByName(world, name) ? getRoleName({ world, args }, type, number + 1) : name)
  );
}

function listResourceStates(world: World, name: string): readonly string[] {
  const group = findGroupByName(world, name)?.id;
  return rows(world, 'resource').flatMap((resource) =>
    resource.group === group ? resourceState(world, resource.id) : [],
  );
}

export function isGroupSettled(world: World, name: string): boolean {
  const group = findGroupByName(world, name);
  return (
    group === undefined ||
    !(
      isGroupBusy(world, group.id) ||
      listResourceStates(world, name).some((state) => state.endsWith('Pending'))
    )
  );
}

export const areGroupsSettled = (world: World): boolean =>
  rows(world, 'group').every(({ name }) => isGroupSettled(world, name));

const awaitGroupOnline = (call: CmdletCall, name: string): Omit<Operation, 'command'> => ({
  isDone: (world) => isGroupSettled(world, name),
  findFailure: (world) =>
    listResourceStates(world, name).every((state) => state === 'Online')
      ? null
      : (findResourceFailure(call, world, name) ?? createError('notOnline', { name })),
});

export const startGroup = (call: CmdletCall, group: string): Operation => ({
  command: { type: 'onlineGroup', group },
  ...awaitGroupOnline(call, group),
});

const stopGroup = (group: string): Operation => ({
  command: { type: 'offlineGroup', group },
  isDone: (world) => isGroupSettled(world, group),
});

function moveGroup(call: CmdletCall, group: string): Operation {
  const [target] = (call.args.Node ?? []).map((name) => connectToComputer(call, name));
  const source = findGroupByName(call.world, group);
  return {
    command: { type: 'moveGroup', group, to: target?.name ?? '' },
    isDone: (world) => isGroupSettled(world, group),
    findFailure(world) {
      const moved = findGroupByName(world, group);
      const hasArrived = target === undefined ? moved?.owner !== source?.owner : moved?.owner === target.id;
      const failure = findResourceFailure(call, world, group);
      if (moved === undefined || !hasArrived) return failure ?? createError('notMoved', { name: group });
      return groupState(world, moved) === 'Online' ? null : failure;
    },
  };
}

/** The node that receives a request is the one in `-Cluster`, the local one, or else the owner of the cluster's name. */
function findReceivingNode(call: CmdletCall): string | undefined {
  const { world, args, at } = call;
  const node = findNodeByName(world, args.Cluster?.[0]?.split('.')[0] ?? at.node);
  const coreGroup = world.entities.group[getDynamicQuorum(world).coreGroup];
  return (
    node && isRunningAsClusterMember(world, node.id)
      ? node
      : coreGroup && world.entities.node[coreGroup.owner]
  )?.name;
}

function addGroups(call: CmdletCall): Change {
  const { Name = [] } = call.args;
  const owner = findReceivingNode(call);
  return {
    operations: Name.map((group) => ({
      command: {
        type: 'createGroup',
        group,
        description: '',
        preferredOwners: [],
        ...(owner !== undefined && { owner }),
      },
    })),
    getOutput: createOutput('ClusterGroup', Name),
  };
}

/** Orders resources so that each comes before those on which it depends. */
export function sortDependentsFirst(resources: readonly Resource[]): readonly Resource[] {
  const isProvider = ({ id }: Resource) => resources.some(({ dependsOn }) => dependsOn.includes(id));
  const providers = resources.filter(isProvider);
  return providers.length === 0
    ? resources
    : [...resources.filter((one) => !isProvider(one)), ...sortDependentsFirst(providers)];
}

/** With `-RemoveResources`, the group goes offline, and its disks return to Available Storage. */
function planRemoval({ world, args }: CmdletCall, group: string): readonly Operation[] {
  const command = { type: 'deleteGroup', group } as const;
  const result = validateCommand(world, command);
  const row = findGroupByName(world, group);
  if (!args.RemoveResources || row === undefined || result.ok || result.reason !== 'group.notEmpty')
    return [{ command }];
  const storage = world.entities.group[getDynamicQuorum(world).storageGroup]?.name ?? '';
  const removals = sortDependentsFirst(listGroupResources(world, row)).map(
    ({ name: resource, resourceType }): Operation => ({
      command:
        resourceType === 'Physical Disk'
          ? { type: 'changeResourceGroup', resource, group: storage }
          : { type: 'deleteResource', resource, withDependents: false },
    }),
  );
  return [stopGroup(group), ...removals, { command }];
}

function addFileServer(call: CmdletCall): Change {
  const { Storage = [] } = call.args;
  const group = getRoleName(call, 'FS');
  return {
    operations: [
      {
        command: {
          type: 'addFileServerRole',
          group,
          address: requireAddress(call.args),
          disks: [...Storage],
        },
        ...awaitGroupOnline(call, group),
      },
    ],
    getOutput: createOutput('ClusterGroup', [group]),
  };
}

export const roleCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-ClusterGroup',
    parameters: [groupName, clusterParameter],
    omittedParameters: ['VMId'],
    inputs: ['Cluster', 'ClusterNode'],
    output: 'ClusterGroup',
    examples: ['Get-ClusterNode NODE1 | Get-ClusterGroup', '(Get-ClusterGroup FS1).FailoverThreshold = 3'],
    read: createReader('ClusterGroup'),
  },
  {
    name: 'Move-ClusterGroup',
    parameters: [
      oneGroup,
      { name: 'Node', type: 'string', isPositional: true, suggest: suggestNames('ClusterNode') },
      clusterParameter,
      waitParameter,
    ],
    omittedParameters: ['IgnoreLocked'],
    inputs: ['ClusterGroup'],
    output: 'ClusterGroup',
    examples: [
      'Move-ClusterGroup FS1 -Node NODE2',
      'Get-ClusterNode NODE1 | Get-ClusterGroup | Move-ClusterGroup',
    ],
    change: (call) => changeEach(call, 'ClusterGroup', (name) => moveGroup(call, name)),
  },
  {
    name: 'Start-ClusterGroup',
    parameters: [oneGroup, clusterParameter, waitParameter],
    omittedParameters: ['IgnoreLocked', 'ChooseBestNode'],
    inputs: ['ClusterGroup'],
    output: 'ClusterGroup',
    examples: ['Start-ClusterGroup FS1'],
    change: (call) => changeEach(call, 'ClusterGroup', (name) => startGroup(call, name)),
  },
  {
    name: 'Stop-ClusterGroup',
    parameters: [{ ...groupName, type: 'string' }, clusterParameter, waitParameter],
    omittedParameters: ['IgnoreLocked'],
    inputs: ['ClusterGroup'],
    output: 'ClusterGroup',
    examples: ['Stop-ClusterGroup FS1'],
    change: (call) => changeEach(call, 'ClusterGroup', stopGroup),
  },
  {
    name: 'Add-ClusterGroup',
    parameters: [{ name: 'Name', type: 'list', isPositional: true, isRequired: true }, clusterParameter],
    omittedParameters: ['GroupType'],
    omittedPosition: 'GroupType',
    inputs: ['Cluster'],
    output: 'ClusterGroup',
    examples: ['Add-ClusterGroup App1'],
    change: addGroups,
  },
  {
    name: 'Remove-ClusterGroup',
    parameters: [
      groupName,
      { name: 'RemoveResources', type: 'switch' },
      { name: 'Force', type: 'switch' },
      clusterParameter,
    ],
    omittedParameters: ['VMId'],
    inputs: ['ClusterGroup'],
    confirmation: 'always',
    examples: ['Remove-ClusterGroup FS1 -RemoveResources -Force'],
    change: (call) =>
      runInOrder(listTargets(call, 'ClusterGroup').flatMap((name) => planRemoval(call, name))),
  },
  {
    name: 'Add-ClusterFileServerRole',
    parameters: [
      { name: 'Name', type: 'string', isPositional: true },
      { name: 'Storage', type: 'list', isRequired: true, suggest: listDiskNames },
      { name: 'StaticAddress', type: 'string' },
      clusterParameter,
      waitParameter,
    ],
    omittedParameters: ['IgnoreNetwork'],
    inputs: ['Cluster'],
    output: 'ClusterGroup',
    examples: ['Add-ClusterFileServerRole FS2 -Storage "Cluster Disk 2" -StaticAddress 10.1.0.150'],
    change: addFileServer,
  },
];
