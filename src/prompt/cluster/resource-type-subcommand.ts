import type { CommandOf } from '#domain';
import {
  findResourceTypeByName,
  listRegisteredResourceTypes,
  type RegisteredResourceType,
} from '#domain/selectors';
import { ok } from '#kernel';
import type { ProgramResponse } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, systemErrorResponse } from '../responses.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { singleColumnTable } from './listings.ts';
import { getOptionValue, hasOption, type SubcommandCall, type SubcommandSpec } from './options.ts';
import type { PropertySpec } from './properties.ts';
import {
  type CommandFields,
  getOrSetProperties,
  issueCommands,
  type PropertyTarget,
  propertyOptions,
} from './property-commands.ts';

type TypePatch = Partial<Omit<CommandOf<'setResourceTypeProperties'>, 'type' | 'resourceType'>>;

/** A resource type's common properties. */
export const resourceTypeProperties: readonly PropertySpec<RegisteredResourceType, TypePatch>[] = [
  { name: 'DllName', format: 'string', read: (_, type) => type.dll },
  { name: 'Name', format: 'string', read: (_, type) => type.name },
  {
    name: 'Description',
    format: 'string',
    read: (_, type) => type.description,
    write: (description: string) => ({ description }),
    usual: '',
  },
  {
    name: 'LooksAlivePollInterval',
    format: 'dword',
    read: (_, type) => type.looksAliveMs,
    write: (looksAliveMs: number) => (looksAliveMs === 0 ? null : { looksAliveMs }),
    usual: 5_000,
  },
  {
    name: 'IsAlivePollInterval',
    format: 'dword',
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
    type: {
      spelling: 'type',
      value: 'optional',
      addsTo: ['create', 'delete'],
      noEffectOn: ['create', 'delete'],
    },
    isAlive: { spelling: 'isalive', value: 'required', addsTo: ['create'] },
    looksAlive: { spelling: 'looksalive', value: 'required', addsTo: ['create'] },
    delete: { spelling: 'del[ete]', value: 'none' },
    ...propertyOptions,
  },
  fallback: 'list',
  together: ['prop', 'priv'],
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
      const intervals = ['isAlive', 'looksAlive']
        .filter((id) => hasOption(call, id))
        .map((id) => [`${id}Ms`, Number(getOptionValue(call, id))]);
      return change(
        { type: 'createResourceType', resourceType: name, dll, ...Object.fromEntries(intervals) },
        'creating',
      );
    },
    delete: (call) =>
      withResourceType(call, ({ name }) =>
        change({ type: 'deleteResourceType', resourceType: name }, 'deleting'),
      ),
    prop: (call) => handleProperties(call),
    priv: (call) => handleProperties(call),
  },
};

const typeTable = (types: readonly RegisteredResourceType[]) =>
  singleColumnTable(
    'displayName',
    types.map(({ name }) => name),
  );

function change(
  fields: CommandFields & { readonly resourceType: string },
  opening: 'creating' | 'deleting',
): ProgramResponse {
  return issueCommands([fields], {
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

function handleProperties(call: SubcommandCall): ProgramResponse {
  const toTarget = (row: RegisteredResourceType): PropertyTarget<RegisteredResourceType, TypePatch> => ({
    label: row.name,
    row,
    object: { kind: 'resourceType', name: row.name },
    common: resourceTypeProperties,
    private: [],
    toCommands: (patch) =>
      ok(
        Object.keys(patch).length === 0
          ? []
          : [{ type: 'setResourceTypeProperties', resourceType: row.name, ...patch }],
      ),
  });
  return call.name === null
    ? getOrSetProperties(call, listRegisteredResourceTypes(call.world).map(toTarget))
    : withResourceType(call, (row) => getOrSetProperties(call, [toTarget(row)]));
}
