import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { ResourceId } from '../../core/ids.ts';
import { type CommandResult, rejectedResult } from '../../core/reasons.ts';
import { findResourceByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  type SourceComputerFields,
  sourceComputerSchemaFields,
} from '../../windows/commands/directory-support.ts';
import {
  builtInResourceTypeNames,
  isBuiltInResourceType,
  resourceTypeSpecs,
} from '../resource-types/resource-type-specs.ts';
import { addResource } from '../resources/add-resource.ts';
import { findMissingRequirement } from '../resources/completeness.ts';
import type { ResourceParameterFields } from '../resources/parameter-fields.ts';
import { resourceParametersSchema } from '../resources/parameter-schema.ts';
import { checkResourceParameters, toStoredParameters } from '../resources/parameters.ts';
import { addCheckpoint, checkNewRegistryCheckpoint } from '../resources/registry-checkpoints.ts';
import type { ResourceDll } from '../resources/resource-dll.ts';
import { isResourceTypeAtLimit } from '../resources/resource-types.ts';
import { changeStoredProperties, type StoredPropertyChange } from '../stored-properties.ts';
import type { Resource, ResourceTypeName } from '../world.ts';
import {
  checkClusterReachable,
  checkGroupExists,
  checkNodeIsMember,
  checkObjectName,
  checkResourceExists,
  getGroupByName,
  getResourceByName,
} from './cluster-checks.ts';
import { storedPropertyChangesSchema } from './store-properties.ts';

export interface CreateResource extends SourceComputerFields {
  readonly type: 'createResource';
  readonly resource: string;
  readonly description: string;
  readonly resourceType: ResourceTypeName;
  readonly group: string;
  readonly separateMonitor: boolean;
  /** An empty list means all nodes. */
  readonly possibleOwners: string[];
  readonly dependsOn: string[];
  readonly parameters: ResourceParameterFields;
  /**
   * Allows required parameters and dependencies to be added later. cluster.exe permits this (C-4), but the
   * wizard does not (U-24).
   */
  readonly incomplete?: boolean;
  /** The keys under HKEY_LOCAL_MACHINE to replicate, as entered on the wizard's last page. */
  readonly checkpoints?: string[];
  /** Properties that can be set only with cluster.exe (C-9). */
  readonly stored?: StoredPropertyChange[];
}

/** The schema fields for a new resource, shared with other wizards that create resources. */
export const newResourceSchemaFields = {
  resource: z.string(),
  description: z.string(),
  resourceType: z.enum(builtInResourceTypeNames),
  separateMonitor: z.boolean(),
  possibleOwners: z.array(z.string()),
  dependsOn: z.array(z.string()),
  parameters: resourceParametersSchema,
  checkpoints: z.optional(z.array(z.string())),
};

function dependenciesOf(world: World, command: CreateResource): readonly Resource[] {
  return command.dependsOn.map((name) => assertDefined(findResourceByName(world, name)));
}

function checkDependencies(world: World, command: CreateResource): CheckResult {
  const group = getGroupByName(world, command.group);
  const depends = dependenciesOf(world, command);
  const outsideGroup = depends.find((row) => row.group !== group.id);
  return (
    rejectIf(outsideGroup !== undefined, 'resource.otherGroup', { resource: outsideGroup?.name ?? '' }) ??
    checkComplete(command, depends)
  );
}

/** Rejects missing parameters or dependencies, unless `incomplete` is set and the type allows it. */
function checkComplete(
  { resourceType, parameters, incomplete }: CreateResource,
  dependsOn: readonly Resource[],
): CheckResult {
  const missing = findMissingRequirement({ resourceType, dependsOn, parameters });
  const canBeIncomplete = incomplete === true && resourceTypeSpecs[resourceType].creation !== 'completeOnly';
  if (missing === null || canBeIncomplete) return null;
  return rejectIf(true, missing.reason, missing.params);
}

function checkTypeCreatable(world: World, resourceType: ResourceTypeName): CheckResult {
  const isAutomatic = resourceTypeSpecs[resourceType].creation === 'automatic';
  return (
    rejectIf(isAutomatic, 'exchange.automaticType', { resourceType }) ??
    rejectIf(isResourceTypeAtLimit(world, resourceType), 'resource.tooManyOfType', { resourceType })
  );
}

function checkRegistryKeys(world: World, command: CreateResource): CheckResult {
  const { resource, group, checkpoints = [] } = command;
  const owner = assertDefined(world.entities.node[getGroupByName(world, group).owner]);
  for (const [index, key] of checkpoints.entries()) {
    const rejection = checkNewRegistryCheckpoint(world, {
      resource,
      owner,
      key,
      others: checkpoints.slice(0, index),
    });
    if (rejection !== null) return rejection;
  }
  return null;
}

function checkPermissions(world: World, { resourceType, group, from }: CreateResource): CheckResult {
  const owner = assertDefined(world.entities.node[getGroupByName(world, group).owner]);
  return resourceTypeSpecs[resourceType].checkPermissions?.(world, from, owner) ?? null;
}

function query(world: World, command: CreateResource, dll: ResourceDll): CommandResult {
  const { resource, group, resourceType, parameters } = command;
  if (!isBuiltInResourceType(resourceType)) return rejectedResult('resource.typeUnknown', { resourceType });
  return runChecks([
    () => checkClusterReachable(world),
    () => checkObjectName(resource),
    () => rejectIf(findResourceByName(world, resource) !== undefined, 'name.taken', { name: resource }),
    () => checkGroupExists(world, group),
    () => checkTypeCreatable(world, resourceType),
    () => checkPermissions(world, command),
    ...command.possibleOwners.map((node) => () => checkNodeIsMember(world, node)),
    ...command.dependsOn.map((name) => () => checkResourceExists(world, name)),
    () => checkDependencies(world, command),
    () =>
      checkResourceParameters(world, {
        resourceType,
        group: getGroupByName(world, group),
        dependsOn: dependenciesOf(world, command),
        parameters,
        self: null,
      }),
    () => dll.checkNew(world, resourceType, dependenciesOf(world, command)),
    () => checkRegistryKeys(world, command),
  ]);
}

/**
 * Creates a resource from the New Resource wizard (E-26 to E-30, U-24, U-26) or from cluster.exe, which can
 * complete it with later commands (C-4). Creating a System Attendant also creates the other EVS resources
 * (E-12 to E-17).
 */
export const defineCreateResource = (dll: ResourceDll): CommandSpec<CreateResource> => ({
  type: 'createResource',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      ...newResourceSchemaFields,
      group: z.string(),
      incomplete: z.optional(z.boolean()),
      stored: z.optional(storedPropertyChangesSchema()),
      ...sourceComputerSchemaFields,
    }),
  prompt: 'cluster res <resource> /create /group:<group> /type:"<type>"',
  query: (world, command) => query(world, command, dll),
  errorCodes: { 'name.taken': 5010 },
  execute(tx, command) {
    const group = getGroupByName(tx.world, command.group);
    const dependsOn: ResourceId[] = command.dependsOn.map((name) => getResourceByName(tx.world, name).id);
    const id = addResource(tx, {
      name: command.resource,
      description: command.description,
      resourceType: command.resourceType,
      group: group.id,
      dependsOn,
      possibleOwners: command.possibleOwners.map((node) => getNodeByName(tx.world, node).id),
      separateMonitor: command.separateMonitor,
      parameters: toStoredParameters(tx.world, command.parameters),
    });
    for (const key of command.checkpoints ?? []) addCheckpoint(tx, id, key);
    changeStoredProperties(tx, { kind: 'resource', name: command.resource }, command.stored ?? []);
    dll.onCreated(tx, tx.get('resource', id), group);
  },
});
