import {
  type CommandOf,
  findResourceTypeByName,
  listRegisteredResourceTypes,
  type RegisteredResourceType,
} from '#domain';
import type { ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  systemErrorResponse,
  tryBuildCommand,
} from '../responses.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { singleColumnTable } from './listings.ts';
import {
  getOptionValue,
  getOptionValueAndArgs,
  type SubcommandCall,
  type SubcommandSpec,
} from './options.ts';
import { type PropertySpec, parsePropertyArgs, propertyListing } from './properties.ts';

type TypePatch = Partial<Omit<CommandOf<'setResourceTypeProperties'>, 'type' | 'resourceType'>>;

/** A resource type's common properties. */
const properties: readonly PropertySpec<RegisteredResourceType, TypePatch>[] = [
  { name: 'DllName', kind: 'S', read: (_, type) => type.dll },
  { name: 'Name', kind: 'S', read: (_, type) => type.name },
  {
    name: 'Description',
    kind: 'S',
    read: (_, type) => type.description,
    write: (description: string) => ({ description }),
    usual: '',
  },
  {
    name: 'LooksAlivePollInterval',
    kind: 'D',
    read: (_, type) => type.looksAliveMs,
    write: (looksAliveMs: number) => (looksAliveMs === 0 ? null : { looksAliveMs }),
    usual: 5_000,
  },
  {
    name: 'IsAlivePollInterval',
    kind: 'D',
    read: (_, type) => type.isAliveMs,
    write: (isAliveMs: number) => (isAliveMs === 0 ? null : { isAliveMs }),
    usual: 60_000,
  },
];

/** Implements `cluster resourcetype` (C-5). */
export const resourceTypeSubcommand: SubcommandSpec = {
  options: {
    list: { spelling: 'list', value: 'none' },
    listOwners: { spelling: 'listown[ers]', value: 'none' },
    create: { spelling: 'create', value: 'none' },
    dll: { spelling: 'dll[name]', value: 'required', addsTo: ['create'] },
    delete: { spelling: 'del[ete]', value: 'none' },
    prop: { spelling: 'prop[erties]', value: 'optional', words: true },
    priv: { spelling: 'priv[properties]', value: 'optional', words: true },
  },
  fallback: 'list',
  together: [],
  withoutCluster: [],
  actions: {
    list: (call) =>
      call.name === null
        ? outputResponse([
            messageLine('listing.allTypes'),
            blankLine,
            typeTable(listRegisteredResourceTypes(call.world)),
          ])
        : withResourceType(call, (type) =>
            outputResponse([messageLine('listing.type', { name: type.name }), blankLine, typeTable([type])]),
          ),
    listOwners: (call) =>
      withResourceType(call, ({ name, nodes }) =>
        outputResponse([
          messageLine('listing.possibleOwnersOfType', { name }),
          blankLine,
          singleColumnTable('node', nodes),
        ]),
      ),
    create: (call) => {
      const { name } = call;
      const dll = getOptionValue(call, 'dll');
      if (name === null) return usageErrorResponse('resourceType', 'usage.missingName');
      if (dll === undefined)
        return usageErrorResponse('resourceType', 'usage.missingOption', { option: '/dll' });
      return change({ type: 'createResourceType', resourceType: name, dll }, 'creating');
    },
    delete: (call) =>
      withResourceType(call, ({ name }) =>
        change({ type: 'deleteResourceType', resourceType: name }, 'deleting'),
      ),
    prop: (call) => getOrSetProperties(call),
    priv: (call) => listProperties(call, [], 'priv'),
  },
};

const typeTable = (types: readonly RegisteredResourceType[]) =>
  singleColumnTable(
    'displayName',
    types.map(({ name }) => name),
  );

function change(
  fields: { readonly type: string; readonly resourceType: string } & Readonly<Record<string, unknown>>,
  opening: 'creating' | 'deleting' | 'setting',
): ProgramResponse {
  const command = tryBuildCommand(fields);
  if (command === null) return systemErrorResponse(87);
  return commandResponse({
    commands: [command],
    opening: [messageLine(`resourceType.${opening}`, { name: fields.resourceType })],
  });
}

function withResourceType(
  call: SubcommandCall,
  handler: (type: RegisteredResourceType) => ProgramResponse,
): ProgramResponse {
  const { world, name } = call;
  if (name === null) return usageErrorResponse('resourceType', 'usage.missingName');
  const type = findResourceTypeByName(world, name);
  return type === undefined ? systemErrorResponse(5078) : handler(type);
}

function listProperties(call: SubcommandCall, known: typeof properties, option: string): ProgramResponse {
  const read = parsePropertyArgs(getOptionValueAndArgs(call, option), known);
  if (!read.ok) return read.error;
  const { shown } = read.value;
  return withResourceType(call, (row) =>
    propertyListing(call.world, known, [{ label: row.name, row }], shown),
  );
}

function getOrSetProperties(call: SubcommandCall): ProgramResponse {
  const read = parsePropertyArgs(getOptionValueAndArgs(call, 'prop'), properties);
  if (!read.ok) return read.error;
  const { patches } = read.value;
  if (patches.length === 0) return listProperties(call, properties, 'prop');
  return withResourceType(call, ({ name }) => {
    const fields = Object.assign({}, ...patches);
    return change({ type: 'setResourceTypeProperties', resourceType: name, ...fields }, 'setting');
  });
}
