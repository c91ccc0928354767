// The lines that create, change and delete resources, in either tool.
import type { CommandOf, Resource, ResourceParameterFields, World } from '#domain';
import {
  findDiskByLetterOrMountPath,
  findResourceByName,
  getStoredParameters,
  isExchangeResourceType,
  listClusterNodes,
  listDirectDependents,
  listParameters,
  restartActionCodes,
} from '#domain/selectors';
import { type Assignment, type ClusterTool, ifChanged, MAX_DWORD, subtract } from './cluster-tool.ts';
import { createGroup, listNodeNames, setGroupProperties } from './group-lines.ts';
import { type Lines, type LineTable, NO_LINES } from './line.ts';

type NewResource = Omit<CommandOf<'createResource'>, 'type'>;

const toNumber = <T>(value: T | boolean) => (typeof value === 'boolean' ? Number(value) : value);

/** Sets the parameters that differ from those of `row` or, for a new resource, from the defaults. */
function setParameters(
  world: World,
  tool: ClusterTool,
  { resource, resourceType }: Pick<NewResource, 'resource' | 'resourceType'>,
  parameters: ResourceParameterFields,
  row?: Resource,
): Lines {
  const { network = 'net:', disk, ...stored } = row === undefined ? {} : getStoredParameters(row);
  const current: ResourceParameterFields = { ...stored };
  const wantedDisk = findDiskByLetterOrMountPath(world, parameters.disk ?? '');
  const letter = wantedDisk?.volume?.letter;
  // Only a drive letter identifies a disk on the command line.
  if (parameters.disk !== undefined && wantedDisk?.id !== disk && !letter) return NO_LINES;
  const assignments = listParameters(resourceType).flatMap((parameter): readonly Assignment[] => {
    const { key, property } = parameter;
    if (parameters[key] === undefined) return [];
    if (key === 'disk') return letter ? [[property, `${letter}:`]] : [];
    if (key === 'network') return ifChanged(property, parameters[key], world.entities.network[network]?.name);
    const before = current[key] ?? ('default' in parameter ? parameter.default : '');
    return ifChanged(property, toNumber(parameters[key]) ?? MAX_DWORD, toNumber(before) ?? MAX_DWORD);
  });
  return tool.setPrivate(resource, assignments);
}

function createResource(command: NewResource, world: World, tool: ClusterTool): Lines {
  const { resource, resourceType, possibleOwners, stored = [], checkpoints = [] } = command;
  // Only the wizard in Cluster Administrator creates the objects that Exchange needs in Active Directory.
  if (isExchangeResourceType(resourceType) || stored.length > 0) return NO_LINES;
  const nodes = listClusterNodes(world).map(({ name }) => name);
  const isRestricted = possibleOwners.length > 0 && subtract(nodes, possibleOwners).length > 0;
  return [
    tool.createResource(resource, command.group, resourceType, command.separateMonitor),
    ...tool.setCommon(
      { kind: 'resource', name: resource },
      ifChanged('Description', command.description, ''),
    ),
    ...(isRestricted ? tool.setPossibleOwners(resource, { before: nodes, after: possibleOwners }) : []),
    ...command.dependsOn.map((provider) => tool.addDependency(resource, provider)),
    ...setParameters(world, tool, command, command.parameters),
    resourceType === 'File Share' && tool.limitShareAccess(resource),
    ...checkpoints.map((key) => tool.addCheckpoint(resource, key)),
  ];
}

function listCommonChanges(
  command: CommandOf<'setResourceProperties'>,
  row: Resource,
): readonly Assignment[] {
  const { restartAction, looksAliveMs, isAliveMs } = command;
  return [
    ...ifChanged('Description', command.description, row.description),
    ...ifChanged('SeparateMonitor', toNumber(command.separateMonitor), Number(row.separateMonitor)),
    ...ifChanged(
      'RestartAction',
      restartAction && restartActionCodes[restartAction],
      restartActionCodes[row.restartAction],
    ),
    ...ifChanged('RestartThreshold', command.restartThreshold, row.restartThreshold),
    ...ifChanged('RestartPeriod', command.restartPeriodMs, row.restartPeriodMs),
    ...ifChanged(
      'RetryPeriodOnFailure',
      command.retryPeriodMs === null ? MAX_DWORD : command.retryPeriodMs,
      row.retryPeriodMs ?? MAX_DWORD,
    ),
    ...ifChanged('PendingTimeout', command.pendingTimeoutMs, row.pendingTimeoutMs),
    ...ifChanged(
      'LooksAlivePollInterval',
      looksAliveMs === 0 ? MAX_DWORD : looksAliveMs,
      row.looksAliveMs ?? MAX_DWORD,
    ),
    ...ifChanged('IsAlivePollInterval', isAliveMs === 0 ? MAX_DWORD : isAliveMs, row.isAliveMs ?? MAX_DWORD),
    ...ifChanged('PersistentState', toNumber(command.persistentState)),
  ];
}

const editList = (list: readonly string[], added: readonly string[] = [], removed: readonly string[] = []) =>
  subtract([...list, ...added], removed);

function setResourceProperties(
  command: CommandOf<'setResourceProperties'>,
  world: World,
  tool: ClusterTool,
): Lines {
  const { resource, maintenance, parameters = {} } = command;
  const row = findResourceByName(world, resource);
  if (row === undefined) return NO_LINES;
  const before = listNodeNames(world, row.possibleOwners);
  const after = editList(command.possibleOwners ?? before, command.addOwner, command.removeOwner);
  const providers = row.dependsOn.flatMap((id) => world.entities.resource[id]?.name ?? []);
  const wanted = editList(command.dependsOn ?? providers, command.addDependency, command.removeDependency);
  const others = [
    // A required dependency can be removed only after its replacement has been added.
    ...subtract(wanted, providers).map((provider) => tool.addDependency(resource, provider)),
    ...subtract(providers, wanted).map((provider) => tool.removeDependency(resource, provider)),
    ...tool.setCommon({ kind: 'resource', name: resource }, listCommonChanges(command, row)),
    ...setParameters(world, tool, { resource, resourceType: row.resourceType }, parameters, row),
    maintenance !== undefined && tool.setMaintenance(resource, maintenance),
  ];
  const setsOnlyOwners = command.possibleOwners !== undefined && others.every((line) => line === false);
  const setsOwners = setsOnlyOwners || before.toSorted().join() !== after.toSorted().join();
  return [...(setsOwners ? tool.setPossibleOwners(resource, { before, after }) : []), ...others];
}

/** Lists a resource after all those that depend on it. */
const listForDeletion = (world: World, row: Resource): readonly string[] => [
  ...new Set([
    ...listDirectDependents(world, row.id).flatMap((one) => listForDeletion(world, one)),
    row.name,
  ]),
];

function configureApplication(
  { group, virtualServer, application }: CommandOf<'configureApplication'>,
  world: World,
  tool: ClusterTool,
): Lines {
  const last = application === null ? [] : createResource({ ...application, group }, world, tool);
  if (virtualServer === null) return last;
  const { existingGroup, description, policy, ipAddress, networkName } = virtualServer;
  const common = { group, separateMonitor: false };
  const dependsOn = [ipAddress.resource];
  return [
    ...(existingGroup === ''
      ? createGroup({ group, description: '', preferredOwners: [] }, world, tool)
      : []),
    ...setGroupProperties({ ...policy, group: existingGroup || group, description }, world, tool),
    !['', group].includes(existingGroup) && tool.rename({ kind: 'group', name: existingGroup }, group),
    ...createResource({ ...common, ...ipAddress, resourceType: 'IP Address', dependsOn: [] }, world, tool),
    ...createResource({ ...common, ...networkName, resourceType: 'Network Name', dependsOn }, world, tool),
    ...last,
  ];
}

export const resourceLines: LineTable<ClusterTool> = {
  createResource,
  setResourceProperties,
  configureApplication,
  renameResource: ({ resource, name }, _, tool) => [tool.rename({ kind: 'resource', name: resource }, name)],
  deleteResource({ resource }, world, tool) {
    const row = findResourceByName(world, resource);
    return row === undefined ? NO_LINES : listForDeletion(world, row).map((one) => tool.deleteResource(one));
  },
  addRegistryCheckpoint: ({ resource, key }, _, tool) => [tool.addCheckpoint(resource, key)],
};
