import { type Group, shouldBeOnline, type World } from '#domain';
import {
  findGroupByName,
  findNodeByName,
  groupState,
  isGroupBusy,
  listClusterNodes,
  listGroupResources,
  rows,
  sameName,
} from '#domain/selectors';
import { ok } from '#kernel';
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
import { type GroupPatch, groupPatchToCommands, groupProperties } from './group-properties.ts';
import { groupTable, nodeName, singleColumnTable } from './listings.ts';
import { getOptionValue, getOptionValues, type SubcommandCall, type SubcommandSpec } from './options.ts';
import { setsProperties } from './properties.ts';
import {
  type CommandFields,
  getOrSetProperties,
  issueCommands,
  propertyOptions,
} from './property-commands.ts';
import { DEFAULT_MOVE_WAIT_MS, parseWaitOption } from './waits.ts';

/** Implements `cluster group` (C-3). */
export const groupSubcommand: SubcommandSpec = {
  options: {
    status: { spelling: 'stat[us]', value: 'none' },
    node: { spelling: 'node', value: 'required', addsTo: ['status', 'prop', 'priv'] },
    create: { spelling: 'create', value: 'none' },
    delete: { spelling: 'del[ete]', value: 'none' },
    rename: { spelling: 'ren[ame]', value: 'required' },
    moveTo: { spelling: 'move[to]', value: 'optional' },
    online: { spelling: 'on[line]', value: 'optional' },
    offline: { spelling: 'off[line]', value: 'optional' },
    ...propertyOptions,
    listOwners: { spelling: 'listown[ers]', value: 'none' },
    setOwners: { spelling: 'setown[ers]', value: 'required', isList: true },
    wait: { spelling: 'wait', value: 'seconds', addsTo: ['moveTo', 'online', 'offline'] },
  },
  fallback: 'status',
  together: ['prop', 'priv'],
  withoutCluster: [],
  actions: {
    status: (call) => status(call),
    create: (call) =>
      withGroupName(call, (name) =>
        issueCommand(
          call,
          name,
          {
            type: 'createGroup',
            group: name,
            description: '',
            preferredOwners: [],
            owner: call.connectedNode,
          },
          'creating',
        ),
      ),
    delete: (call) =>
      withGroupName(call, (name) =>
        issueCommand(call, name, { type: 'deleteGroup', group: name }, 'deleting'),
      ),
    rename: (call) =>
      withGroupName(call, (group) => {
        const name = getOptionValue(call, 'rename') ?? '';
        return issueCommand(call, name, { type: 'renameGroup', group, name }, 'renaming', group);
      }),
    moveTo: (call) => withGroupName(call, (name) => move(call, name, getOptionValue(call, 'moveTo') ?? '')),
    online: (call) => withGroupName(call, (name) => bringOnline(call, name)),
    offline: (call) => withGroupName(call, (name) => takeOffline(call, name)),
    prop: (call) => handleProperties(call),
    priv: (call) => handleProperties(call),
    listOwners: (call) => withGroupName(call, (name) => owners(call, name)),
    setOwners: (call) =>
      withGroupName(call, (group) => {
        const preferredOwners = getOptionValues(call, 'setOwners').map((node) =>
          canonicalNodeName(call.world, node),
        );
        return issueCommand(call, group, { type: 'setGroupProperties', group, preferredOwners }, 'setting');
      }),
  },
};

/** Requires a group name and passes it to the handler, with its case corrected if the group exists. */
function withGroupName(call: SubcommandCall, handler: (name: string) => ProgramResponse): ProgramResponse {
  if (call.name === null) return usageErrorResponse('group', 'usage.missingName');
  return handler(findGroupByName(call.world, call.name)?.name ?? call.name);
}

const canonicalNodeName = (world: World, node: string): string => findNodeByName(world, node)?.name ?? node;

/** Calls the handler with the groups that match the name and the `/node` filter. */
function withGroups(
  call: SubcommandCall,
  handler: (groups: readonly Group[]) => ProgramResponse,
): ProgramResponse {
  const { world, name } = call;
  const node = getOptionValue(call, 'node');
  const owner = listClusterNodes(world).find((row) => sameName(row.name, node ?? ''));
  if (node !== undefined && owner === undefined) return systemErrorResponse(5042);
  const named = rows(world, 'group').filter((group) => name === null || sameName(group.name, name));
  if (name !== null && named.length === 0) return systemErrorResponse(5013);
  return handler(named.filter((group) => owner === undefined || group.owner === owner.id));
}

function status(call: SubcommandCall): ProgramResponse {
  const { world, name } = call;
  const heading =
    name === null
      ? messageLine('listing.allGroups')
      : messageLine('listing.group', { name: findGroupByName(world, name)?.name ?? name });
  return withGroups(call, (groups) => outputResponse([heading, blankLine, groupTable(world, groups)]));
}

type ProgressMessage =
  'creating' | 'deleting' | 'renaming' | 'setting' | 'takingOffline' | 'bringingOnline' | 'moving';

function issueCommand(
  call: SubcommandCall,
  after: string,
  fields: CommandFields,
  opening: ProgressMessage,
  name = after,
): ProgramResponse {
  const command = tryBuildCommand(fields);
  if (command === null) return systemErrorResponse(87);
  return commandResponse({
    commands: [command],
    opening: [messageLine(`group.${opening}`, { name })],
    getOutput: (world) => groupStatusOutput(world, after),
    ...parseWaitOption(call, () => true),
  });
}

function groupStatusOutput(world: World, name: string) {
  const group = findGroupByName(world, name);
  return group === undefined ? [] : [blankLine, groupTable(world, [group])];
}

/**
 * Issues a long-running group command. Unless the group is being taken offline, a wait that ends in the
 * Failed state is an error.
 */
function issueAndWait(
  call: SubcommandCall,
  name: string,
  fields: CommandFields | readonly CommandFields[],
  opening: ProgressMessage,
  defaultWaitMs: number | null = null,
): ProgramResponse {
  const row = findGroupByName(call.world, name);
  const settled = (world: World): boolean => {
    const group = row === undefined ? undefined : world.entities.group[row.id];
    return group === undefined || (!isGroupBusy(world, group.id) && groupState(world, group) !== 'Pending');
  };
  const { wait, waitWasAsked } = parseWaitOption(call, settled, defaultWaitMs);
  return issueCommands([fields].flat(), {
    opening: [messageLine(`group.${opening}`, { name })],
    wait,
    waitWasAsked,
    getOutput: (world) => [
      ...groupStatusOutput(world, name),
      // The table can still name the previous owner, which looks like a failed move.
      ...(defaultWaitMs !== null && !waitWasAsked && !settled(world) && call.at.isUnattended !== true
        ? [blankLine, messageLine('group.stillMoving')]
        : []),
    ],
    getFailureCode: (world) => {
      const group = row === undefined ? undefined : world.entities.group[row.id];
      const waited = group !== undefined && settled(world);
      return waited && opening !== 'takingOffline' && groupState(world, group) === 'Failed' ? 5038 : null;
    },
  });
}

function move(call: SubcommandCall, group: string, to: string): ProgramResponse {
  return issueAndWait(
    call,
    group,
    { type: 'moveGroup', group, to: canonicalNodeName(call.world, to) },
    'moving',
    DEFAULT_MOVE_WAIT_MS,
  );
}

/** Handles `/online[:<node>]`. A group that a different node owns is moved first. */
function bringOnline(call: SubcommandCall, name: string): ProgramResponse {
  const { world } = call;
  const node = getOptionValue(call, 'online');
  const group = findGroupByName(world, name);
  if (node === undefined || group === undefined || sameName(nodeName(world, group.owner), node))
    return issueAndWait(call, name, { type: 'onlineGroup', group: name }, 'bringingOnline');
  if (findNodeByName(world, node)?.clusterMember !== true) return systemErrorResponse(5042);
  const moveGroup = { type: 'moveGroup', group: name, to: canonicalNodeName(world, node) };
  if (groupState(world, group) === 'Offline')
    return issueAndWait(call, name, [moveGroup, { type: 'onlineGroup', group: name }], 'bringingOnline');
  // A move starts only the resources whose persistent state is online.
  const starts = listGroupResources(world, group)
    .filter((resource) => !shouldBeOnline(world, resource))
    .map(({ name: resource }) => ({ type: 'setResourceProperties', resource, persistentState: true }));
  return issueAndWait(call, name, [...starts, moveGroup], 'moving');
}

function owners(call: SubcommandCall, name: string): ProgramResponse {
  const group = findGroupByName(call.world, name);
  if (group === undefined) return systemErrorResponse(5013);
  const names = group.preferredOwners.map((id) => nodeName(call.world, id));
  return outputResponse([
    messageLine('listing.preferredOwners', { name }),
    blankLine,
    singleColumnTable('node', names),
  ]);
}

/** Handles `/offline[:<node>]`, where the node must be the group's owner. */
function takeOffline(call: SubcommandCall, name: string): ProgramResponse {
  const { world } = call;
  const node = getOptionValue(call, 'offline');
  const group = findGroupByName(world, name);
  if (node !== undefined && group !== undefined && !sameName(nodeName(world, group.owner), node))
    return systemErrorResponse(findNodeByName(world, node)?.clusterMember === true ? 5016 : 5042);
  return issueAndWait(call, name, { type: 'offlineGroup', group: name }, 'takingOffline');
}

function handleProperties(call: SubcommandCall): ProgramResponse {
  // The engine rejects and logs an attempt to change an unknown group.
  if (call.name !== null && findGroupByName(call.world, call.name) === undefined && setsProperties(call))
    return issueCommands([{ type: 'setGroupProperties', group: call.name }], {});
  return withGroups(call, (groups) =>
    getOrSetProperties(
      call,
      groups.map((row) => ({
        label: row.name,
        row,
        object: { kind: 'group', name: row.name },
        common: groupProperties,
        private: [],
        toCommands: (patch: GroupPatch) => ok(groupPatchToCommands(call.world, row, patch)),
        getOutput: (world) => groupStatusOutput(world, row.name),
      })),
    ),
  );
}
