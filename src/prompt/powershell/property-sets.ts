// Reads and writes the properties of cluster objects, through the same specs that cluster.exe uses.
import type { Command, StoredProperty, World } from '#domain';
import { type ClusterObjectRef, type StoredPropertyChange, sameName } from '#domain/selectors';
import {
  findStoredValue,
  listPropertySpecs,
  type PropertyScope,
  type PropertySpec,
} from '../cluster/properties.ts';
import { type CommandFields, mergePatches, storeCommands } from '../cluster/property-commands.ts';
import { type ClusterPropertyValue, maxDword, type PropertyFormat } from '../cluster/property-values.ts';
import { tryBuildCommand } from '../responses.ts';
import { createError, createFatalError } from './messages.ts';
import { toText, tryNumber } from './values/convert.ts';
import { toList, type Value } from './values/values.ts';

/** `high` limits a DWORD that maps to a field of the world, as it does for a stored one. */
export type Spec<Row, Patch> = PropertySpec<Row, Patch> & { readonly high?: number };

export interface PropertySet<Row, Patch> {
  readonly toRef: (row: Row) => ClusterObjectRef;
  readonly common: readonly Spec<Row, Patch>[];
  readonly listPrivate?: (row: Row) => readonly Spec<Row, Patch>[];
  /** Returns the row as the cluster database has it, if that can differ from the running object. */
  readonly toStoredRow?: <R extends Row>(row: R) => R;
  readonly toCommands?: (patch: Patch, row: Row, world: World) => readonly CommandFields[];
}

export interface Property extends Pick<StoredProperty, 'name' | 'format'> {
  readonly value: Value;
  readonly isReadOnly: boolean;
  /** Whether an administrator created the property. */
  readonly isCustom: boolean;
  /** Whether the value is kept in the cluster's list of stored properties. */
  readonly isStored: boolean;
}

/** A new value for a property. Undefined deletes a stored value. */
export type Assignment = readonly [name: string, value: Value | undefined];

/** The common or private properties of one object. */
export interface Properties {
  readonly list: readonly Property[];
  /** A name that is not in the list creates a property. */
  readonly toCommands: (assignments: readonly Assignment[]) => readonly Command[];
}

export const isWritable = <Row, Patch>(spec: Spec<Row, Patch>): boolean =>
  !('read' in spec) || spec.write !== undefined;

function convert(
  { format, high = maxDword }: { format: PropertyFormat; high?: number },
  value: Value,
): ClusterPropertyValue {
  if (format === 'multiString') return toList(value).flatMap((item) => toText(item) || []);
  if (format !== 'dword') return toText(value);
  const number = value === null || value === '' ? null : tryNumber(value);
  if (number === null || !Number.isInteger(number) || number < 0 || number > high)
    throw createError('invalidNumber', { text: toText(value), max: String(high) }, 87);
  return number;
}

const inferFormat = (value: Value = null): PropertyFormat =>
  Array.isArray(value)
    ? 'multiString'
    : typeof value === 'number' || typeof value === 'boolean'
      ? 'dword'
      : 'string';

export function buildCommand(fields: CommandFields): Command {
  const command = tryBuildCommand(fields);
  if (command === null) throw createError('outOfRange', {}, 87);
  return command;
}

export function bindProperties<Row, Patch>(
  world: World,
  set: PropertySet<Row, Patch>,
  row: Row,
  scope: PropertyScope,
): Properties {
  const object = set.toRef(row);
  const known = scope === 'common' ? set.common : (set.listPrivate?.(row) ?? []);
  const specs = listPropertySpecs(world, { object, common: known, private: known }, scope);
  const list = specs.map((spec): Property => {
    const { name, format } = spec;
    const value =
      'read' in spec
        ? spec.read(world, set.toStoredRow?.(row) ?? row)
        : (findStoredValue(world, object, scope, name) ?? spec.usual);
    return {
      name,
      format,
      value: typeof value === 'object' ? [...value] : value,
      isReadOnly: !isWritable(spec),
      isCustom: !known.includes(spec),
      isStored: !('read' in spec),
    };
  });
  function toCommands(assignments: readonly Assignment[]): readonly Command[] {
    const patches: Patch[] = [];
    const stored: StoredPropertyChange[] = [];
    for (const [typed, value] of assignments) {
      const spec = specs.find(({ name }) => sameName(name, typed)) ?? {
        name: typed,
        format: inferFormat(value),
        usual: '',
      };
      const { name, format } = spec;
      if (!('read' in spec))
        stored.push({ scope, name, format, value: value === undefined ? null : convert(spec, value) });
      else if (spec.write === undefined || value === undefined) throw createFatalError('readOnly');
      else {
        const patch = spec.write(convert(spec, value) as never);
        if (patch === null) throw createError('invalidProperty', { name, text: toText(value) }, 87);
        patches.push(patch);
      }
    }
    const changes = patches.length === 0 ? [] : (set.toCommands?.(mergePatches(patches), row, world) ?? []);
    return [...changes, ...storeCommands(object, stored)].map(buildCommand);
  }
  return { list, toCommands };
}
