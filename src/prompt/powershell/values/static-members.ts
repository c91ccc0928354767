import type { ProgramContext } from '../../prompt-types.ts';
import { notSimulated } from '../messages.ts';
import { convertTo, normalizeType, roundToEven, toInteger, toNumber, toText, tryNumber } from './convert.ts';
import { createSpan, getLocalTime, parseDate, unitsMs } from './dates.ts';
import { formatComposite } from './format-strings.ts';
import { callWith, type Method, readProperty } from './members.ts';
import { findByName } from './names.ts';
import { join } from './operators.ts';
import { escapePattern } from './patterns.ts';
import { toList, type Value } from './values.ts';

/** Only whole exponents give the same result in every browser. */
function raise(base: number, exponent: number): number {
  if (!Number.isInteger(exponent) || Math.abs(exponent) > 1_024)
    throw notSimulated(`[math]::Pow(${base}, ${exponent})`);
  const power = Array.from({ length: Math.abs(exponent) }).reduce<number>((product) => product * base, 1);
  return exponent < 0 ? 1 / power : power;
}

function round(value: number, decimals: Value): number {
  if (tryNumber(decimals) === null) throw notSimulated('[MidpointRounding]');
  const factor = raise(10, toInteger(decimals, 0, 15));
  return roundToEven(value * factor) / factor;
}

const withNumber = (calculate: (value: number) => Value): Method => [
  1,
  1,
  (value) => calculate(toNumber(value)),
];

/** Several values can be passed separately or as one array. */
const spread = (values: Value[]): readonly Value[] =>
  values.length === 1 ? toList(values[0] ?? null) : values;

function joinValues(separator: Value, ...values: Value[]): string {
  // One overload takes an array, a start index and a count.
  if (values.length === 3 && values.slice(1).every((value) => typeof value === 'number'))
    throw notSimulated('[string]::Join(separator, values, start, count)');
  return join([...spread(values)], separator);
}

const methodsByType: Readonly<Record<string, Readonly<Record<string, Method>>>> = {
  math: {
    Abs: withNumber(Math.abs),
    Ceiling: withNumber(Math.ceil),
    Floor: withNumber(Math.floor),
    Max: [2, 2, (a, b) => Math.max(toNumber(a), toNumber(b))],
    Min: [2, 2, (a, b) => Math.min(toNumber(a), toNumber(b))],
    Pow: [2, 2, (base, exponent) => raise(toNumber(base), toNumber(exponent))],
    Round: [1, 2, (value, decimals = 0) => round(toNumber(value), decimals)],
    Sqrt: withNumber(Math.sqrt),
    Truncate: withNumber(Math.trunc),
  },
  string: {
    Format: [1, Infinity, (template, ...values) => formatComposite(toText(template), spread(values))],
    IsNullOrEmpty: [1, 1, (value) => toText(value) === ''],
    IsNullOrWhiteSpace: [1, 1, (value) => toText(value).trim() === ''],
    Join: [2, Infinity, joinValues],
  },
  int32: { Parse: [1, 1, (value) => toInteger(value)] },
  datetime: { Parse: [1, 1, (value) => parseDate(toText(value))] },
  timespan: Object.fromEntries(
    Object.entries(unitsMs).map(([unit, ms]) => [
      `From${unit}`,
      withNumber((count) => createSpan(ms * count)),
    ]),
  ),
  regex: { Escape: [1, 1, (value) => escapePattern(toText(value))] },
  arraylist: { new: [0, 0, () => convertTo('arraylist', null)] },
  list: { new: [0, 0, () => convertTo('list', null)] },
};

export function callStaticMethod(type: string, name: string, args: readonly Value[]): Value | undefined {
  const method = findByName(findByName(methodsByType, normalizeType(type)) ?? {}, name);
  return callWith(method, `[${type}]::${name}`, args);
}

export function readStaticProperty({ world, at }: ProgramContext, type: string, name: string): Value {
  const now = getLocalTime(world, at.node);
  const properties: Readonly<Record<string, Value>> = {
    'math::PI': Math.PI,
    'string::Empty': '',
    'int32::MaxValue': 0x7fffffff,
    'datetime::Now': now,
    'datetime::Today': readProperty(world, now, 'Date'),
    'environment::MachineName': at.node,
    'environment::NewLine': '\r\n',
  };
  const value = findByName(properties, `${normalizeType(type)}::${name}`);
  if (value === undefined) throw notSimulated(`[${type}]::${name}`);
  return value;
}
