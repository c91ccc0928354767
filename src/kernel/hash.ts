/** Caches the serialized form of immutable items. */
const serializationCache = new WeakMap<object, string>();

/** Serializes an item of an append-only list. Calling this in advance spreads out the work of the next hash. */
export function serializeCached(item: object): string {
  const cached = serializationCache.get(item);
  if (cached !== undefined) return cached;
  const text = serializeCanonical(item);
  serializationCache.set(item, text);
  return text;
}

function writeValue(value: unknown, out: string[], appendOnlyList?: readonly object[]): void {
  if (Array.isArray(value)) {
    out.push('[');
    for (const item of value) {
      if (value === appendOnlyList) out.push(serializeCached(item));
      else writeValue(item, out, appendOnlyList);
      out.push(',');
    }
    out.push(']');
  } else if (typeof value === 'object' && value !== null) {
    out.push('{');
    for (const key of Object.keys(value).sort()) {
      const member = (value as Record<string, unknown>)[key];
      if (member === undefined) continue;
      out.push(JSON.stringify(key), ':');
      writeValue(member, out, appendOnlyList);
      out.push(',');
    }
    out.push('}');
  } else out.push(JSON.stringify(value) ?? 'null');
}

/**
 * Serializes a value to JSON-like text with sorted keys and no undefined members. Equal values produce
 * identical text on every platform.
 */
export function serializeCanonical(value: unknown, appendOnlyList?: readonly object[]): string {
  const out: string[] = [];
  writeValue(value, out, appendOnlyList);
  return out.join('');
}

/**
 * Hashes a plain value to 16 hex digits, using cyrb53 without truncation to 53 bits. Not cryptographically
 * secure.
 * `appendOnlyList` is an array inside the value whose items never change, so their serialized form is cached.
 */
export function hashOf(value: unknown, appendOnlyList?: readonly object[]): string {
  return digestOf(absorb(INITIAL_STATE, serializeCanonical(value, appendOnlyList)));
}

type HashState = readonly [a: number, b: number];

const INITIAL_STATE: HashState = [0xdeadbeef, 0x41c6ce57];

function absorb(state: HashState, text: string): HashState {
  let a = state[0] | 0;
  let b = state[1] | 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    a = Math.imul(a ^ unit, 2654435761);
    b = Math.imul(b ^ unit, 1597334677);
  }
  return [a, b];
}

function digestOf(state: HashState): string {
  let [a, b] = state;
  a = Math.imul(a ^ (a >>> 16), 2246822507) ^ Math.imul(b ^ (b >>> 13), 3266489909);
  b = Math.imul(b ^ (b >>> 16), 2246822507) ^ Math.imul(a ^ (a >>> 13), 3266489909);
  return (a >>> 0).toString(16).padStart(8, '0') + (b >>> 0).toString(16).padStart(8, '0');
}

interface HashedMember {
  readonly value: unknown;
  readonly length: number;
  readonly text: string;
  readonly before: HashState;
  readonly after: HashState;
}

const OBJECT_START = absorb(INITIAL_STATE, '{');

/**
 * Computes `hashOf` for successive versions of an object, and reuses the work for unchanged members. Members
 * must not be modified in place, except that an array may grow.
 */
export class IncrementalHasher {
  private readonly members = new Map<string, HashedMember>();

  hash(object: object, appendOnlyList?: readonly object[]): string {
    let state = OBJECT_START;
    for (const key of Object.keys(object).sort()) {
      const value = (object as Record<string, unknown>)[key];
      if (value === undefined) continue;
      const length = Array.isArray(value) ? value.length : 0;
      const cached = this.members.get(key);
      const isUnchanged = cached?.value === value && cached.length === length;
      const text = isUnchanged
        ? cached.text
        : `${JSON.stringify(key)}:${serializeCanonical(value, appendOnlyList)},`;
      const after = isUnchanged && cached.before === state ? cached.after : absorb(state, text);
      this.members.set(key, { value, length, text, before: state, after });
      state = after;
    }
    return digestOf(absorb(state, '}'));
  }
}
