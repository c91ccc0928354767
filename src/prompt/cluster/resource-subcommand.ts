import {
  builtInResourceTypeNames,
  findGroupByName,
  findResourceByName,
  type Resource,
  resourceState,
  rows,
  type World,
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
import { handleChangeCheckpoints, handleListCheckpoints } from './checkpoints.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { nodeName, resourceTable, singleColumnTable } from './listings.ts';
import {
  getOptionValue,
  getOptionValueAndArgs,
  hasOption,
  type SubcommandCall,
  type SubcommandSpec,
} from './options.ts';
import { parsePropertyArgs, propertyListing } from './properties.ts';
import { handleCreateResource, handleEditResource, resourceStatusOutput } from './resource-edit.ts';
import { commonProperties, getPrivatePropertySpecs } from './resource-properties.ts';
import { parseWaitOption } from './waits.ts';

/** Implements `cluster resource` (C-4). */
export const resourceSubcommand: SubcommandSpec = {
  options: {
    status: { spelling: 'stat[us]', value: 'none' },
    create: { spelling: 'create', value: 'none' },
    group: { spelling: 'group', value: 'required', addsTo: ['create'] },
    type: { spelling: 'type', value: 'required', addsTo: ['create'] },
    separate: { spelling: 'sep[arate]', value: 'none', addsTo: ['create'] },
    delete: { spelling: 'del[ete]', value: 'none' },
    rename: { spelling: 'ren[ame]', value: 'required' },
    addOwner: { spelling: 'addown[er]', value: 'required', many: true },
    removeOwner: { spelling: 'removeown[er]', value: 'required', many: true },
    listOwners: { spelling: 'listown[ers]', value: 'none' },
    moveTo: { spelling: 'move[to]', value: 'required' },
    prop: { spelling: 'prop[erties]', value: 'optional', words: true },
    priv: { spelling: 'priv[properties]', value: 'optional', words: true },
    fail: { spelling: 'fail', value: 'none' },
    online: { spelling: 'on[line]', value: 'none' },
    offline: { spelling: 'off[line]', value: 'none' },
    listDep: { spelling: 'listdep[endencies]', value: 'none' },
    addDep: { spelling: 'adddep[endency]', value: 'required', many: true },
    removeDep: { spelling: 'removedep[endency]', value: 'required', many: true },
    addCheck: { spelling: 'addcheck[points]', value: 'required', many: true, joins: ['create'] },
    removeCheck: { spelling: 'removecheck[points]', value: 'required', many: true },
    check: { spelling: 'check[points]', value: 'none' },
    maint: { spelling: 'maint[enancemode]', value: 'optional' },
    wait: { spelling: 'wait', value: 'seconds', addsTo: ['online', 'offline'] },
  },
  fallback: 'status',
  together: ['create', 'prop', 'priv', 'addOwner', 'removeOwner', 'addDep', 'removeDep'],
  withoutCluster: [],
  actions: {
    status: (call) => status(call),
    create: (call) =>
      call.name === null
        ? usageErrorResponse('resource', 'usage.missingName')
        : handleCreateResource(withCanonicalGroupName(call), call.name, builtInResourceTypeNames),
    delete: (call) =>
      withResourceName(call, (resource) => issueCommand({ type: 'deleteResource', resource }, 'deleting')),
    rename: (call) =>
      withResourceName(call, (resource) => {
        const name = getOptionValue(call, 'rename') ?? '';
        return issueCommand({ type: 'renameResource', resource, name }, 'renaming', name);
      }),
    moveTo: (call) =>
      withResourceName(call, (resource) => {
        const typed = getOptionValue(call, 'moveTo') ?? '';
        const group = findGroupByName(call.world, typed)?.name ?? typed;
        return issueCommand({ type: 'changeResourceGroup', resource, group }, 'moving');
      }),
    fail: (call) =>
      withResourceName(call, (resource) => issueCommand({ type: 'failResource', resource }, 'failing')),
    online: (call) => withResourceName(call, (name) => issueAndWait(call, name, 'onlineResource')),
    offline: (call) => withResourceName(call, (name) => issueAndWait(call, name, 'offlineResource')),
    prop: (call) => getOrSetProperties(call),
    priv: (call) => getOrSetProperties(call),
    addOwner: (call) => getOrSetProperties(call),
    removeOwner: (call) => getOrSetProperties(call),
    addDep: (call) => getOrSetProperties(call),
    removeDep: (call) => getOrSetProperties(call),
    listOwners: (call) =>
      withResource(call, (row) =>
        outputResponse([
          messageLine('listing.possibleOwners', { name: row.name }),
          blankLine,
          singleColumnTable(
            'node',
            row.possibleOwners.map((id) => nodeName(call.world, id)),
          ),
        ]),
      ),
    listDep: (call) => withResource(call, (row) => dependencies(call.world, row)),
    check: (call) =>
      call.name === null
        ? handleListCheckpoints(call.world, null)
        : withResource(call, (row) => handleListCheckpoints(call.world, row)),
    addCheck: (call) => withResource(call, (row) => handleChangeCheckpoints(call, row, 'addCheck')),
    removeCheck: (call) => withResource(call, (row) => handleChangeCheckpoints(call, row, 'removeCheck')),
    maint: (call) => withResource(call, (row) => maintenance(call, row)),
  },
};

/** Requires a resource name and passes it to the handler, with its case corrected if the resource exists. */
function withResourceName(call: SubcommandCall, handler: (name: string) => ProgramResponse): ProgramResponse {
  if (call.name === null) return usageErrorResponse('resource', 'usage.missingName');
  return handler(findResourceByName(call.world, call.name)?.name ?? call.name);
}

function withResource(call: SubcommandCall, handler: (row: Resource) => ProgramResponse): ProgramResponse {
  return withResourceName(call, (name) => {
    const row = findResourceByName(call.world, name);
    return row === undefined ? systemErrorResponse(5007) : handler(row);
  });
}

function withCanonicalGroupName(call: SubcommandCall): SubcommandCall {
  const uses = call.uses.map(([id, option]) => {
    const group =
      id === 'group' ? findGroupByName(call.world, getOptionValue(call, 'group') ?? '') : undefined;
    return [id, group === undefined ? option : { ...option, value: group.name }] as const;
  });
  return { ...call, uses };
}

function status(call: SubcommandCall): ProgramResponse {
  const { world, name } = call;
  if (name === null)
    return outputResponse([
      messageLine('listing.allResources'),
      blankLine,
      resourceTable(world, rows(world, 'resource')),
    ]);
  return withResource(call, (row) =>
    outputResponse([
      messageLine('listing.resource', { name: row.name }),
      blankLine,
      resourceTable(world, [row]),
    ]),
  );
}

function dependencies(world: World, row: Resource): ProgramResponse {
  const needed = row.dependsOn.map((id) => world.entities.resource[id]).filter((one) => one !== undefined);
  return outputResponse([
    messageLine('listing.dependencies', { name: row.name }),
    blankLine,
    resourceTable(world, needed),
  ]);
}

/** Displays maintenance mode for `/maint`, or sets it for `/maint:on` and `/maint:off` (C-4). */
function maintenance(
  call: SubcommandCall,
  { name, resourceType, maintenance: isOn = false }: Resource,
): ProgramResponse {
  const mode = getOptionValue(call, 'maint')?.toLowerCase();
  if (resourceType !== 'Physical Disk')
    return systemErrorResponse(50, messageLine('resource.maintenanceNeedsDisk'));
  const state = (on: boolean) =>
    messageLine(on ? 'resource.maintenanceIsOn' : 'resource.maintenanceIsOff', { name });
  if (mode === undefined) return outputResponse([state(isOn)]);
  if (mode !== 'on' && mode !== 'off') return systemErrorResponse(87);
  const on = mode === 'on';
  return commandResponse({
    commands: [{ type: 'setResourceProperties', resource: name, maintenance: on }],
    opening: [messageLine(on ? 'resource.maintenanceBegins' : 'resource.maintenanceEnds', { name })],
    getOutput: () => [state(on)],
  });
}

type ProgressMessage = 'deleting' | 'renaming' | 'moving' | 'failing';

function issueCommand(
  fields: { readonly type: string; readonly resource: string } & Readonly<Record<string, unknown>>,
  opening: ProgressMessage,
  after = fields.resource,
): ProgramResponse {
  const command = tryBuildCommand(fields);
  if (command === null) return systemErrorResponse(87);
  return commandResponse({
    commands: [command],
    opening: [messageLine(`resource.${opening}`, { name: fields.resource })],
    getOutput: (world) => resourceStatusOutput(world, after),
  });
}

const pending: readonly string[] = ['Online Pending', 'Offline Pending'];

function issueAndWait(
  call: SubcommandCall,
  resource: string,
  type: 'onlineResource' | 'offlineResource',
): ProgramResponse {
  const row = findResourceByName(call.world, resource);
  const stateIn = (world: World): string => {
    const now = row === undefined ? undefined : world.entities.resource[row.id];
    return now === undefined ? '' : resourceState(world, now.id);
  };
  const { wait, waitWasAsked } = parseWaitOption(call, (world) => !pending.includes(stateIn(world)));
  return commandResponse({
    commands: [{ type, resource }],
    opening: [
      messageLine(type === 'onlineResource' ? 'resource.bringingOnline' : 'resource.takingOffline', {
        name: resource,
      }),
    ],
    wait,
    waitWasAsked,
    getOutput: (world) => resourceStatusOutput(world, resource),
    getFailureCode: (world) => (type === 'onlineResource' && stateIn(world) === 'Failed' ? 5018 : null),
  });
}

/**
 * Applies any property, owner and dependency changes as one command. If there are none, lists the properties.
 */
function getOrSetProperties(call: SubcommandCall): ProgramResponse {
  return withResource(call, (row) => {
    const args = [...getOptionValueAndArgs(call, 'prop'), ...getOptionValueAndArgs(call, 'priv')];
    const changes = ['addOwner', 'removeOwner', 'addDep', 'removeDep'].some((id) => hasOption(call, id));
    if (changes || args.some((word) => word.includes('='))) return handleEditResource(call, row.name);
    const option = hasOption(call, 'prop') ? 'prop' : 'priv';
    const known = option === 'prop' ? commonProperties : getPrivatePropertySpecs(row.resourceType);
    const read = parsePropertyArgs(getOptionValueAndArgs(call, option), known);
    if (!read.ok) return read.error;
    return propertyListing(call.world, known, [{ label: row.name, row }], read.value.shown);
  });
}
