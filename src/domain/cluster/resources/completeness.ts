import type { Reason } from '../../core/reasons.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listRequiredParameters, resourceTypeSpecs } from '../resource-types/resource-type-specs.ts';
import type { Resource, ResourceParameters, ResourceTypeName } from '../world.ts';
import type { ResourceParameterFields } from './parameter-fields.ts';

/** The type, dependencies and parameters of an existing or proposed resource. */
export interface ResourceConfig {
  readonly resourceType: ResourceTypeName;
  readonly dependsOn: readonly Resource[];
  readonly parameters: ResourceParameterFields | ResourceParameters;
  /** Whether the resource belongs to an Exchange 2000 virtual server. */
  readonly isOld?: boolean;
}

/** Returns the first required dependency type that is missing. */
export function findMissingDependencyType({
  resourceType,
  dependsOn,
  isOld = false,
}: Pick<ResourceConfig, 'resourceType' | 'dependsOn' | 'isOld'>): ResourceTypeName | undefined {
  const { dependencies, exchange2000Dependencies = dependencies } = resourceTypeSpecs[resourceType];
  const required = isOld ? exchange2000Dependencies : dependencies;
  return required.find((type) => !dependsOn.some((row) => row.resourceType === type));
}

/** Returns the name of the first required parameter that has no value. */
export function findMissingParameterName({
  resourceType,
  parameters,
}: Pick<ResourceConfig, 'resourceType' | 'parameters'>): keyof ResourceParameterFields | undefined {
  return listRequiredParameters(resourceType).find(({ key }) => (parameters[key] ?? '') === '')?.key;
}

/**
 * Returns the first missing dependency or parameter, or null if the resource is complete. cluster.exe can
 * create incomplete resources (C-4).
 */
export function findMissingRequirement(config: ResourceConfig): Reason | null {
  const resourceType = findMissingDependencyType(config);
  if (resourceType !== undefined) return { reason: 'resource.dependencyMissing', params: { resourceType } };
  const parameter = findMissingParameterName(config);
  return parameter === undefined ? null : { reason: 'parameter.missing', params: { parameter } };
}

/** Returns an existing resource's configuration, with its dependencies resolved. */
export function getResourceConfig(world: World, resource: Resource): ResourceConfig {
  const { resourceType, dependsOn, parameters } = resource;
  return {
    isOld: rows(world, 'evs').find(({ group }) => group === resource.group)?.version === '2000', // Z-7
    resourceType,
    dependsOn: dependsOn.flatMap((id) => world.entities.resource[id] ?? []),
    parameters,
  };
}
