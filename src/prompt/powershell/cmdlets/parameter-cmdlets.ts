import { sameName } from '#domain/selectors';
import { storedOnlyNote, storedOnlyProperties } from '../../cluster/stored-only.ts';
import { hasWildcard } from '../../files/paths.ts';
import { requireOneOf } from '../binding.ts';
import type { Change, CmdletCall, CmdletSpec, PipelineData } from '../cmdlet-spec.ts';
import { attempt, createError, createFatalError, type ScriptError } from '../messages.ts';
import { type ClusterObjectType, findParameters, listObjects } from '../objects.ts';
import type { Assignment, Properties, Property } from '../property-sets.ts';
import { clusterParameter } from '../targets.ts';
import { convertTo, toText } from '../values/convert.ts';
import { ClusterParameterType } from '../values/enumerations.ts';
import { isLike } from '../values/patterns.ts';
import { createObject, getTypeName, isKind, type PsObject, type Value } from '../values/values.ts';

const inputs: readonly ClusterObjectType[] = [
  'Cluster',
  'ClusterNode',
  'ClusterGroup',
  'ClusterResource',
  'ClusterResourceType',
  'ClusterNetwork',
  'ClusterNetworkInterface',
];

const parameterTypes = {
  dword: ClusterParameterType.UInt32,
  string: ClusterParameterType.String,
  expandString: ClusterParameterType.ExpandString,
  multiString: ClusterParameterType.StringCollection,
  ularge: ClusterParameterType.UInt64,
  binary: ClusterParameterType.ByteArray,
  security: ClusterParameterType.ByteArray,
};

/** The parameters that the real resource types have, but the simulated ones do not [GK]. */
const OMITTED =
  /^(?:\w*Dhcp\w*|Lease\w+|Probe\w+|Aliases|ADAware|CreatingDC|DnsSuffix|LastDNSUpdateTime|ObjectGUID|ResourceData|TimerCallback\w+|Disk\w+|Csv\w+|Snapshot\w+|\w+DiskId|PoolId|VolumeStates|MaintenanceMode|MaxIoLatency|EnableBlockCache|ArbitrationDelay|EndpointInfo|ContainerName|Primary\w+|S2D\w+)$/i;

function missingParameter(object: Value, name: string): ScriptError {
  if (OMITTED.test(name)) throw createFatalError('clusterParameter', { name });
  return createError('noParameter', { name, text: toText(object) }, 2);
}

/** Without input, the cmdlets work on the cluster itself. */
const listOwners = ({ world, input }: CmdletCall): readonly Value[] => input ?? listObjects(world, 'Cluster');

function getProperties({ world }: CmdletCall, object: Value): Properties {
  const [name, type = 'Cluster'] = [toText(object), inputs.find((one) => one === getTypeName(object))];
  const properties = findParameters(world, type, name);
  if (properties === undefined) throw createError('notFound', { name, cmdlet: `Get-${type}` });
  return properties;
}

function toParameterObject(
  ClusterObject: Value,
  { name: Name, value: Value, format, isReadOnly }: Property,
): Value {
  const shown = { Object: ClusterObject, Name, Value, Type: parameterTypes[format] };
  const properties = { ...shown, ClusterObject, ParameterType: shown.Type, IsReadOnly: isReadOnly };
  return createObject('ClusterParameter', properties, { view: Object.keys(shown) });
}

function getParameters(call: CmdletCall): PipelineData {
  const read = (object: Value) => {
    const { list } = getProperties(call, object);
    return (call.args.Name ?? ['*']).flatMap((pattern): readonly (Value | ScriptError)[] => {
      const found = list.filter(({ name }) => isLike(name, pattern, call.context.runtime));
      if (found.length === 0 && !hasWildcard(pattern)) return [missingParameter(object, pattern)];
      return found.map((property) => toParameterObject(object, property));
    });
  };
  return { objects: listOwners(call).flatMap((object) => attempt(() => read(object))) };
}

function listAssignments({ args, values }: CmdletCall): readonly Assignment[] {
  if (args.Delete) requireOneOf(args, ['Create', 'Delete']);
  if (requireOneOf(args, ['Name', 'Multiple']) === 'Name') {
    if (values.Value === undefined && !args.Delete) throw createError('missingValue', { name: 'Value' });
    return [[args.Name?.[0] ?? '', args.Delete ? undefined : values.Value]];
  }
  const table = convertTo('hashtable', values.Multiple ?? null);
  if (!isKind(table, 'hash')) throw createError('missingValue', { name: 'Multiple' });
  return table.list().map(([key, value]) => [toText(key), args.Delete ? undefined : value]);
}

/** Pairs each object with its assignments. A piped parameter supplies its object, its name and its value. */
function listChanges(
  call: CmdletCall,
): readonly (readonly [object: Value, assignments: readonly Assignment[]])[] {
  const { args, values } = call;
  const owners = listOwners(call);
  const parameters = owners
    .filter((one) => isKind(one, 'object'))
    .filter(({ type }) => type === 'ClusterParameter');
  if (parameters.length === 0) return owners.map((object) => [object, listAssignments(call)]);
  if (parameters.length < owners.length) throw createError('wrongInput', { cmdlet: 'Set-ClusterParameter' });
  const identifyOwner = (parameter: PsObject) => {
    const object = parameter.get('ClusterObject') ?? null;
    return `${getTypeName(object)} ${toText(object)}`;
  };
  return [...new Set(parameters.map(identifyOwner))].map((owner) => {
    const group = parameters.filter((one) => identifyOwner(one) === owner);
    const object = group[0]?.get('ClusterObject') ?? null;
    if (args.Name || args.Multiple) return [object, listAssignments(call)];
    const { list } = getProperties(call, object);
    const assignments = group.flatMap((one): Assignment[] => {
      const name = toText(one.get('Name') ?? null);
      if (args.Delete) return [[name, undefined]];
      const value = values.Value ?? one.get('Value') ?? null;
      const isUnchanged = list.some((old) => old.name === name && toText(old.value) === toText(value));
      return isUnchanged ? [] : [[name, value]];
    });
    return [object, assignments];
  });
}

/** All of an object's parameters change in one command, so that an address and its mask are checked together. */
function setParameters(call: CmdletCall): Change {
  const withoutEffect = new Set<string>();
  const change = (object: Value, assignments: readonly Assignment[]) => {
    const { list, toCommands } = getProperties(call, object);
    const properties = assignments.flatMap(([name]) => {
      const property = list.find((one) => sameName(one.name, name));
      if (property === undefined && (!call.args.Create || OMITTED.test(name)))
        throw missingParameter(object, name);
      return property ?? [];
    });
    const commands = toCommands(assignments);
    for (const { name, isStored, isCustom } of properties)
      if (!isCustom && (isStored || storedOnlyProperties.includes(name))) withoutEffect.add(name);
    return commands.map((command) => ({ command }));
  };
  return {
    operations: listChanges(call).flatMap<Change['operations'][number]>(([object, assignments]) =>
      attempt(() => change(object, assignments)),
    ),
    listWarnings: () => storedOnlyNote([...withoutEffect]),
  };
}

export const parameterCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-ClusterParameter',
    parameters: [{ name: 'Name', type: 'list', isPositional: true }, clusterParameter],
    inputs,
    examples: ['Get-ClusterResource "Cluster IP Address" | Get-ClusterParameter Address, SubnetMask'],
    read: getParameters,
  },
  {
    name: 'Set-ClusterParameter',
    parameters: [
      { name: 'Multiple', type: 'any', isPositional: true, takesPosition: (value) => isKind(value, 'hash') },
      { name: 'Name', type: 'string', isPositional: true },
      { name: 'Value', type: 'any', isPositional: true },
      { name: 'Create', type: 'switch' },
      { name: 'Delete', type: 'switch' },
      clusterParameter,
    ],
    inputs: [...inputs, 'ClusterParameter'],
    collectsInput: true,
    examples: [
      'Get-ClusterResource "Cluster Name" | Set-ClusterParameter HostRecordTTL 300',
      "Get-ClusterResource 'Second Address' | Set-ClusterParameter @{ Address = '10.1.0.151'; SubnetMask = '255.255.255.0' }",
    ],
    change: setParameters,
  },
];
