import type { World } from '#domain';
import { createError, createFatalError, notSimulated } from '../messages.ts';
import { isSpace } from '../regex/characters.ts';
import { conversionError, joinTexts, toInteger, toNumber, toText, tryNumber } from './convert.ts';
import { createDate, formatDate, splitDate, splitSpan, unitsMs } from './dates.ts';
import { formatValue } from './format-strings.ts';
import { findByName } from './names.ts';
import { subtract } from './operators.ts';
import { mayHaveMember } from './real-members.ts';
import {
  CUSTOM_OBJECT,
  checkLength,
  createObject,
  emptyElements,
  fromList,
  getTypeName,
  isDictionary,
  isKind,
  listTypes,
  type PsDate,
  PsHash,
  type PsObject,
  toList,
  type Value,
} from './values.ts';

/** A method and the numbers of arguments that it accepts. If it returns undefined, it has no output. */
export type Method = readonly [min: number, max: number, call: (...args: Value[]) => Value | undefined];
type Methods = Readonly<Record<string, Method>>;

const text = (value: Value = null): string => toText(value);

/** The default for `Trim` and `Split` is all of Unicode's white space. */
function toCharacterTest(characters: readonly Value[]): (character: string) => boolean {
  const set = new Set(characters.flat().map(text).join(''));
  return (character) => (set.size === 0 ? isSpace(character.charCodeAt(0)) : set.has(character));
}

function trim(self: string, characters: readonly Value[], ends: 'start' | 'end' | 'both'): string {
  const isTrimmed = toCharacterTest(characters);
  let [from, to] = [0, self.length];
  while (ends !== 'end' && from < to && isTrimmed(self.charAt(from))) from += 1;
  while (ends !== 'start' && from < to && isTrimmed(self.charAt(to - 1))) to -= 1;
  return self.slice(from, to);
}

/** In .NET Framework, each character of the argument is a separator. */
function splitAtCharacters(self: string, separators: readonly Value[]): string[] {
  const isSeparator = toCharacterTest(separators);
  const pieces = [''];
  for (const character of self) pieces.push(isSeparator(character) ? '' : `${pieces.pop()}${character}`);
  return pieces;
}

function indexOf(self: string, part: Value, start: Value = 0): number {
  if (tryNumber(start) === null) throw notSimulated(`IndexOf(${toText(start, true)})`);
  const from = toInteger(start);
  if (from < 0 || from > self.length) throw createError('outOfRange');
  return self.indexOf(text(part), from);
}

function pad(self: string, side: 'padStart' | 'padEnd', width: Value, filler: Value = ' '): string {
  if (text(filler).length !== 1) throw conversionError(filler, 'Char');
  return self[side](checkLength(toInteger(width, 0)), text(filler));
}

function substring(self: string, start: Value = null, length?: Value): string {
  const from = toInteger(start);
  const to = length === undefined ? self.length : from + toInteger(length);
  if (from < 0 || to < from || to > self.length) throw createError('outOfRange');
  return self.slice(from, to);
}

function replaceText(self: string, old: string, replacement: string): string {
  if (old === '') throw createError('outOfRange');
  return joinTexts(self.split(old), replacement);
}

/** .NET maps each character to one other, so ß does not become SS. */
const changeCase = (self: string, change: 'toLowerCase' | 'toUpperCase'): string =>
  [...self].map((one) => (one[change]().length === one.length ? one[change]() : one)).join('');

const getStringMethods = (self: string): Methods => ({
  Contains: [1, 1, (part) => self.includes(text(part))],
  EndsWith: [1, 1, (part) => self.endsWith(text(part))],
  Equals: [1, 1, (other) => self === other],
  IndexOf: [1, 2, (part, start) => indexOf(self, part, start)],
  LastIndexOf: [1, 1, (part) => self.lastIndexOf(text(part))],
  PadLeft: [1, 2, (width, filler) => pad(self, 'padStart', width, filler)],
  PadRight: [1, 2, (width, filler) => pad(self, 'padEnd', width, filler)],
  Replace: [2, 2, (old, replacement) => replaceText(self, text(old), text(replacement))],
  Split: [0, 1, (...separators) => splitAtCharacters(self, separators)],
  StartsWith: [1, 1, (part) => self.startsWith(text(part))],
  Substring: [1, 2, (start, length) => substring(self, start, length)],
  ToCharArray: [0, 0, () => self.split('')],
  ToLower: [0, 0, () => changeCase(self, 'toLowerCase')],
  ToUpper: [0, 0, () => changeCase(self, 'toUpperCase')],
  Trim: [0, Infinity, (...characters) => trim(self, characters, 'both')],
  TrimEnd: [0, Infinity, (...characters) => trim(self, characters, 'end')],
  TrimStart: [0, Infinity, (...characters) => trim(self, characters, 'start')],
});

const getDateMethods = (self: PsDate): Methods => ({
  ...Object.fromEntries(
    Object.entries(unitsMs).map(([unit, ms]): [string, Method] => [
      `Add${unit}`,
      [1, 1, (count) => createDate(self.ms + ms * toNumber(count))],
    ]),
  ),
  Subtract: [1, 1, (other) => subtract(self, other)],
  ToLongDateString: [0, 0, () => formatDate(self, 'D')],
  ToLongTimeString: [0, 0, () => formatDate(self, 'T')],
  ToShortDateString: [0, 0, () => formatDate(self, 'd')],
  ToShortTimeString: [0, 0, () => formatDate(self, 't')],
});

const toEntry = ([key, value]: readonly [Value, Value]) =>
  createObject(
    'DictionaryEntry',
    { Name: key, Key: key, Value: value },
    { view: ['Name', 'Value'], widths: [30] },
  );

export const listEntries = (hash: PsHash): Value[] => hash.enumerate().map(toEntry);

export function toKey(value: Value): Value {
  if (value === null) throw createError('nullKey');
  return value;
}

/** Returns the key to which an index refers, or undefined for a position that does not exist. */
export const findIndexedKey = (hash: PsHash, index: Value): Value | undefined =>
  hash.isOrdered && typeof index === 'number' ? hash.list()[index]?.[0] : toKey(index);

export function addEntry(hash: PsHash, key: Value, value: Value | undefined): undefined {
  if (hash.get(toKey(key)) !== undefined) throw createError('duplicateKey', { name: toText(key) });
  hash.set(key, value);
}

const getHashMethods = (self: PsHash): Methods => ({
  Add: [2, 2, (key, value) => addEntry(self, key, value)],
  Clone: [0, 0, () => new PsHash(self.list())],
  Contains: [1, 1, (key) => self.get(toKey(key)) !== undefined],
  ContainsKey: [1, 1, (key) => self.get(toKey(key)) !== undefined],
  ContainsValue: [1, 1, (value) => self.list().some(([, one]) => one === value)],
  GetEnumerator: [0, 0, () => listEntries(self)],
  Remove: [1, 1, (key) => void self.delete(toKey(key))],
});

function getArrayMethods(self: Value[]): Methods {
  const type = listTypes.get(self);
  const change = (apply: () => void, result?: Value) => {
    if (type === undefined) throw createError('fixedSize');
    apply();
    return result;
  };
  const add = (item: Value) =>
    change(() => checkLength(self.push(item)), type === 'ArrayList' ? self.length : undefined);
  const remove = (index: number) =>
    change(() => index >= 0 && self.splice(index, 1), type === 'List' ? index >= 0 : undefined);
  return {
    Add: [1, 1, add],
    Contains: [1, 1, (item) => self.includes(item)],
    IndexOf: [1, 1, (item) => self.indexOf(item)],
    Remove: [1, 1, (item) => remove(self.indexOf(item))],
  };
}

function getType(self: Value): Value {
  if (getTypeName(self) === 'Exception') throw notSimulated('Exception.GetType()');
  return createObject('RuntimeType', { Name: getTypeName(self) });
}

export function getMethods(self: Value): Methods {
  const hasFormats =
    typeof self === 'number' || (['date', 'span', 'enum'] as const).some((kind) => isKind(self, kind));
  const common: Methods = {
    GetType: [0, 0, () => getType(self)],
    ToString: [0, hasFormats ? 1 : 0, (format) => formatValue(self, text(format))],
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
  if (method === undefined || args.length < method[0] || args.length > method[1])
    throw createFatalError('method', { name, number: args.length });
  return method[2](...args);
}

/** Calls a method. An array passes an unknown one on to its elements. */
export function callMethod(self: Value, name: string, args: readonly Value[]): Value | undefined {
  if (self === null) throw createError('nullMethod', { name });
  const method = findByName(getMethods(self), name);
  if (method !== undefined || !Array.isArray(self)) return callWith(method, name, args);
  return fromList(self.flatMap((item) => callWith(findByName(getMethods(item), name), name, args) ?? []));
}

/** Returns a value's own properties. Those of a hash table do not include its entries. */
export function getProperties(world: World, self: Value): PsObject {
  const from = (properties: Readonly<Record<string, Value>>) => createObject(getTypeName(self), properties);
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
    Keys: self.enumerate().map(([key]) => key),
    Values: self.enumerate().map(([, value]) => value),
  });
}

const isCount = (name: string): boolean => /^(?:count|length)$/i.test(name);

/** Returns undefined if the real type has no such property. Throws if it has one that is not simulated. */
export function findProperty(world: World, self: Value, name: string): Value | undefined {
  if (self === null) return undefined;
  if (isKind(self, 'text')) throw createFatalError('formattedInput');
  const entry = isKind(self, 'hash') ? self.get(name) : undefined;
  if (entry !== undefined) return entry;
  const properties = getProperties(world, self);
  const value = properties.get(name);
  if (value !== undefined) return value;
  const type = isKind(self, 'enum') ? 'Enum' : getTypeName(self);
  const isReal = mayHaveMember(type, name) || findByName(getMethods(self), name) !== undefined;
  if (!isReal || (isCount(name) && !(type === 'FileInfo' && /^length$/i.test(name)))) return undefined;
  const names = properties.list().map(([key]) => key);
  throw createFatalError('property', { name, names: names.join(', ') || 'Count' });
}

/** Reads a property. An array passes an unknown one on to its elements. */
export function readProperty(world: World, self: Value, name: string): Value {
  if (Array.isArray(self) && isCount(name)) return self.length;
  const own = findProperty(world, self, name);
  if (own !== undefined) return own;
  const isCustom = (value: Value) => getTypeName(value) === CUSTOM_OBJECT;
  // In Windows PowerShell, every value but a custom object has a count.
  if (!Array.isArray(self)) return isCount(name) && !isCustom(self) ? Number(self !== null) : null;
  // Of the elements that lack the property, only custom objects contribute a null.
  const values = self.flat().flatMap((item) => {
    const value = findProperty(world, item, name);
    return value === undefined && !isCustom(item) ? [] : [value ?? null];
  });
  checkLength(values.reduce<number>((sum, value) => sum + toList(value).length, 0));
  return fromList(values.flat());
}

/** Returns undefined for an element that holds the result of a command without output. */
export function readIndex(self: Value, index: Value): Value | undefined {
  if (self === null) throw createError('nullIndex');
  const items = typeof self === 'string' ? self : toList(self);
  const read = (key: Value) =>
    isKind(self, 'hash') ? self.get(findIndexedKey(self, key) ?? null) : items.at(toInteger(key));
  if (Array.isArray(index)) return index.map(read).filter((value) => value !== undefined);
  const isEmpty = Array.isArray(self)
    ? emptyElements.get(self)?.has(toInteger(index) + (toInteger(index) < 0 ? self.length : 0))
    : isKind(self, 'hash') && self.hasNoOutput(index);
  return isEmpty ? undefined : (read(index) ?? null);
}

/** Reads a property, or an entry whose key need not be a string. Like `readIndex`, it can return undefined. */
export function readMember(world: World, self: Value, name: Value): Value | undefined {
  if (isDictionary(self) && self.hasNoOutput(name)) return undefined;
  if (isKind(self, 'hash') && typeof name !== 'string') return self.get(name) ?? null;
  return readProperty(world, self, toText(name));
}
