import type { ProgramContext } from '../../prompt-types.ts';
import { notSimulated } from '../messages.ts';
import { convertTo, normalizeType, roundToEven, toInteger, toNumber, toText } from './convert.ts';
import { createSpan, getLocalTime, parseDate, unitsMs } from './dates.ts';
import { formatComposite } from './format-strings.ts';
import { callWith, type Method, readProperty } from './members.ts';
import { findByName } from './names.ts';
import { applyOperator } from './operators.ts';
import { escapePattern } from './patterns.ts';
import { toList, type Value } from './values.ts';

const number = (value: Value = null): number => toNumber(value);
const text = (value: Value = null): string => toText(value);

/** Only whole exponents give the same result in every browser. */
function raise(base: number, exponent: number): number {
  if (!Number.isInteger(exponent) || Math.abs(exponent) > 1_024)
    throw notSimulated(`[math]::Pow(${base}, ${exponent})`);
  const power = Array.from({ length: Math.abs(exponent) }).reduce<number>((product) => product * base, 1);
  return exponent < 0 ? 1 / power : power;
}

function round(value: number, decimals: number): number {
  const factor = raise(10, decimals);
  return roundToEven(value * factor) / factor;
}

const methodsByType: Readonly<Record<string, Readonly<Record<string, Method>>>> = {
  math: {
    Abs: (value) => Math.abs(number(value)),
    Ceiling: (value) => Math.ceil(number(value)),
    Floor: (value) => Math.floor(number(value)),
    Max: (a, b) => Math.max(number(a), number(b)),
    Min: (a, b) => Math.min(number(a), number(b)),
    Pow: (base, exponent) => raise(number(base), number(exponent)),
    Round: (value, decimals) => round(number(value), toInteger(decimals ?? 0, 0, 15)),
    Sqrt: (value) => Math.sqrt(number(value)),
    Truncate: (value) => Math.trunc(number(value)),
  },
  string: {
    Format: (template, values) => formatComposite(text(template), toList(values ?? [])),
    IsNullOrEmpty: (value) => text(value) === '',
    IsNullOrWhiteSpace: (value) => text(value).trim() === '',
    Join: (separator, values) => applyOperator('join', values ?? [], separator ?? ''),
  },
  int32: { Parse: (value) => toInteger(value ?? null) },
  datetime: { Parse: (value) => parseDate(text(value)) },
  timespan: Object.fromEntries(
    Object.entries(unitsMs).map(([unit, ms]) => [
      `From${unit}`,
      (count?: Value) => createSpan(ms * number(count)),
    ]),
  ),
  regex: { Escape: (value) => escapePattern(text(value)) },
  arraylist: { new: () => convertTo('arraylist', null) },
  list: { new: () => convertTo('list', null) },
};

export function callStaticMethod(type: string, name: string, args: readonly Value[]): Value | undefined {
  const method = findByName(findByName(methodsByType, normalizeType(type)) ?? {}, name);
  const isVariadic = normalizeType(type) === 'string' && /^(format|join)$/i.test(name) && args.length > 2;
  return callWith(method, `[${type}]::${name}`, isVariadic ? [args[0] ?? null, args.slice(1)] : args);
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
    'environment::NewLine': '\n',
  };
  const value = findByName(properties, `${normalizeType(type)}::${name}`);
  if (value === undefined) throw notSimulated(`[${type}]::${name}`);
  return value;
}
