import type { Resource, World } from '#domain';
import {
  findGroupByName,
  findResourceByName,
  listClusterNodes,
  resourceState,
  rows,
  sameName,
} from '#domain/selectors';
import type { ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  systemErrorResponse,
  tryBuildCommand,
} from '../responses.ts';
import {
  handleChangeCheckpoints,
  handleChangeCryptoCheckpoints,
  handleListCheckpoints,
  handleListCryptoCheckpoints,
} from './checkpoints.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { nodeName, resourceTable, singleColumnTable } from './listings.ts';
import { getOptionValue, hasOption, type SubcommandCall, type SubcommandSpec } from './options.ts';
import { getOrSetProperties, propertyOptions, setProperties } from './property-commands.ts';
import { handleCreateResource, resourceStatusOutput, toPropertyTarget } from './resource-edit.ts';
import { parseWaitOption } from './waits.ts';

/** Implements `cluster resource` (C-4). */
export const resourceSubcommand: SubcommandSpec = {
  options: {
    status: { spelling: 'stat[us]', value: 'none' },
    node: { spelling: 'node', value: 'required', addsTo: ['status', 'prop', 'priv'] },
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
    ...propertyOptions,
    fail: { spelling: 'fail', value: 'none' },
    online: { spelling: 'on[line]', value: 'none', joins: ['create'] },
    offline: { spelling: 'off[line]', value: 'none' },
    listDep: { spelling: 'listdep[endencies]', value: 'none' },
    addDep: { spelling: 'adddep[endency]', value: 'required', many: true },
    removeDep: { spelling: 'removedep[endency]', value: 'required', many: true },
    addCheck: { spelling: 'addcheck[points]', value: 'required', many: true, joins: ['create'] },
    removeCheck: { spelling: 'removecheck[points]', value: 'required', many: true },
    check: { spelling: 'check[points]', value: 'none' },
    addCrypto: { spelling: 'addcryptocheck[points]', value: 'required', many: true },
    removeCrypto: { spelling: 'removecryptocheck[points]', value: 'required', many: true },
    crypto: { spelling: 'cryptocheck[points]', value: 'none' },
    maint: { spelling: 'maint[enancemode]', value: 'optional' },
    wait: { spelling: 'wait', value: 'seconds', addsTo: ['online', 'offline', 'maint', 'create'] },
  },
  notSimulated: ['extmaint[enancemode]', 'waitmaint[enancemode]'],
  fallback: 'status',
  together: ['create', 'prop', 'priv', 'addOwner', 'removeOwner', 'addDep', 'removeDep'],
  withoutCluster: [],
  actions: {
    status: (call) => status(call),
    create: (call) =>
      call.name === null ? usageErrorResponse('resource', 'usage.missingName') : create(call, call.name),
    delete: (call) =>
      withResourceName(call, (resource) =>
        issueCommand({ type: 'deleteResource', resource, withDependents: false }, 'deleting'),
      ),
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
    prop: (call) => handleProperties(call),
    priv: (call) => handleProperties(call),
    addOwner: (call) => handleProperties(call),
    removeOwner: (call) => handleProperties(call),
    addDep: (call) => handleProperties(call),
    removeDep: (call) => handleProperties(call),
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
    check: (call) => withResources(call, (resources) => handleListCheckpoints(call, resources)),
    crypto: (call) => withResources(call, (resources) => handleListCryptoCheckpoints(call, resources)),
    addCrypto: (call) => withResource(call, (row) => handleChangeCryptoCheckpoints(call, row, 'addCrypto')),
    removeCrypto: (call) =>
      withResource(call, (row) => handleChangeCryptoCheckpoints(call, row, 'removeCrypto')),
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

/** Creates a resource and, with `/online`, starts it. The resource remains if it cannot be started. */
function create(call: SubcommandCall, name: string): ProgramResponse {
  const startsResource = hasOption(call, 'online');
  if (!startsResource && hasOption(call, 'wait'))
    return usageErrorResponse('resource', 'usage.notAlone', { option: '/wait' });
  const creation = handleCreateResource(withCanonicalGroupName(call), name);
  if (!startsResource || creation.commands === undefined) return creation;
  const online = issueAndWait(call, name, 'onlineResource');
  return {
    ...online,
    commands: [...creation.commands, ...(online.commands ?? [])],
    opening: creation.opening ?? [],
    isSequence: true,
  };
}

function withCanonicalGroupName(call: SubcommandCall): SubcommandCall {
  const uses = call.uses.map(([id, option]) => {
    const group =
      id === 'group' ? findGroupByName(call.world, getOptionValue(call, 'group') ?? '') : undefined;
    return [id, group === undefined ? option : { ...option, value: group.name }] as const;
  });
  return { ...call, uses };
}

/** Calls the handler with the resources that match the name and the `/node` filter. */
function withResources(
  call: SubcommandCall,
  handler: (resources: readonly Resource[]) => ProgramResponse,
): ProgramResponse {
  const { world, name } = call;
  const node = getOptionValue(call, 'node');
  const owner = listClusterNodes(world).find((row) => sameName(row.name, node ?? ''));
  if (node !== undefined && owner === undefined) return systemErrorResponse(5042);
  const named = rows(world, 'resource').filter((row) => name === null || sameName(row.name, name));
  if (name !== null && named.length === 0) return systemErrorResponse(5007);
  return handler(
    named.filter(({ group }) => owner === undefined || world.entities.group[group]?.owner === owner.id),
  );
}

function status(call: SubcommandCall): ProgramResponse {
  const { world, name } = call;
  const heading =
    name === null
      ? messageLine('listing.allResources')
      : messageLine('listing.resource', { name: findResourceByName(world, name)?.name ?? name });
  return withResources(call, (resources) =>
    outputResponse([heading, blankLine, resourceTable(world, resources)]),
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
  if (mode === undefined && resourceType !== 'Physical Disk')
    return systemErrorResponse(1, messageLine('resource.maintenanceNeedsDisk'));
  const state = (on: boolean) =>
    messageLine(on ? 'resource.maintenanceIsOn' : 'resource.maintenanceIsOff', { name });
  if (mode === undefined) return outputResponse([state(isOn)]);
  if (!['on', 'off', '1', '0'].includes(mode)) return systemErrorResponse(87);
  const on = mode === 'on' || mode === '1';
  return commandResponse({
    commands: [{ type: 'setResourceProperties', resource: name, maintenance: on }],
    opening: [messageLine(on ? 'resource.maintenanceBegins' : 'resource.maintenanceEnds', { name })],
    getOutput: (world) => [state(on), ...resourceStatusOutput(world, name)],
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
    const now = row === undefined ? findResourceByName(world, resource) : world.entities.resource[row.id];
    return now === undefined ? '' : resourceState(world, now.id);
  };
  const { wait, waitWasAsked } = parseWaitOption(call, (world) => !pending.includes(stateIn(world)));
  // If the failure triggers a group failover, the wait ends with the resource offline.
  const failedStates = ['Failed', 'Offline'];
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
    getFailureCode: (world) =>
      type === 'onlineResource' && failedStates.includes(stateIn(world)) ? 5018 : null,
  });
}

/**
 * Applies any property, owner and dependency changes as one command. If there are none, lists the properties.
 */
function handleProperties(call: SubcommandCall): ProgramResponse {
  if (['addOwner', 'removeOwner', 'addDep', 'removeDep'].some((id) => hasOption(call, id)))
    return withResourceName(call, () =>
      withResources(call, ([row]) =>
        row === undefined ? systemErrorResponse(5016) : setProperties(call, toPropertyTarget(call, row)),
      ),
    );
  return withResources(call, (resources) =>
    getOrSetProperties(
      call,
      resources.map((row) => toPropertyTarget(call, row)),
    ),
  );
}
