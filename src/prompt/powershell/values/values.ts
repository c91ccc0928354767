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

/** Named values in the order of their insertion. The names are not case-sensitive. */
class Dictionary {
  private readonly entries = new Map<string, readonly [key: string | number, value: Value]>();

  constructor(entries: Iterable<readonly [string | number, Value]> = []) {
    for (const [key, value] of entries) this.set(key, value);
  }

  get size(): number {
    return this.entries.size;
  }

  get(key: string | number): Value | undefined {
    return this.entries.get(String(key).toLowerCase())?.[1];
  }

  /** Returns a key in the spelling with which it was added. */
  findKey(key: string | number): string | number | undefined {
    return this.entries.get(String(key).toLowerCase())?.[0];
  }

  set(key: string | number, value: Value): void {
    this.entries.set(String(key).toLowerCase(), [this.findKey(key) ?? key, value]);
  }

  delete(key: string | number): void {
    this.entries.delete(String(key).toLowerCase());
  }

  list(): readonly (readonly [key: string | number, value: Value])[] {
    return [...this.entries.values()];
  }
}

export class PsHash extends Dictionary {
  readonly kind = 'hash';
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
  /** Returns the engine command that assigns a property. Throws if it is read-only. */
  readonly toCommand?: (property: string, value: Value) => Command;
}

export const CUSTOM_OBJECT = 'PSCustomObject';

export class PsObject extends Dictionary {
  readonly kind = 'object';
  readonly type: string;
  readonly traits: ObjectTraits;
  private readIn: World | undefined;

  constructor(type: string, entries: Iterable<readonly [string | number, Value]>, traits: ObjectTraits = {}) {
    super(entries);
    this.type = type;
    this.traits = traits;
  }

  refresh(world: World): this {
    if (this.readIn !== world)
      for (const [name, value] of Object.entries(this.traits.reread?.(world) ?? {})) this.set(name, value);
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

/** The arrays that can grow, with the name of their type. */
export const listTypes = new WeakMap<Value[], 'ArrayList' | 'List'>();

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
  return value instanceof Dictionary ? 1 + 8 * value.size : 1;
}

/** Estimates the memory of all values that can be reached from these. */
export function measureMemory(roots: readonly Value[]): number {
  const reached = new Set(roots);
  let total = 0;
  for (const value of reached) {
    total += getSize(value);
    const inner = value instanceof Dictionary ? value.list().flat() : Array.isArray(value) ? value : [];
    for (const one of inner) if (typeof one !== 'number') reached.add(one);
  }
  return total;
}
