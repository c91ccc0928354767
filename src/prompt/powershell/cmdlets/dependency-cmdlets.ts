// A resource's dependencies on other resources, and its registry checkpoints.
import type { Resource } from '#domain';
import { findResourceByName, sameName } from '#domain/selectors';
import { requireValue } from '../binding.ts';
import type { Change, CmdletCall, CmdletSpec, ParameterName, ParameterSpec } from '../cmdlet-spec.ts';
import { createError, notSimulated, ScriptError } from '../messages.ts';
import { changeEach, clusterParameter, createReader, getByName, listTargets } from '../targets.ts';
import { toText } from '../values/convert.ts';
import { isLike } from '../values/patterns.ts';
import { createObject, getTypeName, isKind, type Value } from '../values/values.ts';
import { resourceName } from './resource-cmdlets.ts';

const resourceParameter: ParameterSpec = { ...resourceName, name: 'Resource' };
const providerParameter: ParameterSpec = { ...resourceName, name: 'Provider', isRequired: true };
const checkpointOwner: ParameterSpec = { ...resourceName, name: 'ResourceName' };
const common = { inputs: ['ClusterResource'], output: 'ClusterResource' } as const;

/** Describes the resources that are named or piped, or else all of them. */
function readResources(
  call: CmdletCall,
  parameter: ParameterName,
  describe: (row: Resource, object: Value) => readonly Value[],
) {
  const Name = call.args[parameter];
  const { objects } = createReader('ClusterResource')({
    ...call,
    args: { ...(Name && { Name }) },
    input: null,
  });
  const piped = call.input
    ?.filter((value) => getTypeName(value) === 'ClusterResource')
    .map((value) => toText(value));
  return {
    objects: objects.flatMap((object): readonly (Value | ScriptError)[] => {
      if (object instanceof ScriptError) return [object];
      const row = findResourceByName(call.world, toText(object));
      return row === undefined || (piped?.length && !piped.includes(row.name)) ? [] : describe(row, object);
    }),
  };
}

const getDependencies = (call: CmdletCall) =>
  readResources(call, 'Resource', ({ dependsOn }, Resource) => {
    const terms = dependsOn.map((id) => `([${call.world.entities.resource[id]?.name}])`);
    return [
      createObject('ClusterResourceDependency', { Resource, DependencyExpression: terms.join(' and ') }),
    ];
  });

/** Returns the providers in an expression such as `[Name] and ([Disk])`. */
function parseExpression(text: string): readonly string[] {
  const shape = text.replaceAll(/\[[^[\]]+]/g, '#').replaceAll(/\s/g, '');
  if (/[#)]or[#(]/i.test(shape)) throw notSimulated('-Dependency "[a] or [b]"');
  const terms = shape === '' ? [] : shape.replace(/^\(([^()]+)\)$/, '$1').split(/and/i);
  const names = [...text.matchAll(/\[([^[\]]+)]/g)].map(([, name = '']) => name);
  if (names.length !== terms.length || !terms.every((term) => term === '#' || term === '(#)'))
    throw createError('dependencyExpression', { text: text.slice(0, 80) }, 87);
  return [...new Map(names.map((name) => [name.toLowerCase(), name])).values()];
}

function setDependencies(call: CmdletCall): Change {
  const dependsOn = [...parseExpression(requireValue(call.args, 'Dependency'))];
  return {
    operations: listTargets(call, 'ClusterResource', 'Resource').map((resource) => ({
      command: { type: 'setResourceProperties', resource, dependsOn },
    })),
  };
}

const changeDependency = (field: 'addDependency' | 'removeDependency') => (call: CmdletCall) => {
  const provider = toText(getByName(call, 'ClusterResource', requireValue(call.args, 'Provider')));
  return changeEach(
    call,
    'ClusterResource',
    (resource) => ({ command: { type: 'setResourceProperties', resource, [field]: [provider] } }),
    'Resource',
  );
};

function getCheckpoints(call: CmdletCall) {
  const [pattern = '*'] = call.args.CheckpointName ?? [];
  return readResources(call, 'ResourceName', ({ checkpoints = [] }, Resource) =>
    checkpoints
      .filter((key) => sameName(key, pattern) || isLike(key, pattern, call.context.runtime))
      .map((Name) => createObject('ClusterRegistryCheckpoint', { Resource, Name }, { text: Name })),
  );
}

function addCheckpoint(call: CmdletCall): Change {
  const key = requireValue(call.args, 'RegistryCheckpoint');
  return {
    ...changeEach(
      call,
      'ClusterResource',
      (resource) => ({ command: { type: 'addRegistryCheckpoint', resource, key } }),
      'ResourceName',
    ),
    getOutput: (world) => getCheckpoints({ ...call, world, args: { ...call.args, CheckpointName: [key] } }),
  };
}

/** Removes the piped checkpoints, the named one, or else all of a resource's checkpoints. */
function removeCheckpoints(call: CmdletCall): Change {
  const { world, args, input } = call;
  const piped =
    input
      ?.filter((value) => isKind(value, 'object'))
      .filter(({ type }) => type === 'ClusterRegistryCheckpoint') ?? [];
  const checkpoints =
    piped.length > 0
      ? piped.map((one) => ({ resource: toText(one.get('Resource') ?? null), key: toText(one) }))
      : listTargets(call, 'ClusterResource', 'ResourceName').flatMap((resource) =>
          (args.CheckpointName ?? findResourceByName(world, resource)?.checkpoints ?? []).map((key) => ({
            resource,
            key,
          })),
        );
  return {
    operations: checkpoints.map((fields) => ({ command: { type: 'removeRegistryCheckpoint', ...fields } })),
  };
}

const checkpointFilters: readonly ParameterSpec[] = [
  { name: 'CheckpointName', type: 'string' },
  { name: 'RegistryCheckpoint', type: 'switch' },
  clusterParameter,
];

export const dependencyCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-ClusterResourceDependency',
    parameters: [{ ...resourceParameter, type: 'list' }, clusterParameter],
    omittedParameters: ['Guid'],
    inputs: ['ClusterResource'],
    examples: ['Get-ClusterGroup FS1 | Get-ClusterResource | Get-ClusterResourceDependency'],
    read: getDependencies,
  },
  {
    inputs: common.inputs,
    name: 'Set-ClusterResourceDependency',
    parameters: [
      resourceParameter,
      { name: 'Dependency', type: 'string', isPositional: true, isRequired: true },
      clusterParameter,
    ],
    examples: ['Set-ClusterResourceDependency App1 "[FS1] and [Cluster Disk 2]"'],
    change: setDependencies,
  },
  {
    ...common,
    name: 'Add-ClusterResourceDependency',
    parameters: [resourceParameter, providerParameter, clusterParameter],
    examples: ['Add-ClusterResourceDependency App1 -Provider "Cluster Disk 2"'],
    change: changeDependency('addDependency'),
  },
  {
    ...common,
    name: 'Remove-ClusterResourceDependency',
    parameters: [resourceParameter, providerParameter, clusterParameter],
    confirmation: 'onRequest',
    examples: ['Remove-ClusterResourceDependency App1 -Provider "Cluster Disk 2"'],
    change: changeDependency('removeDependency'),
  },
  {
    name: 'Get-ClusterCheckpoint',
    parameters: [{ ...checkpointOwner, type: 'list' }, ...checkpointFilters],
    omittedParameters: ['CryptoCheckpoint'],
    inputs: ['Cluster', 'ClusterResource'],
    examples: ['Get-ClusterCheckpoint -CheckpointName Software*'],
    read: getCheckpoints,
  },
  {
    name: 'Add-ClusterCheckpoint',
    parameters: [
      checkpointOwner,
      { name: 'RegistryCheckpoint', type: 'string', isRequired: true },
      clusterParameter,
    ],
    omittedParameters: ['CryptoCheckpointName', 'CryptoCheckpointType', 'CryptoCheckpointKey'],
    inputs: ['Cluster', 'ClusterResource'],
    examples: ['Add-ClusterCheckpoint App1 -RegistryCheckpoint Software\\App1'],
    change: addCheckpoint,
  },
  {
    name: 'Remove-ClusterCheckpoint',
    parameters: [checkpointOwner, { name: 'Force', type: 'switch' }, ...checkpointFilters],
    omittedParameters: ['CryptoCheckpoint'],
    inputs: ['Cluster', 'ClusterResource', 'ClusterRegistryCheckpoint'],
    confirmation: 'always',
    examples: ['Get-ClusterCheckpoint App1 | Remove-ClusterCheckpoint -Force'],
    change: removeCheckpoints,
  },
];
