import {
  type CommandOf,
  type FailbackPolicy,
  findGroupByName,
  findNodeByName,
  type Group,
  groupState,
  isGroupBusy,
  listClusterNodes,
  listGroupResources,
  rows,
  sameName,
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
import { usageErrorResponse } from './cluster-command-line.ts';
import { groupTable, nodeName, singleColumnTable } from './listings.ts';
import {
  getOptionValue,
  getOptionValueAndArgs,
  getOptionValues,
  type SubcommandCall,
  type SubcommandSpec,
} from './options.ts';
import {
  definePersistentStateProperty,
  maxDword,
  type PropertySpec,
  parsePropertyArgs,
  propertyListing,
} from './properties.ts';
import { DEFAULT_MOVE_WAIT_MS, parseWaitOption } from './waits.ts';

type GroupPatch = Partial<Omit<CommandOf<'setGroupProperties'>, 'type' | 'group' | 'failback'>> & {
  readonly failbackType?: number;
  readonly windowStart?: number;
  readonly windowEnd?: number;
};

const hourOf = (value: number): number | null => (value === maxDword || value <= 23 ? value : null);
const windowOf = ({ failback }: Group): readonly [from: number, to: number] =>
  failback.kind === 'window' ? [failback.from, failback.to] : [maxDword, maxDword];

/** A group's common properties (P-1 to P-6, G-11). */
const properties: readonly PropertySpec<Group, GroupPatch>[] = [
  { name: 'Name', kind: 'S', read: (_, group) => group.name },
  {
    name: 'Description',
    kind: 'S',
    read: (_, group) => group.description,
    write: (description: string) => ({ description }),
    usual: '',
  },
  definePersistentStateProperty(
    (world, group) =>
      group.persistentState ?? listGroupResources(world, group).some(({ wantOnline }) => wantOnline === true),
  ),
  {
    name: 'FailoverThreshold',
    kind: 'D',
    read: (_, group) => group.failoverThreshold,
    write: (failoverThreshold: number) => ({ failoverThreshold }),
    usual: 10,
  },
  {
    name: 'FailoverPeriod',
    kind: 'D',
    read: (_, group) => group.failoverPeriodHours,
    write: (failoverPeriodHours: number) => ({ failoverPeriodHours }),
    usual: 6,
  },
  {
    name: 'AutoFailbackType',
    kind: 'D',
    read: (_, { failback }) => Number(failback.kind !== 'prevent'),
    write: (failbackType: number) => (failbackType <= 1 ? { failbackType } : null),
    usual: 0,
  },
  {
    name: 'FailbackWindowStart',
    kind: 'D',
    read: (_, group) => windowOf(group)[0],
    write: (hour: number) => (hourOf(hour) === null ? null : { windowStart: hour }),
    usual: maxDword,
  },
  {
    name: 'FailbackWindowEnd',
    kind: 'D',
    read: (_, group) => windowOf(group)[1],
    write: (hour: number) => (hourOf(hour) === null ? null : { windowEnd: hour }),
    usual: maxDword,
  },
  {
    name: 'AntiAffinityClassNames',
    kind: 'M',
    read: (_, group) => group.antiAffinityClasses,
    write: (antiAffinityClasses: string[]) => ({ antiAffinityClasses }),
    usual: [],
  },
];

/** Implements `cluster group` (C-3). */
export const groupSubcommand: SubcommandSpec = {
  options: {
    status: { spelling: 'stat[us]', value: 'none' },
    node: { spelling: 'node', value: 'required', addsTo: ['status'] },
    create: { spelling: 'create', value: 'none' },
    delete: { spelling: 'del[ete]', value: 'none' },
    rename: { spelling: 'ren[ame]', value: 'required' },
    moveTo: { spelling: 'move[to]', value: 'optional' },
    online: { spelling: 'on[line]', value: 'optional' },
    offline: { spelling: 'off[line]', value: 'none' },
    prop: { spelling: 'prop[erties]', value: 'optional', words: true },
    priv: { spelling: 'priv[properties]', value: 'optional', words: true },
    listOwners: { spelling: 'listown[ers]', value: 'none' },
    setOwners: { spelling: 'setown[ers]', value: 'required' },
    wait: { spelling: 'wait', value: 'seconds', addsTo: ['moveTo', 'online', 'offline'] },
  },
  fallback: 'status',
  together: [],
  withoutCluster: [],
  actions: {
    status: (call) => status(call),
    create: (call) =>
      withGroupName(call, (name) =>
        issueCommand(
          call,
          name,
          { type: 'createGroup', group: name, description: '', preferredOwners: [] },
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
    offline: (call) =>
      withGroupName(call, (name) =>
        issueAndWait(call, name, { type: 'offlineGroup', group: name }, 'takingOffline'),
      ),
    prop: (call) => withGroupName(call, (name) => getOrSetProperties(call, name)),
    priv: (call) => withGroupName(call, (name) => list(call, name, [], 'priv')),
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

function status(call: SubcommandCall): ProgramResponse {
  const { world, name } = call;
  const node = getOptionValue(call, 'node');
  const owner =
    node === undefined ? undefined : listClusterNodes(world).find((row) => sameName(row.name, node));
  if (node !== undefined && owner === undefined) return systemErrorResponse(5042);
  const all = rows(world, 'group').filter((group) => owner === undefined || group.owner === owner.id);
  if (name === null)
    return outputResponse([messageLine('listing.allGroups'), blankLine, groupTable(world, all)]);
  const group = findGroupByName(world, name);
  if (group === undefined) return systemErrorResponse(5013);
  const shown = all.includes(group) ? [group] : [];
  return outputResponse([
    messageLine('listing.group', { name: group.name }),
    blankLine,
    groupTable(world, shown),
  ]);
}

type ProgressMessage =
  | 'creating'
  | 'deleting'
  | 'renaming'
  | 'setting'
  | 'takingOffline'
  | 'bringingOnline'
  | 'moving';

function issueCommand(
  call: SubcommandCall,
  after: string,
  fields: { readonly type: string } & Readonly<Record<string, unknown>>,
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
  fields: { readonly type: string } & Readonly<Record<string, unknown>>,
  opening: ProgressMessage,
  defaultWaitMs = 0,
): ProgramResponse {
  const command = tryBuildCommand(fields);
  if (command === null) return systemErrorResponse(87);
  const row = findGroupByName(call.world, name);
  const settled = (world: World): boolean => {
    const group = row === undefined ? undefined : world.entities.group[row.id];
    return group === undefined || (!isGroupBusy(world, group.id) && groupState(world, group) !== 'Pending');
  };
  const { wait, waitWasAsked } = parseWaitOption(call, settled, defaultWaitMs);
  return commandResponse({
    commands: [command],
    opening: [messageLine(`group.${opening}`, { name })],
    wait,
    waitWasAsked,
    getOutput: (world) => groupStatusOutput(world, name),
    getFailureCode: (world) => {
      const group = row === undefined ? undefined : world.entities.group[row.id];
      const waited = wait !== null && group !== undefined && settled(world);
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

/**
 * Handles `/online[:<node>]`. A group that is running on a different node is moved. If it is offline there,
 * the user must move it first.
 */
function bringOnline(call: SubcommandCall, name: string): ProgramResponse {
  const { world } = call;
  const node = getOptionValue(call, 'online');
  const group = findGroupByName(world, name);
  if (node === undefined || group === undefined || sameName(nodeName(world, group.owner), node))
    return issueAndWait(call, name, { type: 'onlineGroup', group: name }, 'bringingOnline');
  if (findNodeByName(world, node)?.clusterMember !== true) return systemErrorResponse(5042);
  if (groupState(world, group) === 'Offline') return systemErrorResponse(5016);
  return issueAndWait(
    call,
    name,
    { type: 'moveGroup', group: name, to: canonicalNodeName(world, node) },
    'moving',
  );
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

function list(call: SubcommandCall, name: string, known: typeof properties, option: string): ProgramResponse {
  const read = parsePropertyArgs(getOptionValueAndArgs(call, option), known);
  if (!read.ok) return read.error;
  const row = findGroupByName(call.world, name);
  if (row === undefined) return systemErrorResponse(5013);
  return propertyListing(call.world, known, [{ label: row.name, row }], read.value.shown);
}

function getOrSetProperties(call: SubcommandCall, group: string): ProgramResponse {
  const read = parsePropertyArgs(getOptionValueAndArgs(call, 'prop'), properties);
  if (!read.ok) return read.error;
  if (read.value.patches.length === 0) return list(call, group, properties, 'prop');
  const { failbackType, windowStart, windowEnd, ...fields } = Object.assign(
    {},
    ...read.value.patches,
  ) as GroupPatch;
  const row = findGroupByName(call.world, group);
  if (failbackType === undefined && windowStart === undefined && windowEnd === undefined)
    return issueCommand(call, group, { type: 'setGroupProperties', group, ...fields }, 'setting');
  if (row === undefined) return systemErrorResponse(5013);
  const failback = composeFailback(row, { failbackType, windowStart, windowEnd });
  if (failback === null) return systemErrorResponse(87, messageLine('group.badWindow'));
  return issueCommand(call, group, { type: 'setGroupProperties', group, ...fields, failback }, 'setting');
}

/**
 * Combines the failback type and window into one setting. Returns null if only one hour is set, or if a
 * window is set while failback is prevented (P-3, P-4).
 */
function composeFailback(
  group: Group,
  set: {
    readonly failbackType: number | undefined;
    readonly windowStart: number | undefined;
    readonly windowEnd: number | undefined;
  },
): FailbackPolicy | null {
  const [start, end] = windowOf(group);
  const type = set.failbackType ?? Number(group.failback.kind !== 'prevent');
  const from = set.windowStart ?? start;
  const to = set.windowEnd ?? end;
  if (type === 0) {
    const asksForWindow = [set.windowStart, set.windowEnd].some((hour) => (hour ?? maxDword) !== maxDword);
    return asksForWindow ? null : { kind: 'prevent' };
  }
  if (from === maxDword && to === maxDword) return { kind: 'immediate' };
  return from === maxDword || to === maxDword ? null : { kind: 'window', from, to };
}
