declare const content: unique symbol;

/** The text of a column that holds a value as JSON. */
export type Json<Value> = string & { readonly [content]: Value };

export const toJson = <Value>(value: Value) => JSON.stringify(value) as Json<Value>;

export const fromJson = <Value>(text: Json<Value>): Value => JSON.parse(text);
