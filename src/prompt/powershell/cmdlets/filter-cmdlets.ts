import type { CmdletCall, CmdletSpec, ParameterSpec } from '../cmdlet-spec.ts';
import { checkOperands } from '../event-wording.ts';
import { createError, createFatalError, notSimulated } from '../messages.ts';
import { collect, createCollector, emit, runWithItem, type Stage } from '../runtime/context.ts';
import type { Task, Work } from '../runtime/runtime.ts';
import { findOption, lacksProperty, select, selectProperties } from '../selection.ts';
import { toBoolean, toInteger, toText } from '../values/convert.ts';
import { callMethod, getMethods } from '../values/members.ts';
import { findByName } from '../values/names.ts';
import { applyOperator, compare } from '../values/operators.ts';
import { isLike } from '../values/patterns.ts';
import { isKind, toList, type Value } from '../values/values.ts';

export const takesAnyInput = { inputs: 'any', worksWithoutCluster: true } as const;
export const propertyParameter: ParameterSpec = { name: 'Property', type: 'any', isPositional: true };

const comparisons = [
  'EQ',
  'NE',
  'GT',
  'GE',
  'LT',
  'LE',
  'Like',
  'NotLike',
  'Match',
  'NotMatch',
  'Contains',
  'NotContains',
  'In',
  'NotIn',
] as const;

function createFilter({ context, args, values }: CmdletCall): Stage {
  const [operator, ...others] = comparisons.filter((name) => name in args);
  const selector = values.FilterScript ?? values.Property;
  if (selector === undefined || (operator === undefined) !== (values.Value === undefined))
    throw createError('missingValue', {
      name: selector === undefined ? 'Property' : operator ? 'Value' : 'EQ',
    });
  if (others.length > 0) throw createError('parameterSet', { names: `-${operator}, -${others.join(', -')}` });
  return {
    *process(object) {
      const value = isKind(selector, 'block')
        ? yield* collect(context, (inner) => runWithItem(inner, selector.block, object))
        : yield* select(context, selector, object);
      if (operator !== undefined)
        checkOperands(context.runtime, operator.toLowerCase(), value, values.Value ?? null);
      const result =
        operator === undefined
          ? value
          : applyOperator(operator.toLowerCase(), value, values.Value ?? null, context.runtime.spend);
      if (toBoolean(result)) yield* context.out(object);
    },
  };
}

/** Of several positional blocks, the first runs before the input and the third after it. */
function createMapper({ context, values }: CmdletCall): Stage {
  const blocks = [...toList(values.Process ?? null)];
  const begin = values.Begin ?? (blocks.length > 1 ? blocks.shift() : undefined);
  const end = values.End ?? (blocks.length > 1 ? blocks.pop() : undefined);
  const [action = null] = blocks;
  const run = (block: Value | undefined, item: Value = null): Work =>
    isKind(block, 'block') ? runWithItem(context, block.block, item) : [];
  if (blocks.length > 1 || (begin !== undefined && !isKind(action, 'block')))
    throw notSimulated('-ArgumentList');
  function* callMember(object: Value): Task {
    const isMethod = findByName(getMethods(object), toText(action)) !== undefined;
    yield* emit(
      context,
      isMethod ? (callMethod(object, toText(action), []) ?? []) : yield* select(context, action, object),
    );
  }
  return {
    begin: () => run(begin),
    process: (object) => (isKind(action, 'block') ? run(action, object) : callMember(object)),
    end: () => run(end),
  };
}

function* project({ context, args, values, fail }: CmdletCall, object: Value): Task<Value> {
  const [name] = args.ExpandProperty ?? [];
  if (name !== undefined && lacksProperty(context, object, name))
    yield* fail(createError('noProperty', { name }));
  if (values.ExpandProperty !== undefined) return yield* select(context, values.ExpandProperty, object);
  if (values.Property === undefined) return [object];
  const selection = yield* selectProperties(context, toList(values.Property), object);
  for (const [name] of selection.list())
    if (args.ExcludeProperty?.some((pattern) => isLike(name, pattern, context.runtime)))
      selection.delete(name);
  return selection;
}

function createSelector(call: CmdletCall): Stage {
  const { context, values } = call;
  if (values.ExpandProperty !== undefined && values.Property !== undefined)
    throw notSimulated('-Property -ExpandProperty');
  const [first, last, skip = 0] = [values.First, values.Last, values.Skip].map((count) =>
    count === undefined ? count : toInteger(count, 0),
  );
  // With only -Last, -Skip counts from the end.
  const isFromEnd = last !== undefined && first === undefined;
  const end = isFromEnd ? 0 : skip + (first ?? Infinity);
  const rest: Value[] = [];
  const keep = createCollector(context, rest);
  const seen = new Set<string>();
  let count = 0;
  function* write(object: Value): Task {
    for (const result of toList(yield* project(call, object))) {
      const key = values.Unique ? toText(result) : '';
      if (result !== null && !seen.has(key)) yield* emit(context, [result]);
      if (values.Unique) seen.add(key);
    }
  }
  return {
    process(object) {
      if (object === null) return [];
      if (isKind(object, 'text')) throw createFatalError('formattedInput');
      count += 1;
      if (count > end) return last === undefined ? [] : keep(object);
      return count > skip ? write(object) : [];
    },
    ...(last === undefined && Boolean(first) && { isSatisfied: () => count >= end }),
    *end() {
      const kept = rest.slice(0, Math.max(0, rest.length - (isFromEnd ? skip : 0)));
      for (const object of kept.slice(Math.max(0, kept.length - (last ?? 0)))) yield* write(object);
    },
  };
}

function* sortObjects({ context, args, values, input }: CmdletCall): Task {
  const selectors = values.Property === undefined ? [] : toList(values.Property);
  const rows: { readonly object: Value; readonly keys: Value[] }[] = [];
  for (const object of input ?? []) {
    const keys: Value[] = selectors.length === 0 ? [object] : [];
    for (const selector of selectors) keys.push(yield* select(context, selector, object));
    rows.push({ object, keys });
  }
  const isDescending = (selector: Value = null) => {
    const ascending = findOption(selector, 'ascending');
    return toBoolean(
      findOption(selector, 'descending') ?? (ascending === undefined ? 'Descending' in args : !ascending),
    );
  };
  const compareRows = (a: (typeof rows)[number], b: (typeof rows)[number]) => {
    context.runtime.spend(a.keys.length);
    const orders = a.keys.map(
      (key, index) => compare(key, b.keys[index] ?? null) * (isDescending(selectors[index]) ? -1 : 1),
    );
    return orders.find((order) => order !== 0) || 0;
  };
  const sorted = rows.toSorted(compareRows);
  const kept = sorted.filter(
    (row, index) => !args.Unique || index === 0 || compareRows(row, sorted[index - 1] ?? row) !== 0,
  );
  yield* emit(
    context,
    kept.map(({ object }) => object),
  );
}

export const filterCmdlets: readonly CmdletSpec[] = [
  {
    ...takesAnyInput,
    name: 'Where-Object',
    aliases: ['where', '?'],
    parameters: [
      propertyParameter,
      { name: 'Value', type: 'any', isPositional: true },
      { name: 'FilterScript', type: 'any' },
      ...comparisons.map((name) => ({ name, type: 'switch' as const, aliases: [`I${name}`] })),
    ],
    omittedParameters: [...comparisons.map((name) => `C${name}`), 'Is', 'IsNot'],
    examples: [
      'Get-ClusterResource | Where-Object State -ne Online',
      "Get-ClusterNode | Where-Object { $_.State -eq 'Up' -and $_.NodeWeight -gt 0 }",
    ],
    stream: createFilter,
  },
  {
    ...takesAnyInput,
    name: 'ForEach-Object',
    aliases: ['foreach', '%'],
    parameters: [
      {
        name: 'Process',
        type: 'any',
        isPositional: true,
        isRest: true,
        isRequired: true,
        aliases: ['MemberName'],
      },
      { name: 'Begin', type: 'any' },
      { name: 'End', type: 'any' },
    ],
    omittedParameters: ['ArgumentList'],
    examples: ['Get-ClusterGroup | ForEach-Object { "$($_.Name) is on $($_.OwnerNode)" }'],
    stream: createMapper,
  },
  {
    ...takesAnyInput,
    name: 'Select-Object',
    aliases: ['select'],
    parameters: [
      propertyParameter,
      { name: 'ExpandProperty', type: 'string' },
      { name: 'ExcludeProperty', type: 'list' },
      ...(['First', 'Last', 'Skip'] as const).map((name) => ({ name, type: 'number' as const })),
      { name: 'Unique', type: 'switch' },
    ],
    omittedParameters: ['Index', 'SkipLast', 'Wait'],
    examples: [
      'Get-ClusterNode | Select-Object Name, DrainStatus',
      'Get-ClusterNode | Select-Object -First 1 -ExpandProperty Name',
    ],
    stream: createSelector,
  },
  {
    ...takesAnyInput,
    name: 'Sort-Object',
    aliases: ['sort'],
    parameters: [
      propertyParameter,
      { name: 'Descending', type: 'switch' },
      { name: 'Unique', type: 'switch' },
    ],
    omittedParameters: ['CaseSensitive', 'Culture'],
    examples: ['Get-ClusterGroup | Sort-Object OwnerNode, Name'],
    run: sortObjects,
  },
];
