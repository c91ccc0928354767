import { hasWildcard } from '../files/paths.ts';
import { createError, notSimulated } from './messages.ts';
import { type Context, collect, runWithItem } from './runtime/context.ts';
import type { Task } from './runtime/runtime.ts';
import { toText } from './values/convert.ts';
import { formatValue } from './values/format-strings.ts';
import { findProperty, getProperties, readProperty } from './values/members.ts';
import { isLike } from './values/patterns.ts';
import { CUSTOM_OBJECT, fromList, isKind, PsObject, type Value } from './values/values.ts';

/** Reads an option of a calculated property, whose key can be shortened. */
export const findOption = (selector: Value, ...names: readonly string[]): Value | undefined =>
  isKind(selector, 'hash')
    ? selector.list().find(([key]) => names.some((name) => name.startsWith(toText(key).toLowerCase())))?.[1]
    : undefined;

/** Evaluates a property name, a script block or a calculated property for an object. */
export function* select(context: Context, selector: Value, object: Value): Task<Value> {
  return (yield* selectOutput(context, selector, object)) ?? null;
}

/** Returns undefined for a script block without output. */
function* selectOutput(context: Context, selector: Value, object: Value): Task<Value | undefined> {
  const expression = isKind(selector, 'hash') ? findOption(selector, 'expression') : selector;
  if (expression === undefined) throw createError('missingValue', { name: 'Expression' });
  yield* context.runtime.step(context.scope);
  if (typeof expression === 'string' && hasWildcard(expression))
    throw notSimulated(`-Property ${expression}`);
  if (!isKind(expression, 'block'))
    return readProperty(context.runtime.context.world, object, toText(expression));
  const values = yield* collect(context, (inner) => runWithItem(inner, expression.block, object));
  return values.length === 0 ? undefined : fromList(values);
}

/** Whether an object lacks a property, which `select` would return as null. */
export const lacksProperty = ({ runtime }: Context, object: Value, name: string): boolean =>
  findProperty(runtime.context.world, object, name) === undefined &&
  readProperty(runtime.context.world, object, name) === null;

/** Returns an object that has only the selected properties. */
export function* selectProperties(
  context: Context,
  selectors: readonly Value[],
  object: Value,
): Task<PsObject> {
  const properties = isKind(object, 'hash') ? object : getProperties(context.runtime.context.world, object);
  const selection = new PsObject(CUSTOM_OBJECT, []);
  for (const selector of selectors) {
    if (findOption(selector, 'width', 'alignment') !== undefined) throw notSimulated('@{Width; Alignment}');
    if (typeof selector === 'string' && hasWildcard(selector)) {
      for (const [name, value] of properties.list())
        if (isLike(toText(name), selector, context.runtime)) selection.set(toText(name), value);
      continue;
    }
    const name = toText(
      findOption(selector, 'name', 'label') ?? findOption(selector, 'expression') ?? selector,
    );
    const [value, format] = [
      yield* selectOutput(context, selector, object),
      findOption(selector, 'formatstring'),
    ];
    selection.set(
      typeof selector === 'string' ? toText(properties.findKey(name) ?? name) : name,
      format === undefined ? value : formatValue(value ?? null, toText(format)),
    );
  }
  return selection;
}
