import type { World } from '#domain';
import { err, ok, type Result } from '#kernel';
import type { ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, systemErrorResponse, tableOutput } from '../responses.ts';
import { splitList, splitOnce, stripQuotes } from '../tokens.ts';
import { columns } from './columns.ts';

export type PropertyValue = number | string | readonly string[];

/**
 * A cluster object property as exposed by cluster.exe. Setting it produces a `Patch` of engine command
 * fields.
 */
export interface PropertySpec<Row, Patch> {
  readonly name: string;
  /** The type code shown in listings: DWORD, string or multi-string. */
  readonly kind: 'D' | 'S' | 'M';
  readonly read: (world: World, row: Row) => PropertyValue;
  /** Converts a new value to a patch, or to null if it is out of range. Omitted for read-only properties. */
  readonly write?: (value: never) => Patch | null;
  /** The default value, which `=usedefault` restores. */
  readonly usual?: PropertyValue;
}

/** The maximum DWORD (−1). Depending on the property, it means "never" or "use the resource type's value". */
export const maxDword = 4_294_967_295;

const typeLetters: Readonly<Record<string, PropertySpec<never, never>['kind'] | 'other'>> = {
  dword: 'D',
  str: 'S',
  string: 'S',
  expandstr: 'S',
  expandstring: 'S',
  multistr: 'M',
  multistring: 'M',
  binary: 'other',
  ularge: 'other',
};

/**
 * The parsed arguments of `/prop` or `/priv`: either values to set or names to display. If there are none,
 * all properties are displayed.
 */
export interface PropertyArgs<Patch> {
  readonly patches: readonly Patch[];
  readonly shown: readonly string[];
}

/** Parses `Name=value[:TYPE]` arguments and validates them against an object's properties. */
export function parsePropertyArgs<Row, Patch>(
  args: readonly string[],
  known: readonly PropertySpec<Row, Patch>[],
): Result<PropertyArgs<Patch>, ProgramResponse> {
  const patches: Patch[] = [];
  const shown: string[] = [];
  for (const word of args) {
    const [head, tail] = splitOnce(word, '=');
    const name = stripQuotes(head).trim();
    const property = known.find((one) => one.name.toLowerCase() === name.toLowerCase());
    if (property === undefined)
      return err(systemErrorResponse(87, messageLine('property.unknown', { name })));
    if (tail === null) {
      shown.push(property.name);
      continue;
    }
    const patch = parseAssignment(property, tail);
    if (!patch.ok) return patch;
    patches.push(patch.value);
  }
  if (patches.length > 0 && shown.length > 0)
    return err(systemErrorResponse(87, messageLine('property.noValue', { name: shown[0] ?? '' })));
  return ok({ patches, shown });
}

function parseAssignment<Row, Patch>(
  property: PropertySpec<Row, Patch>,
  tail: string,
): Result<Patch, ProgramResponse> {
  const { name, kind, write, usual } = property;
  if (write === undefined) return err(systemErrorResponse(5089, messageLine('property.readOnly', { name })));
  const [text, letter] = splitTypeSuffix(tail);
  const usesDefault = tail.toLowerCase() === 'usedefault';
  if (usesDefault && usual === undefined)
    return err(systemErrorResponse(87, messageLine('property.noDefault', { name })));
  if (letter !== null && letter !== kind)
    return err(systemErrorResponse(5895, messageLine(`property.type${kind}`, { name })));
  const value = usesDefault ? usual : parseValue(kind, text);
  if (value === null || value === undefined)
    return err(
      systemErrorResponse(87, messageLine('property.notNumber', { name, value: stripQuotes(text) })),
    );
  const patch = write(value as never);
  if (patch === null)
    return err(
      systemErrorResponse(87, messageLine('property.outOfRange', { name, value: stripQuotes(text) })),
    );
  return ok(patch);
}

/** Splits an optional `:TYPE` suffix from a value, and returns the value and its type code. */
function splitTypeSuffix(tail: string): readonly [text: string, letter: string | null] {
  const match = /^(.*):([A-Za-z]+)$/s.exec(tail);
  const letter = typeLetters[match?.[2]?.toLowerCase() ?? ''];
  return match === null || letter === undefined ? [tail, null] : [match[1] ?? '', letter];
}

function parseValue(kind: PropertySpec<never, never>['kind'], text: string): PropertyValue | null {
  if (kind === 'S') return stripQuotes(text);
  if (kind === 'M') {
    const parts = splitList(text, ',').flatMap((part) => part.split(';'));
    return parts.map((part) => part.trim()).filter((part) => part !== '');
  }
  const number = stripQuotes(text).trim();
  if (number === '-1') return maxDword;
  if (!/^(\d{1,12}|0x[0-9a-f]{1,8})$/i.test(number)) return null;
  const value = Number(number);
  return value > maxDword ? null : value;
}

/** Prints a property table. An `R` after the type code marks a read-only property. */
export function propertyListing<Row, Patch>(
  world: World,
  known: readonly PropertySpec<Row, Patch>[],
  listed: readonly { readonly label: string; readonly row: Row }[],
  shown: readonly string[],
): ProgramResponse {
  const selected = known.filter(({ name }) => shown.length === 0 || shown.includes(name));
  const lines = listed.map(({ label, row }): PromptOutputItem[] => [
    messageLine('listing.properties', { name: label }),
    blankLine,
    tableOutput(
      [columns.type, columns.object, columns.propertyName, columns.propertyValue],
      selected.map((property) => [
        property.write === undefined ? `${property.kind}R` : property.kind,
        label,
        property.name,
        formatValue(property.read(world, row)),
      ]),
    ),
  ]);
  return outputResponse(lines.flat());
}

function formatValue(value: PropertyValue): string {
  if (typeof value === 'number') return `${value} (0x${value.toString(16)})`;
  return typeof value === 'string' ? value : value.join('; ');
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
): PropertySpec<Row, { readonly persistentState: boolean | null }> => ({
  name: 'PersistentState',
  kind: 'D',
  read: (world, row) => Number(read(world, row)),
  write: (value: number) => {
    if (value === maxDword) return { persistentState: null };
    const persistentState = dwordToBoolean(value);
    return persistentState === null ? null : { persistentState };
  },
  usual: maxDword,
});
