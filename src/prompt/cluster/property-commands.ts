import type { World } from '#domain';
import { type ClusterObjectRef, type StoredPropertyChange, sameName } from '#domain/selectors';
import { ok, type Result } from '#kernel';
import type { ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  systemErrorResponse,
  tableOutput,
  tryBuildCommand,
} from '../responses.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { columns } from './columns.ts';
import { hasOption, type OptionSpecs, type SubcommandCall } from './options.ts';
import {
  findStoredValue,
  listPropertyArgs,
  listPropertySpecs,
  optionByScope,
  type PropertyScope,
  type PropertyTable,
  parsePropertyChanges,
  propertyScopes,
  setsProperties,
} from './properties.ts';
import { formatPropertyValue, propertyFormats } from './property-values.ts';
import { creationOnlyProperties, storedOnlyNote, storedOnlyProperties } from './stored-only.ts';

/** The property options, which every subcommand has. */
export const propertyOptions: OptionSpecs = {
  prop: { spelling: 'prop[erties]', alias: 'props', value: 'optional', words: true },
  priv: { spelling: 'priv[properties]', alias: 'privprops', value: 'optional', words: true },
  useDefault: { spelling: 'usedef[ault]', value: 'none', addsTo: ['prop', 'priv'] },
};

/** The fields of an engine command that has not been validated yet. */
export type CommandFields = { readonly type: string } & Readonly<Record<string, unknown>>;

/** An existing object whose properties can be listed and set. */
export interface PropertyTarget<Row, Patch> extends PropertyTable<Row, Patch> {
  readonly label: string;
  readonly row: Row;
  /** Converts the merged patches to engine commands. Omitted if the object has only stored properties. */
  readonly toCommands?: (patch: Patch) => Result<readonly CommandFields[], ProgramResponse>;
  /** Returns the status to print after a change. */
  readonly getOutput?: (world: World) => readonly PromptOutputItem[];
}

/** Returns the command that stores the changes, or no command if there are none. */
export function storeCommands(
  object: ClusterObjectRef,
  properties: readonly StoredPropertyChange[],
): readonly CommandFields[] {
  return properties.length === 0 ? [] : [{ type: 'storeProperties', object, properties }];
}

/** Validates the commands and issues them. */
export function issueCommands(
  fields: readonly CommandFields[],
  options: Omit<Parameters<typeof commandResponse>[0], 'commands'>,
): ProgramResponse {
  const commands = fields.flatMap((one) => tryBuildCommand(one) ?? []);
  return commands.length < fields.length
    ? systemErrorResponse(87)
    : commandResponse({ ...options, commands });
}

/**
 * Handles `/prop` and `/priv`. `targets` holds the named object, or every object if the command line has no
 * name. Setting a property requires a name.
 */
export function getOrSetProperties<Row, Patch>(
  call: SubcommandCall,
  targets: readonly PropertyTarget<Row, Patch>[],
  isNamed = call.name !== null,
): ProgramResponse {
  const [target] = targets;
  // `/node` has excluded every object.
  if (target === undefined) return setsProperties(call) ? systemErrorResponse(5016) : outputResponse([]);
  if (!setsProperties(call)) return listProperties(call, targets, isNamed ? target.label : null);
  const { kind } = target.object;
  if (!isNamed) return usageErrorResponse(kind, 'usage.missingName');
  if (propertyScopes.every((scope) => listPropertyArgs(call, scope).length === 0))
    return usageErrorResponse(kind, 'usage.missingProperty');
  return setProperties(call, target);
}

export function setProperties<Row, Patch>(
  call: SubcommandCall,
  target: PropertyTarget<Row, Patch>,
): ProgramResponse {
  const changes = parsePropertyChanges(call, target);
  if (!changes.ok) return changes.error;
  const { patches, stored, names } = changes.value;
  const storedOnly = names.filter((name) =>
    [...storedOnlyProperties, ...creationOnlyProperties].includes(name),
  );
  const fields = target.toCommands?.(mergePatches(patches)) ?? ok([]);
  if (!fields.ok) return fields.error;
  return issueCommands([...fields.value, ...storeCommands(target.object, stored)], {
    opening: [messageLine('property.setting', { name: target.label })],
    getOutput: (world) => [...(target.getOutput?.(world) ?? []), ...storedOnlyNote(storedOnly)],
    tellsWarnings: true,
  });
}

/** Merges patches, including the `parameters` that each private property of a resource contributes to. */
export function mergePatches<Patch>(patches: readonly Patch[]): Patch {
  const parameters = patches.flatMap((patch) => (patch as { readonly parameters?: object }).parameters ?? []);
  const merged = parameters.length === 0 ? {} : { parameters: Object.assign({}, ...parameters) };
  return Object.assign({}, ...patches, merged);
}

/** Returns a table row for each property. An `R` after the type code marks a read-only property. */
function listPropertyRows<Row, Patch>(
  world: World,
  target: PropertyTarget<Row, Patch>,
  scope: PropertyScope,
) {
  return listPropertySpecs(world, target, scope).map((spec) => {
    const { name, format } = spec;
    const value =
      'read' in spec
        ? spec.read(world, target.row)
        : (findStoredValue(world, target.object, spec.scope ?? scope, name) ?? spec.usual);
    const code = propertyFormats[format].code + ('read' in spec && spec.write === undefined ? 'R' : '');
    return [code, target.label, name, formatPropertyValue(value)] as const;
  });
}

function listProperties<Row, Patch>(
  call: SubcommandCall,
  targets: readonly PropertyTarget<Row, Patch>[],
  name: string | null,
): ProgramResponse {
  const output: PromptOutputItem[] = [];
  for (const scope of propertyScopes.filter((one) => hasOption(call, optionByScope[one]))) {
    const wanted = listPropertyArgs(call, scope).map(([property]) => property);
    const all = targets.flatMap((target) => listPropertyRows(call.world, target, scope));
    const unknown = wanted.find((property) => !all.some((row) => sameName(row[2], property)));
    if (unknown !== undefined)
      return systemErrorResponse(87, messageLine('property.unknown', { name: unknown }));
    output.push(
      name === null ? messageLine(`listing.${scope}OfAll`) : messageLine(`listing.${scope}`, { name }),
      blankLine,
      tableOutput(
        [columns.type, columns.object, columns.propertyName, columns.propertyValue],
        all.filter((row) => wanted.length === 0 || wanted.some((property) => sameName(row[2], property))),
      ),
    );
  }
  return outputResponse(output);
}
