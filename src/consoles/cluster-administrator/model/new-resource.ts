import type {
  CommandOf,
  ReasonCode,
  ReasonParams,
  ResourceParameterFields,
  ResourceTypeName,
  World,
} from '#domain';
import {
  canCreateResourceOfType,
  findGroupByName,
  findResourceByName,
  listClusterNodes,
  listGroupResources,
  rows,
  volumeAccessPath,
} from '#domain/selectors';
import {
  validateRequiredNames,
  validateRequiredParameter,
  type WizardSpec,
  type WizardState,
} from '../../shared/wizard-machine.ts';
import { findParameterPageId, type ParameterPageId, withPageParameterDefaults } from './parameter-pages.ts';
import { resourceTypesWithRegistryTab } from './resource-draft.ts';
import { listBuiltInResourceTypes } from './resource-types.ts';

/** The input fields of the New Resource wizard (U-24, U-26). */
export interface NewResourceFields {
  readonly resource: string;
  readonly description: string;
  readonly resourceType: ResourceTypeName;
  readonly group: string;
  readonly separateMonitor: boolean;
  readonly possibleOwners: readonly string[];
  readonly dependsOn: readonly string[];
  readonly address: string;
  readonly mask: string;
  readonly network: string;
  readonly enableNetbios: boolean;
  readonly networkName: string;
  readonly requireDns: boolean;
  readonly requireKerberos: boolean;
  readonly disk: string;
  readonly administrativeGroup: string;
  readonly routingGroup: string;
  readonly dataDirectory: string;
  /** The parameters entered for a File Share, Print Spooler or generic resource. */
  readonly program: ResourceParameterFields;
  /** The root keys on the Registry Replication page. */
  readonly checkpoints: readonly string[];
}

export type NewResourcePageId =
  | 'resource'
  | 'owners'
  | 'dependencies'
  | 'tcpip'
  | 'networkName'
  | 'disk'
  | 'adminGroup'
  | 'routingGroup'
  | 'dataDirectory'
  | 'summary'
  | ParameterPageId
  | 'registryReplication';

const typePages: Partial<Readonly<Record<ResourceTypeName, readonly NewResourcePageId[]>>> = {
  'IP Address': ['tcpip'],
  'Network Name': ['networkName'],
  'Physical Disk': ['disk'],
  'Microsoft Exchange System Attendant': ['adminGroup', 'routingGroup', 'dataDirectory', 'summary'],
};

const pageByReason: Partial<Readonly<Record<ReasonCode, NewResourcePageId>>> = {
  'resource.typeUnknown': 'resource',
  'resource.tooManyOfType': 'resource',
  'group.unknown': 'resource',
  'exchange.automaticType': 'resource',
  'exchange.notInstalled': 'resource',
  'exchange.tooManyEvs': 'resource',
  'owner.notPossible': 'owners',
  'node.unknown': 'owners',
  'node.notMember': 'owners',
  'cluster.none': 'resource',
  'cluster.unreachable': 'resource',
  'possibleOwners.empty': 'owners',
  'resource.unknown': 'dependencies',
  'resource.otherGroup': 'dependencies',
  'resource.cycle': 'dependencies',
  'resource.dependencyMissing': 'dependencies',
  'resource.notOnline': 'dependencies',
  'exchange.nameNotOnline': 'dependencies',
  'exchange.diskNotOnline': 'dependencies',
  'address.invalid': 'tcpip',
  'mask.invalid': 'tcpip',
  'address.taken': 'tcpip',
  'address.wrongSubnet': 'tcpip',
  'network.unknown': 'tcpip',
  'network.notForClients': 'tcpip',
  'disk.unknown': 'disk',
  'disk.alreadyResource': 'disk',
  'disk.dynamic': 'disk',
  'disk.noVolume': 'disk',
  'disk.notVisible': 'disk',
  'exchange.adminGroupUnknown': 'adminGroup',
  'exchange.routingGroupUnknown': 'routingGroup',
  'exchange.dataDirectoryInvalid': 'dataDirectory',
  'exchange.dataDirectoryNotShared': 'dataDirectory',
  'registry.keyInvalid': 'registryReplication',
  'registry.keyUnknown': 'registryReplication',
  'checkpoint.exists': 'registryReplication',
  'node.notUp': 'registryReplication',
  'cluster.startedWithoutQuorum': 'registryReplication',
};

/** Returns the wizard's pages for the selected resource type. */
export function listNewResourcePageIds({ resourceType }: NewResourceFields): readonly NewResourcePageId[] {
  const program = findParameterPageId(resourceType);
  return [
    'resource',
    'owners',
    'dependencies',
    ...(typePages[resourceType] ?? []),
    ...(program === undefined ? [] : [program]),
    ...(resourceTypesWithRegistryTab.includes(resourceType) ? (['registryReplication'] as const) : []),
  ];
}

/** Defines the New Resource wizard, which submits `createResource`. */
export const newResourceWizardSpec: WizardSpec<NewResourceFields, NewResourcePageId> = {
  getPages: listNewResourcePageIds,
  buildCommand: buildCreateResourceCommand,
  findErrorPage: (reason, fields, params) => {
    if (params['parameter'] !== undefined) return findParameterPageId(fields.resourceType) ?? null;
    if (reason.startsWith('name.')) return isNetworkNameError(fields, params) ? 'networkName' : 'resource';
    return pageByReason[reason] ?? null;
  },
  findMissingInput: (page, fields) => {
    if (page === 'resource') return validateRequiredNames(fields.resource, fields.group);
    if (page === 'networkName') return validateRequiredNames(fields.networkName);
    if (page === 'disk') return validateRequiredParameter('disk', fields.disk);
    if (page === 'dataDirectory') return validateRequiredParameter('dataDirectory', fields.dataDirectory);
    return null;
  },
};

/**
 * Returns the initial wizard state. An empty `group` selects the first group. All nodes start as possible
 * owners.
 */
export function initialResourceWizardState(
  world: World,
  group: string,
): WizardState<NewResourceFields, NewResourcePageId> {
  return {
    page: 'resource',
    fields: {
      resource: '',
      description: '',
      resourceType: firstType(world),
      group: group || (rows(world, 'group')[0]?.name ?? ''),
      separateMonitor: false,
      possibleOwners: listClusterNodes(world).map((node) => node.name),
      dependsOn: [],
      address: '',
      mask: maskOf(world, listClientNetworkNames(world)[0] ?? '') ?? '',
      network: listClientNetworkNames(world)[0] ?? '',
      enableNetbios: true,
      networkName: '',
      requireDns: false,
      requireKerberos: false,
      disk: '',
      administrativeGroup: world.directory.administrativeGroups[0] ?? '',
      routingGroup: world.directory.routingGroups[0] ?? '',
      dataDirectory: '',
      program: {},
      checkpoints: [],
    },
  };
}

/** Returns the first listed type that allows another resource to be created. */
function firstType(world: World): ResourceTypeName {
  return (
    listBuiltInResourceTypes(world).find((type) => canCreateResourceOfType(world, type)) ??
    'Generic Application'
  );
}

/** Lists a resource's possible dependencies: the names of all resources in its group. */
export function listDependencyOptions(world: World, group: string): readonly string[] {
  const found = findGroupByName(world, group);
  return found === undefined ? [] : listGroupResources(world, found).map((resource) => resource.name);
}

/**
 * Extends a field update with its side effects. Changing the group clears the dependencies, changing the
 * network sets the subnet mask, and changing the disk updates the default data directory.
 */
export function withDerivedResourceFields(
  world: World,
  before: NewResourceFields,
  change: Partial<NewResourceFields>,
): Partial<NewResourceFields> {
  const movesGroup = change.group !== undefined && change.group !== before.group;
  const dependsOn = movesGroup ? [] : (change.dependsOn ?? before.dependsOn);
  const isProposal = before.dataDirectory === proposedDirectory(world, before.dependsOn);
  return {
    ...change,
    ...(movesGroup ? { dependsOn } : {}),
    ...(change.network === undefined ? {} : { mask: maskOf(world, change.network) ?? before.mask }),
    ...(isProposal && change.dataDirectory === undefined
      ? { dataDirectory: proposedDirectory(world, dependsOn) }
      : {}),
  };
}

/**
 * Returns the default data directory, on the System Attendant's first disk dependency, or an empty string if
 * it has none (E-32).
 */
function proposedDirectory(world: World, dependsOn: readonly string[]): string {
  const disks = dependsOn.flatMap((name) => findResourceByName(world, name)?.parameters.disk ?? []);
  const disk = disks[0] === undefined ? undefined : world.entities.disk[disks[0]];
  const volume = disk === undefined ? '' : volumeAccessPath(world, disk);
  return volume === '' ? '' : `${volume}\\Exchsrvr`;
}

function maskOf(world: World, network: string): string | undefined {
  return rows(world, 'network').find((row) => row.name === network)?.mask;
}

/** Lists the networks enabled for client access, which IP Address resources require (W-2, W-3). */
export function listClientNetworkNames(world: World): readonly string[] {
  return rows(world, 'network')
    .filter((network) => network.role === 'client' || network.role === 'all')
    .map((network) => network.name);
}

/** Builds the `createResource` command, including only the parameters for the selected type. */
export function buildCreateResourceCommand(fields: NewResourceFields): CommandOf<'createResource'> {
  const hasKeys = resourceTypesWithRegistryTab.includes(fields.resourceType) && fields.checkpoints.length > 0;
  return {
    type: 'createResource',
    resource: fields.resource.trim(),
    description: fields.description.trim(),
    resourceType: fields.resourceType,
    group: fields.group,
    separateMonitor: fields.separateMonitor,
    possibleOwners: [...fields.possibleOwners],
    dependsOn: [...fields.dependsOn],
    parameters: parametersOf(fields),
    ...(hasKeys ? { checkpoints: [...fields.checkpoints] } : {}),
  };
}

/** Picks the parameters for the selected resource type from the wizard's fields. */
function parametersOf(fields: NewResourceFields): ResourceParameterFields {
  switch (fields.resourceType) {
    case 'IP Address':
      return {
        address: fields.address,
        mask: fields.mask,
        network: fields.network,
        enableNetbios: fields.enableNetbios,
      };
    case 'Network Name':
      return {
        networkName: fields.networkName.trim(),
        requireDns: fields.requireDns,
        requireKerberos: fields.requireKerberos,
      };
    case 'Physical Disk':
      return { disk: fields.disk };
    case 'Microsoft Exchange System Attendant':
      return {
        administrativeGroup: fields.administrativeGroup,
        routingGroup: fields.routingGroup,
        dataDirectory: fields.dataDirectory.trim(),
      };
    default:
      return programOf(fields);
  }
}

function programOf({ resourceType, program }: NewResourceFields): ResourceParameterFields {
  const page = findParameterPageId(resourceType);
  return page === undefined ? {} : withPageParameterDefaults(page, program);
}

/** Whether a name error refers to the resource name rather than the network name (15 characters at most). */
export function isResourceNameError(resource: string, params: ReasonParams): boolean {
  return params['longest'] === undefined ? params['name'] === resource : params['longest'] !== 15;
}

function isNetworkNameError({ resource, resourceType }: NewResourceFields, params: ReasonParams): boolean {
  return resourceType === 'Network Name' && !isResourceNameError(resource.trim(), params);
}
