import { toText } from '../values/convert.ts';
import { CUSTOM_OBJECT, getSize, isKind, PsHash, PsObject, type Value } from '../values/values.ts';
import type { Runtime } from './runtime.ts';

/** Values that are nested more deeply are shared, which also ends a circular reference. */
const MAX_COPY_DEPTH = 4;

/** Serialization turns a property such as `State` or `OwnerNode` into a string. */
const flatten = (property: Value): Value =>
  isKind(property, 'enum') || (isKind(property, 'object') && property.traits.text !== undefined)
    ? toText(property)
    : property;

/** Copies a value that is sent to or from a remote session. The copy of a cluster object keeps its current state. */
export function copyValue(runtime: Runtime, value: Value, depth = 0): Value {
  if (depth > MAX_COPY_DEPTH || !(Array.isArray(value) || isKind(value, 'hash') || isKind(value, 'object')))
    return value;
  runtime.spend(getSize(value) / 10);
  const copy = (item: Value) => copyValue(runtime, item, depth + 1);
  if (Array.isArray(value)) return value.map(copy);
  if (value.kind === 'hash')
    return Object.assign(new PsHash(value.list().map(([key, item]) => [key, copy(item)])), {
      isOrdered: value.isOrdered,
    });
  value.refresh(runtime.context.world);
  const isCustom = value.type === CUSTOM_OBJECT;
  const entries = value.list().map(([key, item]) => [key, copy(isCustom ? item : flatten(item))] as const);
  const { reread, toCommands, ...traits } = value.traits;
  return new PsObject(value.type, entries, traits);
}
