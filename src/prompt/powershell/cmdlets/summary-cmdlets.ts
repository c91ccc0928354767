import { sameName } from '#domain/selectors';
import { requireValue } from '../binding.ts';
import type { CmdletCall, CmdletSpec, PipelineData } from '../cmdlet-spec.ts';
import { createError, createFatalError, notSimulated } from '../messages.ts';
import { emit } from '../runtime/context.ts';
import type { Task } from '../runtime/runtime.ts';
import { lacksProperty, select } from '../selection.ts';
import { convertTo, normalizeType, toNumber, toText } from '../values/convert.ts';
import { getMethods, getProperties, toKey } from '../values/members.ts';
import { compare } from '../values/operators.ts';
import { isLike } from '../values/patterns.ts';
import {
  CUSTOM_OBJECT,
  createObject,
  getTypeName,
  isKind,
  PsHash,
  toList,
  type Value,
} from '../values/values.ts';
import { propertyParameter, takesAnyInput } from './filter-cmdlets.ts';

/** Windows PowerShell 5.1 keeps the groups in the order in which they first occur. */
function* groupObjects({ context, args, values, input }: CmdletCall): Task {
  const groups = new PsHash();
  for (const object of input ?? []) {
    const keys: Value[] = values.Property === undefined ? [object] : [];
    for (const selector of toList(values.Property ?? [])) keys.push(yield* select(context, selector, object));
    const keepsType = args.AsHashTable && !args.AsString;
    if (keepsType && keys.length > 1) throw createError('singleValue', { name: 'Property' });
    const name = keepsType ? toKey(keys[0] ?? null) : keys.map((key) => toText(key)).join(', ');
    const members = groups.get(name);
    if (Array.isArray(members)) members.push(object);
    else groups.set(name, [object]);
  }
  const toGroup = ([Name, Group]: readonly [Value, Value]) =>
    createObject(
      'GroupInfo',
      { Count: toList(Group).length, Name, ...(!args.NoElement && { Group }) },
      { widths: [5, 25] },
    );
  yield* emit(context, args.AsHashTable ? groups : groups.list().map(toGroup));
}

function* measureObjects({ context, args, input, fail }: CmdletCall): Task {
  const [Property = null] = args.Property ?? [];
  if (input?.some((value) => isKind(value, 'text'))) throw createFatalError('formattedInput');
  const values: Value[] = [];
  for (const object of input ?? [])
    if (Property === null) values.push(object);
    else if (!lacksProperty(context, object, Property)) values.push(yield* select(context, Property, object));
  if (Property !== null && values.length === 0) {
    if (input?.length) yield* fail(createError('noProperty', { name: Property }));
    return;
  }
  const sum =
    args.Sum || args.Average ? values.reduce<number>((total, value) => total + toNumber(value), 0) : 0;
  const measured = values.map((value) => (isKind(value, 'enum') ? value.number : value));
  const sorted = args.Maximum || args.Minimum ? measured.toSorted((a, b) => compare(a, b)) : [];
  const result = {
    Count: values.length,
    Average: args.Average && values.length > 0 ? sum / values.length : null,
    Sum: args.Sum && values.length > 0 ? sum : null,
    Maximum: (args.Maximum && sorted.at(-1)) ?? null,
    Minimum: (args.Minimum && sorted[0]) ?? null,
    Property,
  };
  yield* emit(context, createObject('GenericMeasureInfo', result));
}

function getMembers({ world, context, args, input }: CmdletCall): PipelineData {
  const samples = new Map((input ?? []).map((value) => [getTypeName(value), value]));
  if (samples.size === 0) throw createError('noObject');
  const [kind = 'All'] = args.MemberType ?? [];
  const members = [...samples].flatMap(([TypeName, value]) => {
    const describe = (Name: string, MemberType: string) =>
      createObject('MemberDefinition', { TypeName, Name, MemberType }, { text: Name });
    const properties = getProperties(world, value)
      .list()
      .map(([name]) => describe(name, TypeName === CUSTOM_OBJECT ? 'NoteProperty' : 'Property'));
    const methods = Object.keys(getMethods(value)).map((name) => describe(name, 'Method'));
    return [/^(All|Method)/.test(kind) ? methods : [], kind.startsWith('Method') ? [] : properties].flatMap(
      (list) => list.toSorted((a, b) => compare(a, b)),
    );
  });
  const isWanted = (member: Value) =>
    args.Name?.some((name) => isLike(toText(member), name, context.runtime)) ?? true;
  return { objects: members.filter(isWanted) };
}

function newObject({ args, values }: CmdletCall): PipelineData {
  const typed = requireValue(args, 'TypeName');
  if (/^(?:arraylist|list)$/.test(normalizeType(typed))) return { objects: [convertTo(typed, null)] };
  if (!/^(?:ps(?:custom)?)?object$/.test(normalizeType(typed))) throw notSimulated(`New-Object ${typed}`);
  return { objects: [convertTo(CUSTOM_OBJECT, convertTo('hashtable', values.Property ?? new PsHash()))] };
}

/** With two positional values and no member type, they are the name and value of a note property. */
function addMember({ args, values, input }: CmdletCall): PipelineData {
  const [type = 'NoteProperty'] = args.MemberType ?? [];
  const isShort = !sameName(type, 'NoteProperty');
  if (isShort && (values.Value !== undefined || /(?:Property|Method|Set)$/i.test(type)))
    throw notSimulated(`Add-Member ${type}`);
  const [name, value] = isShort ? [type, values.Name] : [toText(values.Name ?? null), values.Value];
  for (const object of input ?? []) {
    if (!isKind(object, 'object')) throw notSimulated(`Add-Member (${getTypeName(object)})`);
    if (object.get(name) !== undefined && !args.Force) throw createError('duplicateKey', { name });
    object.set(name, value ?? null);
  }
  return { objects: args.PassThru ? (input ?? []) : [] };
}

export const summaryCmdlets: readonly CmdletSpec[] = [
  {
    ...takesAnyInput,
    name: 'Group-Object',
    aliases: ['group'],
    parameters: [
      propertyParameter,
      { name: 'NoElement', type: 'switch' },
      { name: 'AsHashTable', type: 'switch', aliases: ['aht'] },
      { name: 'AsString', type: 'switch' },
    ],
    omittedParameters: ['CaseSensitive', 'Culture'],
    examples: ['Get-ClusterGroup | Group-Object OwnerNode'],
    run: groupObjects,
  },
  {
    ...takesAnyInput,
    name: 'Measure-Object',
    aliases: ['measure'],
    parameters: [
      { ...propertyParameter, type: 'string' },
      ...(['Sum', 'Average', 'Maximum', 'Minimum'] as const).map((name) => ({
        name,
        type: 'switch' as const,
      })),
    ],
    omittedParameters: ['Line', 'Word', 'Character'],
    examples: ['Get-ClusterNode | Measure-Object DynamicWeight -Sum'],
    run: measureObjects,
  },
  {
    ...takesAnyInput,
    name: 'Get-Member',
    aliases: ['gm'],
    parameters: [
      { name: 'Name', type: 'list', isPositional: true },
      {
        name: 'MemberType',
        type: 'string',
        aliases: ['Type'],
        choices: ['All', 'Method', 'Methods', 'Property', 'Properties', 'NoteProperty'],
      },
    ],
    omittedParameters: ['Static', 'Force', 'View'],
    examples: ['Get-ClusterNode | Get-Member'],
    read: getMembers,
  },
  {
    name: 'New-Object',
    parameters: [
      { name: 'TypeName', type: 'string', isPositional: true, isRequired: true },
      { name: 'Property', type: 'any' },
    ],
    omittedParameters: ['ArgumentList', 'ComObject'],
    omittedPosition: 'ArgumentList',
    worksWithoutCluster: true,
    examples: ["New-Object PSObject -Property @{ Node = 'NODE1' }"],
    read: newObject,
  },
  {
    ...takesAnyInput,
    name: 'Add-Member',
    parameters: [
      {
        name: 'MemberType',
        type: 'string',
        isPositional: true,
        aliases: ['Type'],
        suggest: () => ['NoteProperty'],
      },
      { name: 'Name', type: 'any', isPositional: true, isRequired: true, aliases: ['NotePropertyName'] },
      { name: 'Value', type: 'any', isPositional: true, aliases: ['NotePropertyValue'] },
      { name: 'PassThru', type: 'switch' },
      { name: 'Force', type: 'switch' },
    ],
    examples: ['New-Object PSObject | Add-Member NoteProperty Node NODE1 -PassThru'],
    read: addMember,
  },
];
