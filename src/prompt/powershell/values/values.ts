// A script reaches only these values, and their members are looked up in maps, never on a JavaScript object.
import type { Command, World } from '#domain';
import type { PromptOutputItem } from '../../prompt-types.ts';
import { createFatalError } from '../messages.ts';
import type { Block } from '../syntax/ast.ts';

export type Value =
  | null
  | boolean
  | number
  | string
  | Value[]
  | PsHash
  | PsObject
  | PsEnum
  | PsDate
  | PsTimeSpan
  | PsBlock
  | PsType
  | PsText;

/** Keys of different types differ, so `1` is not `'1'`. A cluster object equals every other view of itself. */
function identify(key: Value): unknown {
  if (typeof key === 'string') return `String ${key.toLowerCase()}`;
  if (isKind(key, 'date') || isKind(key, 'span')) return `${key.kind} ${key.ms}`;
  return isKind(key, 'object') && key.traits.reread ? `${key.type} ${key.traits.text}` : key;
}

/** The value is undefined if it came from a command without output. Unlike `$null`, that is not piped. */
type Entry<Key> = readonly [key: Key, value: Value | undefined];

/** Values in the order of their insertion. Their names are not case-sensitive. */
class Dictionary<Key extends Value> {
  private readonly entries = new Map<unknown, Entry<Key>>();

  constructor(entries: Iterable<Entry<Key>> = []) {
    for (const [key, value] of entries) this.set(key, value);
  }

  get size(): number {
    return this.entries.size;
  }

  /** Returns undefined if the key is missing. */
  get(key: Value): Value | undefined {
    const entry = this.entries.get(identify(key));
    return entry && (entry[1] ?? null);
  }

  hasNoOutput(key: Value): boolean {
    const entry = this.entries.get(identify(key));
    return entry !== undefined && entry[1] === undefined;
  }

  /** Returns a key in the spelling with which it was added. */
  findKey(key: Key): Key | undefined {
    return this.entries.get(identify(key))?.[0];
  }

  set(key: Key, value: Value | undefined): void {
    this.entries.set(identify(key), [this.findKey(key) ?? key, value]);
  }

  delete(key: Key): void {
    this.entries.delete(identify(key));
  }

  list(): readonly (readonly [key: Key, value: Value])[] {
    return [...this.entries.values()].map(([key, value]) => [key, value ?? null]);
  }
}

export class PsHash extends Dictionary<Value> {
  readonly kind = 'hash';
  /** An `[ordered]` table treats a numeric index as a position. */
  isOrdered = false;

  /** Any other table has no defined order. Reversing it exposes a script that relies on one, as Windows would. */
  enumerate() {
    return this.isOrdered ? this.list() : this.list().toReversed();
  }
}

/** How an object of a simulated type is displayed and changed. */
export interface ObjectTraits {
  /** The object as a string. */
  readonly text?: string;
  /** The properties that are displayed by default, or `text` to display the object as a string. */
  readonly view?: readonly string[] | 'text';
  /** The minimum width of each column. */
  readonly widths?: readonly number[];
  /** Reads the properties again. A cluster object always shows the current state. */
  readonly reread?: (world: World) => Readonly<Record<string, Value>> | undefined;
  /** Returns the engine commands that assign a property. Throws if it is read-only. */
  readonly toCommands?: (world: World, property: string, value: Value) => readonly Command[];
}

export const CUSTOM_OBJECT = 'PSCustomObject';

export class PsObject extends Dictionary<string> {
  readonly kind = 'object';
  readonly type: string;
  traits: ObjectTraits;
  private readIn: World | undefined;

  constructor(type: string, entries: Iterable<Entry<string>>, traits: ObjectTraits = {}) {
    super(entries);
    this.type = type;
    this.traits = traits;
  }

  refresh(world: World): this {
    const properties = this.readIn === world ? undefined : this.traits.reread?.(world);
    for (const [name, value] of Object.entries(properties ?? {})) this.set(name, value);
    if (typeof properties?.Name === 'string') this.traits = { ...this.traits, text: properties.Name };
    this.readIn = world;
    return this;
  }
}

export const createObject = (
  type: string,
  properties: Readonly<Record<string, Value>>,
  traits?: ObjectTraits,
): PsObject => new PsObject(type, Object.entries(properties), traits);

/** A member of an enumeration, such as a node's state. It is displayed by name, and compared by number. */
export interface PsEnum {
  readonly kind: 'enum';
  readonly type: string;
  readonly name: string;
  readonly number: number;
  /** The numbers of all members, by name. */
  readonly numbers: Readonly<Record<string, number>>;
}

/** A local time, in milliseconds since January 1, 1970. */
export interface PsDate {
  readonly kind: 'date';
  readonly ms: number;
}

export interface PsTimeSpan {
  readonly kind: 'span';
  readonly ms: number;
}

export interface PsBlock {
  readonly kind: 'block';
  readonly block: Block;
}

export interface PsType {
  readonly kind: 'type';
  readonly name: string;
}

/** The output of a Format cmdlet, which can only be displayed, saved or converted to text. */
export interface PsText {
  readonly kind: 'text';
  readonly output: readonly PromptOutputItem[];
}

type Structured = Extract<Value, { readonly kind: string }>;

export const isKind = <K extends Structured['kind']>(
  value: Value | undefined,
  kind: K,
): value is Extract<Structured, { readonly kind: K }> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && value.kind === kind;

export const isDictionary = (value: Value): value is PsHash | PsObject => value instanceof Dictionary;

/** The arrays that can grow, with the name of their type. */
export const listTypes = new WeakMap<Value[], 'ArrayList' | 'List'>();

/** The positions in an array that hold the result of a command without output. */
export const emptyElements = new WeakMap<readonly Value[], Set<number>>();

const typeNames = {
  hash: 'Hashtable',
  date: 'DateTime',
  span: 'TimeSpan',
  block: 'ScriptBlock',
  type: 'Type',
  text: 'FormatData',
};

export function getTypeName(value: Value): string {
  if (value === null) return 'null';
  if (typeof value === 'boolean') return 'Boolean';
  if (typeof value === 'number') return Number.isInteger(value) ? 'Int32' : 'Double';
  if (typeof value === 'string') return 'String';
  if (Array.isArray(value)) return listTypes.get(value) ?? 'Object[]';
  return value.kind === 'object' || value.kind === 'enum' ? value.type : typeNames[value.kind];
}

export const toList = (value: Value): readonly Value[] => (Array.isArray(value) ? value : [value]);

/** Returns a pipeline's output as one value. */
export const fromList = (values: Value[]): Value => (values.length > 1 ? values : (values[0] ?? null));

/** The limit on a string's characters and an array's elements. */
const MAX_LENGTH = 1_000_000;

/** Call this before creating a string or array whose length a script determines. */
export function checkLength(length: number): number {
  if (length > MAX_LENGTH) throw createFatalError('tooLarge');
  return length;
}

/** Estimates a value's memory in words, without that of the values that it contains. */
export function getSize(value: Value): number {
  if (typeof value === 'string') return 1 + value.length / 8;
  if (Array.isArray(value)) return 1 + value.length;
  return isDictionary(value) ? 1 + 8 * value.size : 1;
}

/** Estimates the memory of all values that can be reached from these. */
export function measureMemory(roots: readonly Value[]): number {
  const reached = new Set(roots);
  let total = 0;
  for (const value of reached) {
    total += getSize(value);
    const inner = isDictionary(value) ? value.list().flat() : Array.isArray(value) ? value : [];
    for (const one of inner) if (typeof one !== 'number') reached.add(one);
  }
  return total;
}
