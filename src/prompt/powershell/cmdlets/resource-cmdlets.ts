import { type Command, type Resource, validateCommand, type World } from '#domain';
import {
  builtInResourceTypeNames,
  findResourceByName,
  findResourceTypeByName,
  resourceState,
  rows,
} from '#domain/selectors';
import { requireValue } from '../binding.ts';
import type { Change, CmdletCall, CmdletSpec, Operation, ParameterSpec } from '../cmdlet-spec.ts';
import { createError, notSimulated, type ScriptError, toRejectionError } from '../messages.ts';
import { findResourceFailure } from '../operations.ts';
import {
  changeEach,
  clusterParameter,
  createNameParameter,
  createOutput,
  createReader,
  getByName,
  listTargets,
  suggestNames,
  waitParameter,
} from '../targets.ts';
import { toText } from '../values/convert.ts';
import { getTypeName } from '../values/values.ts';
import { isGroupSettled, sortDependentsFirst } from './role-cmdlets.ts';

const resourceNames = createNameParameter('ClusterResource');
export const resourceName: ParameterSpec = { ...resourceNames, type: 'string' };
const typeNames = createNameParameter('ClusterResourceType');
const groupParameter: ParameterSpec = {
  name: 'Group',
  type: 'string',
  isPositional: true,
  suggest: suggestNames('ClusterGroup'),
};
const common = { inputs: ['ClusterResource'], output: 'ClusterResource' } as const;

const getState = (world: World, name: string) =>
  resourceState(world, findResourceByName(world, name)?.id ?? 'res:');
const getGroupName = (world: World, name: string): string =>
  world.entities.group[findResourceByName(world, name)?.group ?? 'grp:']?.name ?? '';

function startResource(call: CmdletCall, name: string): Operation {
  const group = getGroupName(call.world, name);
  const isOnline = (world: World) => getState(world, name) === 'Online';
  return {
    command: { type: 'onlineResource', resource: name },
    isDone: (world) => isOnline(world) || isGroupSettled(world, group),
    findFailure: (world) =>
      isOnline(world)
        ? null
        : (findResourceFailure(call, world, group, name) ?? createError('notOnline', { name })),
  };
}

export const stopResource = (resource: string): Operation => ({
  command: { type: 'offlineResource', resource },
  isDone: (world) =>
    getState(world, resource) === 'Offline' || isGroupSettled(world, getGroupName(world, resource)),
});

/** Submits one command for each resource that is named or piped, and returns the resources. */
const changeResources = (toCommand: (resource: string, call: CmdletCall) => Command) => (call: CmdletCall) =>
  changeEach(call, 'ClusterResource', (resource) => ({ command: toCommand(resource, call) }));

/** A new resource has no parameters or dependencies. They are added before it comes online. */
function addResource(call: CmdletCall): Change {
  const { world, args, input } = call;
  const resource = requireValue(args, 'Name');
  const piped = input?.find((value) => getTypeName(value) === 'ClusterGroup');
  const group = args.Group === undefined && piped !== undefined ? toText(piped) : requireValue(args, 'Group');
  const typeName = toText(getByName(call, 'ClusterResourceType', requireValue(args, 'ResourceType')));
  const registered = findResourceTypeByName(world, typeName);
  if (registered?.isBuiltIn === false) throw createError('noLibrary', { name: registered.dll }, 5079);
  const resourceType = builtInResourceTypeNames.find((name) => name === typeName);
  if (resourceType === undefined) throw notSimulated(`-ResourceType ${typeName}`);
  const fields = { description: '', possibleOwners: [], dependsOn: [], parameters: {}, incomplete: true };
  const separateMonitor = 'SeparateMonitor' in args;
  return {
    operations: [
      { command: { type: 'createResource', resource, resourceType, group, separateMonitor, ...fields } },
    ],
    getOutput: createOutput('ClusterResource', [resource]),
  };
}

const toDeletion = (resource: string): Command => ({
  type: 'deleteResource',
  resource,
  withDependents: false,
});

/** The cluster deletes only a stopped resource (CM-6), so the cmdlet stops it first, unless it would remain anyway (CM-8). */
function removeResources(call: CmdletCall): Change {
  const { world } = call;
  const names = listTargets(call, 'ClusterResource');
  const targets = sortDependentsFirst(names.flatMap((name) => findResourceByName(world, name) ?? []));
  const listRemainingDependents = ({ id }: Resource): readonly Resource[] =>
    rows(world, 'resource').filter(
      (one) =>
        one.dependsOn.includes(id) && (!targets.includes(one) || listRemainingDependents(one).length > 0),
    );
  const running = targets.filter(({ name }) => {
    const result = validateCommand(world, toDeletion(name));
    return !result.ok && result.reason === 'resource.notOffline';
  });
  const stopping = running.filter((row) => listRemainingDependents(row).length === 0);
  function remove(row: Resource): Operation | ScriptError {
    if (!running.includes(row) || stopping.includes(row)) return { command: toDeletion(row.name) };
    const dependents = listRemainingDependents(row)
      .map(({ name }) => name)
      .join(', ');
    return toRejectionError({
      reason: 'resource.hasDependents',
      params: { resource: row.name, dependents },
      errorCode: 5001,
    });
  }
  const deletion = { operations: targets.map(remove) };
  if (stopping.length === 0) return deletion;
  return { operations: stopping.map(({ name }) => stopResource(name)), next: () => deletion };
}

function addResourceType({ args }: CmdletCall): Change {
  const resourceType = requireValue(args, 'Name');
  return {
    operations: [{ command: { type: 'createResourceType', resourceType, dll: requireValue(args, 'Dll') } }],
    getOutput: createOutput('ClusterResourceType', [resourceType]),
  };
}

export const resourceCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-ClusterResource',
    parameters: [resourceNames, clusterParameter],
    omittedParameters: ['VMId'],
    inputs: ['Cluster', 'ClusterNode', 'ClusterGroup', 'ClusterResourceType'],
    output: 'ClusterResource',
    examples: ['Get-ClusterResource *Witness', 'Get-ClusterGroup FS1 | Get-ClusterResource'],
    read: createReader('ClusterResource'),
  },
  {
    ...common,
    name: 'Start-ClusterResource',
    parameters: [resourceName, clusterParameter, waitParameter],
    omittedParameters: ['IgnoreLocked', 'ChooseBestNode'],
    examples: ['Start-ClusterResource "File Share Witness"'],
    change: (call) => changeEach(call, 'ClusterResource', (name) => startResource(call, name)),
  },
  {
    ...common,
    name: 'Stop-ClusterResource',
    parameters: [resourceName, clusterParameter, waitParameter],
    omittedParameters: ['IgnoreLocked'],
    examples: ['Stop-ClusterResource "Cluster Disk 2"'],
    change: (call) => changeEach(call, 'ClusterResource', stopResource),
  },
  {
    name: 'Add-ClusterResource',
    parameters: [
      { name: 'Name', type: 'string', isPositional: true, isRequired: true },
      groupParameter,
      {
        name: 'ResourceType',
        type: 'string',
        isPositional: true,
        isRequired: true,
        aliases: ['ResType', 'Type'],
        suggest: suggestNames('ClusterResourceType'),
      },
      { name: 'SeparateMonitor', type: 'switch' },
      clusterParameter,
    ],
    inputs: ['Cluster', 'ClusterGroup'],
    output: 'ClusterResource',
    examples: ['Add-ClusterResource "Second Address" -Group FS1 -ResourceType "IP Address"'],
    change: addResource,
  },
  {
    name: 'Remove-ClusterResource',
    parameters: [resourceNames, { name: 'Force', type: 'switch' }, clusterParameter],
    inputs: ['ClusterResource'],
    confirmation: 'always',
    examples: ['Remove-ClusterResource "Second Address" -Force'],
    change: removeResources,
  },
  {
    ...common,
    name: 'Move-ClusterResource',
    parameters: [resourceName, { ...groupParameter, isRequired: true }, clusterParameter],
    examples: ['Move-ClusterResource "Cluster Disk 3" -Group FS1'],
    change: changeResources((resource, { args }) => ({
      type: 'changeResourceGroup',
      resource,
      group: requireValue(args, 'Group'),
    })),
  },
  {
    ...common,
    name: 'Test-ClusterResourceFailure',
    parameters: [resourceName, clusterParameter],
    examples: ['Test-ClusterResourceFailure "Cluster Disk 2"'],
    change: changeResources((resource) => ({ type: 'failResource', resource })),
  },
  {
    ...common,
    name: 'Suspend-ClusterResource',
    parameters: [resourceName, { name: 'Force', type: 'switch' }, clusterParameter],
    omittedParameters: ['VolumeName', 'RedirectedAccess', 'FileSystemRedirectedAccess'],
    confirmation: 'onRequest',
    examples: ['Suspend-ClusterResource "Cluster Disk 2"'],
    change: changeResources((resource) => ({ type: 'setResourceProperties', resource, maintenance: true })),
  },
  {
    ...common,
    name: 'Resume-ClusterResource',
    parameters: [resourceName, clusterParameter],
    omittedParameters: ['VolumeName'],
    examples: ['Resume-ClusterResource "Cluster Disk 2"'],
    change: changeResources((resource) => ({ type: 'setResourceProperties', resource, maintenance: false })),
  },
  {
    name: 'Get-ClusterResourceType',
    parameters: [typeNames, clusterParameter],
    inputs: ['Cluster'],
    output: 'ClusterResourceType',
    examples: ['Get-ClusterResourceType "Physical Disk" | Get-ClusterResource'],
    read: createReader('ClusterResourceType'),
  },
  {
    name: 'Add-ClusterResourceType',
    parameters: [
      { name: 'Name', type: 'string', isPositional: true, isRequired: true },
      { name: 'Dll', type: 'string', isPositional: true, isRequired: true },
      clusterParameter,
    ],
    omittedParameters: ['DisplayName'],
    omittedPosition: 'DisplayName',
    inputs: ['Cluster'],
    output: 'ClusterResourceType',
    examples: ['Add-ClusterResourceType Archiver C:\\Archiver\\archres.dll'],
    change: addResourceType,
  },
  {
    name: 'Remove-ClusterResourceType',
    parameters: [typeNames, clusterParameter],
    inputs: ['ClusterResourceType'],
    confirmation: 'onRequest',
    examples: ['Remove-ClusterResourceType Archiver'],
    change: (call) => ({
      operations: listTargets(call, 'ClusterResourceType').map((resourceType) => ({
        command: { type: 'deleteResourceType', resourceType },
      })),
    }),
  },
];
