// The commands for a cluster's groups and resources.
import type { Command, CommandOf, NodeId, World } from '#domain';
import {
  findGroupByName,
  findNicOnNetwork,
  findNodeByName,
  findResourceByName,
  groupState,
  listClusterNodes,
  resourceState,
  restartActionCodes,
  rows,
} from '#domain/selectors';
import { changeGroup, getGroupOfResource, whileOffline } from '../repairs/procedure.ts';
import type { Guide, Guides } from './guide.ts';

/** Whether a list of node IDs has the wanted names in order. A list that the command leaves out matches. */
const hasNodes = (world: World, ids: readonly NodeId[], wanted: readonly string[] | undefined): boolean =>
  wanted === undefined || ids.map((id) => world.entities.node[id]?.name).join() === wanted.join();

const isGroupIn =
  (state: ReturnType<typeof groupState>) =>
  (world: World, { group }: { readonly group: string }): boolean =>
    [findGroupByName(world, group)].some((row) => row !== undefined && groupState(world, row) === state);

const isResourceIn =
  (...states: readonly ReturnType<typeof resourceState>[]) =>
  (world: World, { resource }: { readonly resource: string }): boolean =>
    [findResourceByName(world, resource)].some((row) => row && states.includes(resourceState(world, row.id)));

const resourceTasks = new Map([
  ['IP Address', 'createIpAddress'],
  ['Network Name', 'createNetworkName'],
  ['Distributed Transaction Coordinator', 'createDtc'],
  ['Microsoft Exchange System Attendant', 'createSystemAttendant'],
  ['Microsoft Exchange POP3 Server Instance', 'createPop3'],
  ['Majority Node Set', 'createMajorityNodeSet'],
  ['Physical Disk', 'createDiskResource'],
  ['Local Quorum', 'createLocalQuorum'],
] as const satisfies readonly (readonly [CommandOf<'createResource'>['resourceType'], string])[]);

const createResource = {
  identity: ['resourceType'],
  names: 'resource',
  isDone(world, { resourceType }, { before }) {
    const existing = rows(world, 'resource').filter((row) => row.resourceType === resourceType);
    const wanted = before.filter((one) => one.type === 'createResource' && one.resourceType === resourceType);
    const core = Number(resourceType === 'IP Address' || resourceType === 'Network Name');
    return existing.length - core >= wanted.length;
  },
  findConflict(world, { resource: subject, resourceType, group: wanted }, { solution }) {
    const row = findResourceByName(world, subject);
    if (row === undefined || findGroupByName(world, wanted) === undefined) return false;
    // A type cannot be changed, so such a resource is deleted.
    if (row.resourceType !== resourceType) {
      const repair = whileOffline(world, subject, { type: 'deleteResource', resource: subject });
      return { conflict: 'wrongType', subject, actual: row.resourceType, wanted: resourceType, repair };
    }
    const actual = getGroupOfResource(world, subject);
    const isMovedLater = (one: Command) => one.type === 'changeResourceGroup' && one.resource === subject;
    if (actual === wanted || solution.some(isMovedLater)) return false;
    return { conflict: 'wrongGroup', subject, actual, wanted, repair: changeGroup(world, subject, wanted) };
  },
  /** Selects the network by address, because the trainee may have named it differently. */
  adapt(world, command) {
    const [part] = command.parameters.address?.split('.') ?? [];
    const node = listClusterNodes(world)[0]?.id ?? 'node:';
    const network = rows(world, 'network').find((row) =>
      findNicOnNetwork(world, node, row)?.address.startsWith(`${part}.`),
    )?.name;
    return network === undefined ? command : { ...command, parameters: { ...command.parameters, network } };
  },
  task: ({ resourceType }) => resourceTasks.get(resourceType as never) ?? 'createResource',
} satisfies Guide<CommandOf<'createResource'>>;

const failbackTasks = {
  prevent: 'preventFailback',
  immediate: 'allowFailback',
  window: 'failbackWindow',
} as const;

const getFailoverProperties = (command: Partial<CommandOf<'setGroupProperties'>>) => ({
  FailoverThreshold: command.failoverThreshold,
  FailoverPeriod: command.failoverPeriodHours,
});

const setGroupProperties = {
  isDone(world, { group, preferredOwners, antiAffinityClasses = [], failback }) {
    const row = findGroupByName(world, group);
    return (
      row !== undefined &&
      hasNodes(world, row.preferredOwners, preferredOwners) &&
      antiAffinityClasses.every((name) => row.antiAffinityClasses.includes(name)) &&
      (failback === undefined || failback.kind === row.failback.kind)
    );
  },
  otherPlace: (command) =>
    (command.antiAffinityClasses ?? command.persistentState) !== undefined && 'command-prompt',
  task({ antiAffinityClasses, preferredOwners, failback, ...others }) {
    if (antiAffinityClasses !== undefined) return antiAffinityClasses.length > 0 ? 'antiAffinity' : null;
    if (preferredOwners !== undefined) return preferredOwners.length > 0 ? 'preferredOwners' : 'noOwners';
    if (failback !== undefined) return failbackTasks[failback.kind];
    if (others.persistentState === true) return 'persistentState';
    return (others.failoverThreshold ?? others.failoverPeriodHours) === undefined ? null : 'failoverPolicy';
  },
  properties: getFailoverProperties,
} satisfies Guide<CommandOf<'setGroupProperties'>>;

const setResourceProperties = {
  isDone(world, { resource, possibleOwners }) {
    const row = findResourceByName(world, resource);
    return row !== undefined && hasNodes(world, row.possibleOwners.toSorted(), possibleOwners?.toSorted());
  },
  otherPlace: ({ maintenance }) => maintenance !== undefined && 'command-prompt',
  task({ parameters = {}, ...command }) {
    if (command.possibleOwners !== undefined) return 'possibleOwners';
    if (command.dependsOn !== undefined) return 'dependencies';
    if (command.maintenance === false) return 'endMaintenance';
    if ((parameters.address ?? parameters.mask ?? parameters.network) !== undefined)
      return 'addressParameters';
    if ((parameters.networkName ?? parameters.requireDns ?? parameters.requireKerberos) !== undefined)
      return 'nameParameters';
    if ((command.restartAction ?? command.restartThreshold ?? command.restartPeriodMs) !== undefined)
      return 'restartPolicy';
    if ((command.looksAliveMs ?? command.isAliveMs) !== undefined) return 'pollIntervals';
    return command.pendingTimeoutMs === undefined ? null : 'pendingTimeout';
  },
  properties: (command) => ({
    RestartAction: command.restartAction && restartActionCodes[command.restartAction],
    RestartThreshold: command.restartThreshold,
    RestartPeriod: command.restartPeriodMs,
    LooksAlivePollInterval: command.looksAliveMs,
    IsAlivePollInterval: command.isAliveMs,
    PendingTimeout: command.pendingTimeoutMs,
  }),
} satisfies Guide<CommandOf<'setResourceProperties'>>;

export const resourceGuides = {
  createGroup: { names: 'group', isDone: (world, { group }) => findGroupByName(world, group) !== undefined },
  deleteGroup: {},
  renameGroup: {},
  setGroupProperties,
  onlineGroup: {
    isDone: isGroupIn('Online'),
    effect: 'retry',
  },
  offlineGroup: {
    isDone: isGroupIn('Offline'),
    needsIdleCluster: true,
  },
  moveGroup: {
    isDone: (world, { group, to }) => findGroupByName(world, group)?.owner === findNodeByName(world, to)?.id,
    needsIdleCluster: true,
    task: ({ to }) => (to === '' ? 'moveGroupAway' : 'moveGroup'),
  },
  createResource,
  deleteResource: { isDone: (world, { resource }) => findResourceByName(world, resource) === undefined },
  renameResource: {},
  changeResourceGroup: {
    isDone: (world, { resource, group }) => getGroupOfResource(world, resource) === group,
    task: ({ resource }, world) =>
      findResourceByName(world, resource)?.resourceType === 'Physical Disk'
        ? 'changeDiskGroup'
        : 'changeResourceGroup',
  },
  setResourceProperties,
  setResourceTypeProperties: {},
  onlineResource: {
    isDone: isResourceIn('Online'),
    effect: 'retry',
  },
  // A failed resource cannot be taken offline, and can be changed or deleted as it is.
  offlineResource: {
    isDone: isResourceIn('Offline', 'Failed'),
  },
  failResource: {},
  addRegistryCheckpoint: {},
  removeRegistryCheckpoint: {},
} as const satisfies Guides;
