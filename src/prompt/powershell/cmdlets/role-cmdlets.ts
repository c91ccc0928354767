import type { World } from '#domain';
import {
  findGroupByName,
  findResourceByName,
  groupState,
  isGroupBusy,
  isGroupStopping,
  resourceState,
  rows,
} from '#domain/selectors';
import type { Arguments, Change, CmdletCall, CmdletSpec, Operation } from '../cmdlet-spec.ts';
import { createError } from '../messages.ts';
import { findResourceFailure } from '../operations.ts';
import {
  changeEach,
  clusterParameter,
  connectToComputer,
  createNameParameter,
  createOutput,
  createReader,
  suggestNames,
} from '../targets.ts';

const groupName = createNameParameter('ClusterGroup');
const resourceName = createNameParameter('ClusterResource');

const oneGroup = { ...groupName, type: 'string', legacy: 'list' } as const;
const oneResource = { ...resourceName, type: 'string', legacy: 'list' } as const;

export const listDiskNames = (world: World): readonly string[] =>
  rows(world, 'resource').flatMap(({ name, resourceType }) => (resourceType === 'Physical Disk' ? name : []));

/** The simulated networks have no DHCP server. */
export function requireAddress({ StaticAddress: [address] = [] }: Arguments): string {
  if (address === undefined) throw createError('noAddress');
  return address;
}

function listResourceStates(world: World, name: string): readonly string[] {
  const group = findGroupByName(world, name)?.id;
  return rows(world, 'resource').flatMap((resource) =>
    resource.group === group ? resourceState(world, resource.id) : [],
  );
}

function isGroupSettled(world: World, name: string): boolean {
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

function startGroup(call: CmdletCall, group: string): Operation {
  const isStarted = listResourceStates(call.world, group).every((state) => state.startsWith('Online'));
  return { command: isStarted ? null : { type: 'onlineGroup', group }, ...awaitGroupOnline(call, group) };
}

const stopGroup = ({ world }: CmdletCall, group: string): Operation => ({
  command: listResourceStates(world, group).every((state) => state === 'Offline')
    ? null
    : { type: 'offlineGroup', group },
  isDone: (world) => isGroupSettled(world, group),
});

function moveGroup(call: CmdletCall, group: string): Operation {
  const [target] = (call.args.Node ?? []).map((name) => connectToComputer(call, name));
  const source = findGroupByName(call.world, group);
  if (target !== undefined && source?.owner === target.id && !isGroupStopping(call.world, source.id))
    return { command: null };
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

function startResource(call: CmdletCall, name: string): Operation {
  const resource = findResourceByName(call.world, name);
  if (resource === undefined || resourceState(call.world, resource.id) === 'Online') return { command: null };
  const group = call.world.entities.group[resource.group]?.name ?? '';
  const isOnline = (world: World) => resourceState(world, resource.id) === 'Online';
  return {
    command:
      resourceState(call.world, resource.id) === 'Online Pending'
        ? null
        : { type: 'onlineResource', resource: name },
    isDone: (world) => isOnline(world) || isGroupSettled(world, group),
    findFailure: (world) =>
      isOnline(world)
        ? null
        : (findResourceFailure(call, world, group, name) ?? createError('notOnline', { name })),
  };
}

function addFileServer(call: CmdletCall): Change {
  const { Name: [group = `${call.world.cluster?.name.slice(0, 13)}FS`] = [], Storage = [] } = call.args;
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
    ],
    omittedParameters: ['IgnoreLocked', 'Wait'],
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
    parameters: [oneGroup, clusterParameter],
    omittedParameters: ['IgnoreLocked', 'ChooseBestNode', 'Wait'],
    inputs: ['ClusterGroup'],
    output: 'ClusterGroup',
    examples: ['Start-ClusterGroup FS1'],
    change: (call) => changeEach(call, 'ClusterGroup', (name) => startGroup(call, name)),
  },
  {
    name: 'Stop-ClusterGroup',
    parameters: [{ ...groupName, type: 'string' }, clusterParameter],
    omittedParameters: ['IgnoreLocked', 'Wait'],
    inputs: ['ClusterGroup'],
    output: 'ClusterGroup',
    examples: ['Stop-ClusterGroup FS1'],
    change: (call) => changeEach(call, 'ClusterGroup', (name) => stopGroup(call, name)),
  },
  {
    name: 'Get-ClusterResource',
    parameters: [resourceName, clusterParameter],
    omittedParameters: ['VMId'],
    inputs: ['Cluster', 'ClusterNode', 'ClusterGroup'],
    output: 'ClusterResource',
    examples: ['Get-ClusterResource *Witness', 'Get-ClusterGroup FS1 | Get-ClusterResource'],
    read: createReader('ClusterResource'),
  },
  {
    name: 'Start-ClusterResource',
    parameters: [oneResource, clusterParameter],
    omittedParameters: ['IgnoreLocked', 'ChooseBestNode', 'Wait'],
    inputs: ['ClusterResource'],
    output: 'ClusterResource',
    examples: ['Start-ClusterResource "File Share Witness"'],
    change: (call) => changeEach(call, 'ClusterResource', (name) => startResource(call, name)),
  },
  {
    name: 'Add-ClusterFileServerRole',
    parameters: [
      { name: 'Name', type: 'string', isPositional: true },
      { name: 'Storage', type: 'list', isRequired: true, suggest: listDiskNames },
      { name: 'StaticAddress', type: 'string' },
      clusterParameter,
    ],
    omittedParameters: ['IgnoreNetwork', 'Wait'],
    inputs: ['Cluster'],
    output: 'ClusterGroup',
    examples: ['Add-ClusterFileServerRole FS2 -Storage "Cluster Disk 2" -StaticAddress 10.1.0.150'],
    change: addFileServer,
  },
];
