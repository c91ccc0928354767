import { DatabaseDamagedError } from './storage-error.ts';

declare const content: unique symbol;

/** The text of a column that holds a value as JSON. */
export type Json<Value> = string & { readonly [content]: Value };

export const toJson = <Value>(value: Value) => JSON.stringify(value) as Json<Value>;

export function fromJson<Value>(text: Json<Value>): Value {
  try {
    return JSON.parse(text);
  } catch {
    // The parser's message quotes the text, which can contain a name.
    throw new DatabaseDamagedError('A stored value cannot be read.');
  }
}
