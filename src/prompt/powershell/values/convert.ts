import { sameName } from '#domain/selectors';
import { createError, createFatalError, notSimulated } from '../messages.ts';
import { formatDate, formatSpan, parseDate } from './dates.ts';
import {
  CUSTOM_OBJECT,
  checkLength,
  getTypeName,
  isKind,
  listTypes,
  type PsHash,
  PsObject,
  toList,
  type Value,
} from './values.ts';

/** Windows PowerShell shows 15 significant digits. */
function formatNumber(value: number): string {
  if (Number.isSafeInteger(value) || !Number.isFinite(value)) return String(value);
  const rounded = Number(value.toPrecision(15));
  if (Math.abs(rounded) >= 1e-4 && Math.abs(rounded) < 1e15) return String(rounded);
  return rounded
    .toExponential()
    .replace(/e([+-])(\d+)/, (_, sign, digits) => `E${sign}${digits.padStart(2, '0')}`);
}

export function joinTexts(texts: readonly string[], separator: string): string {
  checkLength(texts.reduce((sum, { length }) => sum + length + separator.length, 0));
  return texts.join(separator);
}

/** Converts a value as string interpolation does. The contents of a nested value are not expanded. */
export function toText(value: Value, isNested = false): string {
  if (value === null) return '';
  if (typeof value === 'string') return value;
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'number') return formatNumber(value);
  if (Array.isArray(value))
    return isNested
      ? 'System.Object[]'
      : joinTexts(
          value.map((item) => toText(item, true)),
          ' ',
        );
  if (value.kind === 'enum') return value.name;
  if (value.kind === 'date') return formatDate(value, 'MM/dd/yyyy HH:mm:ss');
  if (value.kind === 'span') return formatSpan(value);
  if (value.kind === 'block') return value.block.text;
  if (value.kind === 'type') return value.name;
  if (value.kind === 'hash') return 'System.Collections.Hashtable';
  if (value.kind === 'text') throw createFatalError('formattedInput');
  if (value.type !== CUSTOM_OBJECT) return value.traits.text ?? value.type;
  return isNested
    ? ''
    : `@{${joinTexts(
        value.list().map(([key, item]) => `${key}=${toText(item, true)}`),
        '; ',
      )}}`;
}

export function toBoolean(value: Value): boolean {
  if (!Array.isArray(value)) return Boolean(isKind(value, 'enum') ? value.number : value);
  const [first = null] = value;
  return value.length > 1 || (Array.isArray(first) ? first.length > 0 : toBoolean(first));
}

/** Returns null if the value is not a number. */
export function tryNumber(value: Value): number | null {
  if (isKind(value, 'enum')) return value.number;
  if (typeof value !== 'string') return typeof value === 'object' && value !== null ? null : Number(value);
  return /^(?:[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?|0x[\da-f]+)?$/i.test(value.trim())
    ? Number(value)
    : null;
}

export const conversionError = (value: Value, type: string) =>
  createError('conversion', { text: toText(value, true).slice(0, 80), type });

export function toNumber(value: Value): number {
  const number = tryNumber(value);
  if (number === null) throw conversionError(value, 'Double');
  return number;
}

/** Rounds halves to the even neighbor, as .NET does. */
export function roundToEven(value: number): number {
  const rounded = Math.round(value);
  return Math.abs(value % 1) === 0.5 && rounded % 2 !== 0 ? rounded - 1 : rounded;
}

export function toInteger(value: Value, min = -0x80000000, max = 0x7fffffff): number {
  const integer = roundToEven(tryNumber(value) ?? Number.NaN);
  if (!(integer >= min && integer <= max)) throw conversionError(value, 'Int32');
  return integer + 0;
}

const typeAliases = new Map(
  Object.entries({
    int: 'int32',
    long: 'int64',
    bool: 'boolean',
    float: 'double',
    decimal: 'double',
    switch: 'boolean',
  }),
);

/** Returns a type's short name in lowercase, such as `int32` for `[int]` or `[System.Int32]`. */
export function normalizeType(typed: string): string {
  const name = typed
    .toLowerCase()
    .replace(
      /^(?:system\.)?(?:collections\.(?:generic\.)?|management\.automation\.|security\.|microsoft\.failoverclusters\.powershell\.)?/,
      '',
    );
  return typeAliases.get(name) ?? name.replace(/^list\[.*]$/, 'list');
}

const requireType = (type: string) => (value: Value) => {
  if (value !== null && getTypeName(value) !== type) throw conversionError(value, type);
  return value;
};

function toGrowingList(value: Value, type: 'ArrayList' | 'List'): Value {
  const list = value === null ? [] : [...toList(value)];
  listTypes.set(list, type);
  return list;
}

const toCustomObject = (hash: PsHash): PsObject =>
  new PsObject(
    CUSTOM_OBJECT,
    hash.list().map(([key, value]) => [toText(key), hash.hasNoOutput(key) ? undefined : value]),
  );

/** No simulated command creates a value of such a type, but a parameter can declare it and stay null. */
const requireNull = (type: string) => (value: Value) => {
  if (value !== null) throw notSimulated(`[${type}]`);
  return value;
};

const converters = new Map<string, (value: Value) => Value>(
  Object.entries({
    string: (value: Value) => toText(value),
    int32: (value: Value) => toInteger(value),
    uint32: (value: Value) => toInteger(value, 0, 0xffffffff),
    int64: (value: Value) => toInteger(value, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
    double: toNumber,
    boolean: toBoolean,
    array: (value: Value) => (value === null || Array.isArray(value) ? value : [value]),
    arraylist: (value: Value) => toGrowingList(value, 'ArrayList'),
    list: (value: Value) => toGrowingList(value, 'List'),
    datetime: (value: Value) => (isKind(value, 'date') ? value : parseDate(toText(value))),
    hashtable: requireType('Hashtable'),
    ordered(value: Value) {
      if (!isKind(value, 'hash')) throw conversionError(value, 'OrderedDictionary');
      return Object.assign(value, { isOrdered: true });
    },
    scriptblock: requireType('ScriptBlock'),
    pscustomobject: (value: Value) => (isKind(value, 'hash') ? toCustomObject(value) : value),
    pscredential: requireNull('PSCredential'),
    securestring: requireNull('SecureString'),
    cimsession: requireNull('CimSession'),
    cluster: requireType('Cluster'),
    clusternode: requireType('ClusterNode'),
    clustergroup: requireType('ClusterGroup'),
    clusterresource: requireType('ClusterResource'),
    psobject: (value: Value) => value,
    object: (value: Value) => value,
    void: () => null,
  }),
);

export function convertTo(typed: string, value: Value): Value {
  if (typed.endsWith('[]'))
    return value === null ? null : toList(value).map((item) => convertTo(typed.slice(0, -2), item));
  const convert = converters.get(normalizeType(typed));
  if (convert === undefined) throw notSimulated(`[${typed}]`);
  return convert(value);
}

export function isOfType(value: Value, typed: string): boolean {
  const type = normalizeType(typed);
  if (type === 'array' || type === 'object[]') return getTypeName(value) === 'Object[]';
  if (!converters.has(type) || ['int64', 'uint32', 'psobject', 'ordered'].includes(type))
    throw notSimulated(`-is [${typed}]`);
  return value !== null && (type === 'object' || sameName(getTypeName(value), type));
}
