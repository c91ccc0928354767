import type {
  BasicParameterKey,
  CommandOf,
  Parameter,
  ParameterKey,
  Reason,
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
  listAllParameters,
  listBasicParameters,
  listClusterNodes,
  listGroupResources,
  rows,
  SYSTEM_ATTENDANT_TYPE,
  volumeAccessPath,
} from '#domain/selectors';
import { validateRequiredNames, type WizardSpec, type WizardState } from '../../shared/wizard-machine.ts';
import { hasRegistryPage } from './resource-draft.ts';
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
  /** The input for all types, so that it survives a change of type. */
  readonly parameters: ResourceParameterFields;
  /** The root keys on the Registry Replication page. */
  readonly checkpoints: readonly string[];
}

export type NewResourcePageId =
  | 'resource'
  | 'owners'
  | 'dependencies'
  | 'parameters'
  | 'adminGroup'
  | 'routingGroup'
  | 'dataDirectory'
  | 'summary'
  | 'registryReplication';

/** The System Attendant has a page for each parameter, followed by a summary (U-26). */
const attendantPages = ['adminGroup', 'routingGroup', 'dataDirectory', 'summary'] as const;

const parameterByAttendantPage: Partial<Readonly<Record<NewResourcePageId, ParameterKey>>> = {
  adminGroup: 'administrativeGroup',
  routingGroup: 'routingGroup',
  dataDirectory: 'dataDirectory',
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
  'address.invalid': 'parameters',
  'mask.invalid': 'parameters',
  'address.taken': 'parameters',
  'address.wrongSubnet': 'parameters',
  'network.unknown': 'parameters',
  'network.notForClients': 'parameters',
  'disk.unknown': 'parameters',
  'disk.alreadyResource': 'parameters',
  'disk.dynamic': 'parameters',
  'disk.noVolume': 'parameters',
  'disk.notVisible': 'parameters',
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

function listParameterPageIds(resourceType: ResourceTypeName): readonly NewResourcePageId[] {
  if (resourceType === SYSTEM_ATTENDANT_TYPE) return attendantPages;
  return listBasicParameters(resourceType).length > 0 ? ['parameters'] : [];
}

/** Returns the wizard's pages for the selected resource type. */
export function listNewResourcePageIds({ resourceType }: NewResourceFields): readonly NewResourcePageId[] {
  return [
    'resource',
    'owners',
    'dependencies',
    ...listParameterPageIds(resourceType),
    ...(hasRegistryPage(resourceType) ? (['registryReplication'] as const) : []),
  ];
}

/** Lists the parameters that the user enters on a page. */
export const listPageParameters = (
  page: NewResourcePageId,
  resourceType: ResourceTypeName,
): readonly Parameter<BasicParameterKey>[] =>
  listBasicParameters(resourceType).filter(
    ({ key }) => page === 'parameters' || key === parameterByAttendantPage[page],
  );

function findBlankParameter(page: NewResourcePageId, fields: NewResourceFields): Reason | null {
  const values = parametersOf(fields);
  const blank = listPageParameters(page, fields.resourceType).find(
    (parameter) => !('default' in parameter) && values[parameter.key] === '',
  );
  if (blank === undefined) return null;
  return blank.kind === 'netbiosName'
    ? { reason: 'name.empty', params: {} }
    : { reason: 'parameter.missing', params: { parameter: blank.key } };
}

/** Defines the New Resource wizard, which submits `createResource`. */
export const newResourceWizardSpec: WizardSpec<NewResourceFields, NewResourcePageId> = {
  getPages: listNewResourcePageIds,
  buildCommand: buildCreateResourceCommand,
  findErrorPage: (reason, fields, params) => {
    if (params['parameter'] !== undefined)
      return fields.resourceType === SYSTEM_ATTENDANT_TYPE ? null : 'parameters';
    if (reason.startsWith('name.')) return isNetworkNameError(fields, params) ? 'parameters' : 'resource';
    return pageByReason[reason] ?? null;
  },
  findMissingInput: (page, fields) =>
    page === 'resource'
      ? validateRequiredNames(fields.resource, fields.group)
      : findBlankParameter(page, fields),
};

/**
 * Returns the initial wizard state. An empty `group` selects the first group. All nodes start as possible
 * owners.
 */
export function initialResourceWizardState(
  world: World,
  group: string,
): WizardState<NewResourceFields, NewResourcePageId> {
  const network = listClientNetworkNames(world)[0] ?? '';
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
      parameters: { network, mask: maskOf(world, network) ?? '', ...selectFirstOptions(world) },
      checkpoints: [],
    },
  };
}

/** Selects the first option of every parameter that offers a choice. */
const selectFirstOptions = (world: World): ResourceParameterFields =>
  Object.fromEntries(
    listAllParameters().flatMap((parameter) =>
      parameter.kind === 'choice' ? [[parameter.key, parameter.listOptions(world)[0] ?? '']] : [],
    ),
  );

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
  const parameters = change.parameters ?? before.parameters;
  const { network = '', dataDirectory = '' } = parameters;
  const mask = network === before.parameters.network ? undefined : maskOf(world, network);
  const isProposal = dataDirectory === proposedDirectory(world, before.dependsOn);
  return {
    ...change,
    dependsOn,
    parameters: {
      ...parameters,
      ...(mask === undefined ? {} : { mask }),
      ...(isProposal ? { dataDirectory: proposedDirectory(world, dependsOn) } : {}),
    },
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
  const hasKeys = hasRegistryPage(fields.resourceType) && fields.checkpoints.length > 0;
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

/** Picks the selected type's parameters from the input. Each one that was not entered has its default. */
function parametersOf({ resourceType, parameters }: NewResourceFields): ResourceParameterFields {
  return Object.fromEntries(
    listBasicParameters(resourceType).map((parameter) => {
      const value = getParameterValue(parameter, parameters);
      return [parameter.key, typeof value === 'string' ? value.trim() : value];
    }),
  );
}

/** Returns the value that a parameter's control displays. */
export const getParameterValue = (parameter: Parameter, values: ResourceParameterFields) =>
  values[parameter.key] ?? ('default' in parameter ? parameter.default : '');

/** Whether a name error refers to the resource name rather than the network name (15 characters at most). */
export function isResourceNameError(resource: string, params: ReasonParams): boolean {
  return params['longest'] === undefined ? params['name'] === resource : params['longest'] !== 15;
}

/** Whether a name error refers to the type's NetBIOS name parameter. */
export function isNetworkNameError(
  { resource, resourceType }: NewResourceFields,
  params: ReasonParams,
): boolean {
  const hasNetworkName = listBasicParameters(resourceType).some(({ kind }) => kind === 'netbiosName');
  return hasNetworkName && !isResourceNameError(resource.trim(), params);
}
