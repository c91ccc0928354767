import type { StoredProperty, World } from '#domain';
import {
  type ClusterObjectRef,
  listStoredProperties,
  type StoredPropertyChange,
  sameName,
} from '#domain/selectors';
import { err, ok, type Result } from '#kernel';
import type { ProgramResponse } from '../prompt-types.ts';
import { messageLine, systemErrorResponse } from '../responses.ts';
import { splitList, splitOnce, stripQuotes } from '../tokens.ts';
import { getOptionValueAndArgs, hasOption, type SubcommandCall } from './options.ts';
import {
  type ClusterPropertyValue,
  joinPropertyWords,
  maxDword,
  type PropertyFormat,
  propertyFormats,
  splitFormatSuffix,
} from './property-values.ts';

export type PropertyScope = StoredProperty['scope'];

/** The ID of the option that reads and writes each scope. */
export const optionByScope = { common: 'prop', private: 'priv' } as const;

export const propertyScopes: readonly PropertyScope[] = ['common', 'private'];

/** A property that maps to a field of the world. Setting it produces a `Patch` of engine command fields. */
export interface FieldProperty<Row, Patch> {
  readonly name: string;
  readonly format: PropertyFormat;
  readonly read: (world: World, row: Row) => ClusterPropertyValue;
  /** Converts a new value to a patch, or to null if it is out of range. Omitted for read-only properties. */
  readonly write?: (value: never) => Patch | null;
  /** The default value, which `/usedefault` restores. */
  readonly usual?: ClusterPropertyValue;
}

/** A property whose value is kept in the cluster's list of stored properties. */
export interface StoredPropertySpec {
  readonly name: string;
  readonly format: PropertyFormat;
  readonly usual: ClusterPropertyValue;
  /** The maximum value of a DWORD. */
  readonly high?: number;
  /** The scope that holds the value, for a property that is listed in both scopes. */
  readonly scope?: PropertyScope;
}

/** A cluster object property as exposed by cluster.exe. */
export type PropertySpec<Row, Patch> = FieldProperty<Row, Patch> | StoredPropertySpec;

/** A cluster object and the properties that its type defines. */
export interface PropertyTable<Row, Patch> {
  readonly object: ClusterObjectRef;
  readonly common: readonly PropertySpec<Row, Patch>[];
  readonly private: readonly PropertySpec<Row, Patch>[];
}

/** The changes that the arguments of `/prop` and `/priv` request. */
export interface PropertyChanges<Patch> {
  readonly patches: readonly Patch[];
  readonly stored: readonly StoredPropertyChange[];
  /** The names of the changed properties, except for user-defined ones. */
  readonly names: readonly string[];
}

export const storedDword = (name: string, usual: number, high = maxDword): StoredPropertySpec => ({
  name,
  format: 'dword',
  usual,
  high,
});

export const storedString = (name: string): StoredPropertySpec => ({ name, format: 'string', usual: '' });

export function findStoredValue(
  world: World,
  object: ClusterObjectRef,
  scope: PropertyScope,
  name: string,
): ClusterPropertyValue | undefined {
  return listStoredProperties(world, object).find((one) => one.scope === scope && sameName(one.name, name))
    ?.value;
}

/** Returns the properties in a scope: those of the object's type, followed by the user-defined ones. */
export function listPropertySpecs<Row, Patch>(
  world: World,
  table: PropertyTable<Row, Patch>,
  scope: PropertyScope,
): readonly PropertySpec<Row, Patch>[] {
  const known = table[scope];
  if (scope === 'common') return known;
  const userDefined = listStoredProperties(world, table.object).filter(
    (one) => one.scope === scope && !known.some(({ name }) => sameName(name, one.name)),
  );
  return [...known, ...userDefined.map(({ name, format }) => ({ name, format, usual: '' }))];
}

/** Returns the arguments of `/prop` or `/priv`. The value is null for a name without an equals sign. */
export function listPropertyArgs(
  call: SubcommandCall,
  scope: PropertyScope,
): readonly (readonly [name: string, value: string | null])[] {
  return joinPropertyWords(getOptionValueAndArgs(call, optionByScope[scope])).flatMap((word) => {
    const [head, tail] = splitOnce(word, '=');
    const names = tail === null ? splitList(head) : [stripQuotes(head).trim()];
    return names.map((name) => [name, tail] as const);
  });
}

/** Whether the command line sets properties instead of displaying them. */
export function setsProperties(call: SubcommandCall): boolean {
  const args = propertyScopes.flatMap((scope) => listPropertyArgs(call, scope));
  return hasOption(call, 'useDefault') || args.some(([, value]) => value !== null);
}

/** Parses `Name=value[:FORMAT]` arguments, or the names that precede `/usedefault` (C-9). */
export function parsePropertyChanges<Row, Patch>(
  call: SubcommandCall,
  table: PropertyTable<Row, Patch>,
): Result<PropertyChanges<Patch>, ProgramResponse> {
  const patches: Patch[] = [];
  const stored: StoredPropertyChange[] = [];
  const names: string[] = [];
  for (const scope of propertyScopes)
    for (const [name, value] of listPropertyArgs(call, scope)) {
      const known = table[scope].find((one) => sameName(one.name, name));
      if (known === undefined && scope === 'common') return invalid('unknown', name);
      if ((value === null) !== hasOption(call, 'useDefault'))
        return invalid(value === null ? 'noValue' : 'valueAndDefault', name);
      if (known !== undefined) names.push(known.name);
      const tail = value?.toLowerCase() === 'usedefault' ? null : value;
      if (known !== undefined && 'read' in known) {
        const patch = parseFieldAssignment(known, tail);
        if (!patch.ok) return patch;
        patches.push(patch.value);
        continue;
      }
      const exists =
        known !== undefined || findStoredValue(call.world, table.object, scope, name) !== undefined;
      if (tail === null && !exists) return invalid('unknown', name);
      const spec = known ?? describeUserDefined(call.world, table.object, name, tail);
      const change = parseStoredAssignment(call.world, table.object, spec.scope ?? scope, spec, tail);
      if (!change.ok) return change;
      stored.push(change.value);
    }
  return ok({ patches, stored, names });
}

function invalid(
  key: 'unknown' | 'noValue' | 'valueAndDefault' | 'noDefault' | 'outOfRange',
  name: string,
  value = '',
) {
  return err(systemErrorResponse(87, messageLine(`property.${key}`, { name, value: stripQuotes(value) })));
}

/** Without a format suffix, a user-defined property keeps its format, and a new one is a string. */
function describeUserDefined(
  world: World,
  object: ClusterObjectRef,
  name: string,
  tail: string | null,
): StoredPropertySpec {
  const before = listStoredProperties(world, object).find(
    (one) => one.scope === 'private' && sameName(one.name, name),
  );
  const format = splitFormatSuffix(tail ?? '')[1] ?? before?.format ?? 'string';
  return { name: before?.name ?? name, format, usual: '' };
}

function parseValue(
  { name, format }: Pick<StoredPropertySpec, 'name' | 'format'>,
  tail: string,
  before?: ClusterPropertyValue,
): Result<ClusterPropertyValue, ProgramResponse> {
  const [text, typed = format] = splitFormatSuffix(tail);
  const params = { name, value: stripQuotes(text), format: format.toUpperCase() };
  if (typed !== format && !(typed === 'expandString' && format === 'string'))
    return err(systemErrorResponse(5895, messageLine('property.wrongFormat', params)));
  const value = propertyFormats[format].parse(text, before);
  if (value !== null) return ok(value);
  const key = format === 'security' ? 'property.badPermissions' : 'property.notNumber';
  return err(systemErrorResponse(87, messageLine(key, params)));
}

/** A null `tail` restores the default. */
function parseFieldAssignment<Row, Patch>(
  property: FieldProperty<Row, Patch>,
  tail: string | null,
): Result<Patch, ProgramResponse> {
  const { name, write, usual } = property;
  if (write === undefined) return err(systemErrorResponse(5089, messageLine('property.readOnly', { name })));
  const value = tail === null ? ok(usual) : parseValue(property, tail);
  if (!value.ok) return value;
  if (value.value === undefined) return invalid('noDefault', name);
  const patch = write(value.value as never);
  return patch === null ? invalid('outOfRange', name, String(value.value)) : ok(patch);
}

/** A null `tail` deletes the stored value. */
function parseStoredAssignment(
  world: World,
  object: ClusterObjectRef,
  scope: PropertyScope,
  spec: StoredPropertySpec,
  tail: string | null,
): Result<StoredPropertyChange, ProgramResponse> {
  const { name, format, usual, high = maxDword } = spec;
  if (tail === null) return ok({ scope, name, format, value: null });
  const parsed = parseValue(spec, tail, findStoredValue(world, object, scope, name) ?? usual);
  if (!parsed.ok) return parsed;
  const { value } = parsed;
  if (typeof value === 'number' && value > high) return invalid('outOfRange', name, String(value));
  return ok({ scope, name, format, value });
}

/** Converts 0 or 1 to a boolean. Returns null for any other value. */
export function dwordToBoolean(value: number): boolean | null {
  return value === 0 ? false : value === 1 ? true : null;
}

/**
 * Defines the PersistentState property of a group or resource (G-11, R-45). Writing the default, the maximum
 * DWORD, unsets it. An unset property displays its effective value.
 */
export const definePersistentStateProperty = <Row>(
  read: (world: World, row: Row) => boolean,
): FieldProperty<Row, { readonly persistentState: boolean | null }> => ({
  name: 'PersistentState',
  format: 'dword',
  read: (world, row) => Number(read(world, row)),
  write: (value: number) => {
    if (value === maxDword) return { persistentState: null };
    const persistentState = dwordToBoolean(value);
    return persistentState === null ? null : { persistentState };
  },
  usual: maxDword,
});
