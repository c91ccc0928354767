import type { World } from '#domain';
import { createError, createFatalError, notSimulated } from '../messages.ts';
import { joinTexts, toInteger, toNumber, toText } from './convert.ts';
import { createDate, formatDate, splitDate, splitSpan, unitsMs } from './dates.ts';
import { formatValue } from './format-strings.ts';
import { findByName } from './names.ts';
import { applyOperator } from './operators.ts';
import {
  CUSTOM_OBJECT,
  checkLength,
  createObject,
  fromList,
  getTypeName,
  isKind,
  listTypes,
  type PsDate,
  PsHash,
  toList,
  type Value,
} from './values.ts';

/** A method that returns undefined has no output. Its JavaScript parameters are the most that it accepts. */
export type Method = (first?: Value, second?: Value) => Value | undefined;
type Methods = Readonly<Record<string, Method>>;

const text = (value: Value = null): string => toText(value);

function trim(self: string, characters: Value | undefined, ends: 'start' | 'end' | 'both'): string {
  const set = new Set(characters === undefined ? ' \t\r\n' : toList(characters).map(text).join(''));
  let [from, to] = [0, self.length];
  while (ends !== 'end' && from < to && set.has(self.charAt(from))) from += 1;
  while (ends !== 'start' && from < to && set.has(self.charAt(to - 1))) to -= 1;
  return self.slice(from, to);
}

/** In .NET Framework, each character of the argument is a separator. */
function splitAtCharacters(self: string, separators: Value | undefined): Value {
  const set = new Set(separators === undefined ? ' \t\r\n' : toList(separators).map(text).join(''));
  const pieces = [''];
  for (const character of self) pieces.push(set.has(character) ? '' : `${pieces.pop()}${character}`);
  return pieces;
}

function substring(self: string, start: Value = null, length?: Value): string {
  const from = toInteger(start);
  const to = length === undefined ? self.length : from + toInteger(length);
  if (from < 0 || to < from || to > self.length) throw createError('outOfRange');
  return self.slice(from, to);
}

const getStringMethods = (self: string): Methods => ({
  Contains: (part) => self.includes(text(part)),
  EndsWith: (part) => self.endsWith(text(part)),
  Equals: (other) => self === other,
  IndexOf: (part, start) => self.indexOf(text(part), toInteger(start ?? 0)),
  LastIndexOf: (part) => self.lastIndexOf(text(part)),
  PadLeft: (width, filler) => self.padStart(checkLength(toInteger(width ?? 0)), text(filler ?? ' ')),
  PadRight: (width, filler) => self.padEnd(checkLength(toInteger(width ?? 0)), text(filler ?? ' ')),
  Replace(old, replacement) {
    if (text(old) === '') throw createError('outOfRange');
    return joinTexts(self.split(text(old)), text(replacement));
  },
  Split: (separators) => splitAtCharacters(self, separators),
  StartsWith: (part) => self.startsWith(text(part)),
  Substring: (start, length) => substring(self, start, length),
  ToCharArray: () => [...self],
  ToLower: () => self.toLowerCase(),
  ToUpper: () => self.toUpperCase(),
  Trim: (characters) => trim(self, characters, 'both'),
  TrimEnd: (characters) => trim(self, characters, 'end'),
  TrimStart: (characters) => trim(self, characters, 'start'),
});

const getDateMethods = (self: PsDate): Methods => ({
  ...Object.fromEntries(
    Object.entries(unitsMs).map(([unit, ms]) => [
      `Add${unit}`,
      (count?: Value) => createDate(self.ms + ms * toNumber(count ?? 0)),
    ]),
  ),
  Subtract: (other) => applyOperator('-', self, other ?? null),
  ToLongDateString: () => formatDate(self, 'D'),
  ToLongTimeString: () => formatDate(self, 'T'),
  ToShortDateString: () => formatDate(self, 'd'),
  ToShortTimeString: () => formatDate(self, 't'),
});

const toEntry = ([key, value]: readonly [string | number, Value]) =>
  createObject(
    'DictionaryEntry',
    { Name: key, Key: key, Value: value },
    { view: ['Name', 'Value'], widths: [30] },
  );

export const listEntries = (hash: PsHash): Value[] => hash.list().map(toEntry);

export const toKey = (value: Value = null): string | number =>
  typeof value === 'number' ? value : toText(value);

const getHashMethods = (self: PsHash): Methods => ({
  Add(key, value) {
    if (self.get(toKey(key)) !== undefined) throw createError('duplicateKey', { name: toKey(key) });
    return void self.set(toKey(key), value ?? null);
  },
  Clone: () => new PsHash(self.list()),
  Contains: (key) => self.get(toKey(key)) !== undefined,
  ContainsKey: (key) => self.get(toKey(key)) !== undefined,
  ContainsValue: (value) => self.list().some(([, one]) => one === value),
  GetEnumerator: () => listEntries(self),
  Remove: (key) => void self.delete(toKey(key)),
});

function getArrayMethods(self: Value[]): Methods {
  const type = listTypes.get(self);
  const change = (apply: () => void, result?: Value) => {
    if (type === undefined) throw createError('fixedSize');
    apply();
    return result;
  };
  return {
    Add: (item) =>
      change(() => checkLength(self.push(item ?? null)), type === 'ArrayList' ? self.length : undefined),
    Contains: (item) => self.includes(item ?? null),
    IndexOf: (item) => self.indexOf(item ?? null),
    Remove(item) {
      const index = self.indexOf(item ?? null);
      return change(() => index >= 0 && self.splice(index, 1), type === 'List' ? index >= 0 : undefined);
    },
  };
}

export function getMethods(self: Value): Methods {
  const common: Methods = {
    GetType() {
      if (getTypeName(self) === 'Exception') throw notSimulated('Exception.GetType()');
      return createObject('RuntimeType', { Name: getTypeName(self) });
    },
    ToString: (format) => formatValue(self, text(format)),
  };
  if (typeof self === 'string') return { ...common, ...getStringMethods(self) };
  if (Array.isArray(self)) return { ...common, ...getArrayMethods(self) };
  if (isKind(self, 'date')) return { ...common, ...getDateMethods(self) };
  return isKind(self, 'hash') ? { ...common, ...getHashMethods(self) } : common;
}

export function callWith(
  method: Method | undefined,
  name: string,
  args: readonly Value[],
): Value | undefined {
  if (method === undefined || args.length > method.length)
    throw createFatalError('method', { name, number: args.length });
  return method(args[0], args[1]);
}

/** Calls a method. An array passes an unknown one on to its elements. */
export function callMethod(self: Value, name: string, args: readonly Value[]): Value | undefined {
  if (self === null) throw createError('nullMethod', { name });
  const method = findByName(getMethods(self), name);
  if (method !== undefined || !Array.isArray(self)) return callWith(method, name, args);
  return fromList(self.flatMap((item) => callWith(findByName(getMethods(item), name), name, args) ?? []));
}

/** Returns a value's own properties. Those of a hash table do not include its entries. */
export function getProperties(world: World, self: Value): Pick<PsHash, 'get' | 'findKey' | 'list'> {
  const from = (properties: Readonly<Record<string, Value>>) => new PsHash(Object.entries(properties));
  if (isKind(self, 'object')) return self.refresh(world);
  if (typeof self === 'string' || Array.isArray(self)) return from({ Length: self.length });
  if (isKind(self, 'enum')) return from({ value__: self.number });
  if (isKind(self, 'date'))
    return from({
      ...splitDate(self),
      DateTime: formatDate(self, 'F'),
      Date: createDate(Math.floor(self.ms / unitsMs.Days) * unitsMs.Days),
    });
  if (isKind(self, 'span')) {
    const totals = Object.entries(unitsMs).map(([unit, ms]) => [`Total${unit}`, self.ms / ms]);
    return from({ ...splitSpan(self), ...Object.fromEntries(totals) });
  }
  if (!isKind(self, 'hash')) return from({});
  return from({
    Count: self.size,
    Keys: self.list().map(([key]) => key),
    Values: self.list().map(([, value]) => value),
  });
}

function findProperty(world: World, self: Value, name: string): Value | undefined {
  const entry = isKind(self, 'hash') ? self.get(name) : undefined;
  if (entry !== undefined) return entry;
  const value = getProperties(world, self).get(name);
  if (value !== undefined || self === null || isKind(self, 'hash') || getTypeName(self) === CUSTOM_OBJECT)
    return value;
  if (isKind(self, 'text')) throw createFatalError('formattedInput');
  if (/^(count|length)$/i.test(name)) return undefined;
  // PowerShell would return null, but the real type may have a property that is not simulated.
  const names = getProperties(world, self)
    .list()
    .map(([key]) => key);
  throw createFatalError('property', { name, names: names.join(', ') || 'Count' });
}

/** Reads a property. An array passes an unknown one on to its elements. */
export function readProperty(world: World, self: Value, name: string): Value {
  const isCount = /^(count|length)$/i.test(name);
  if (!Array.isArray(self)) {
    const value = findProperty(world, self, name);
    // In Windows PowerShell, every value but a custom object has a count.
    const hasCount = isCount && getTypeName(self) !== CUSTOM_OBJECT;
    return value === undefined && hasCount ? Number(self !== null) : (value ?? null);
  }
  if (isCount) return self.length;
  const values = self
    .flat()
    .flatMap((item) => (item === null ? [] : [findProperty(world, item, name) ?? null]));
  checkLength(values.reduce<number>((sum, value) => sum + toList(value).length, 0));
  return fromList(values.flat());
}

export function readIndex(self: Value, index: Value): Value {
  if (self === null) throw createError('nullIndex');
  const items = typeof self === 'string' ? self : toList(self);
  const read = (key: Value) => (isKind(self, 'hash') ? self.get(toKey(key)) : items.at(toInteger(key)));
  if (!Array.isArray(index)) return read(index) ?? null;
  return index.map(read).filter((value) => value !== undefined);
}
