import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { NodeId } from '../../core/ids.ts';
import { findNetworkByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { toDiskParameters } from '../../hardware/disk-signatures.ts';
import { findDiskByLetterOrMountPath } from '../../windows/volumes.ts';
import type { ParameterKind } from '../resource-types/parameter-spec.ts';
import { listParameters, resourceTypeSpecs } from '../resource-types/resource-type-specs.ts';
import type { Resource, ResourceParameters } from '../world.ts';
import type { ParameterValidationInput, ResourceParameterFields } from './parameter-fields.ts';
import { isFullPath, isPathAvailable } from './paths.ts';

type Configured = Pick<ParameterValidationInput, 'resourceType' | 'parameters'>;

/** Lists the values that are set for the type's parameters of the given kinds. */
function listTextValues({ resourceType, parameters }: Configured, ...kinds: readonly ParameterKind[]) {
  return listParameters(resourceType).flatMap(({ key, kind }) => {
    const value = parameters[key];
    return kinds.includes(kind) && typeof value === 'string' ? { key, value } : [];
  });
}

/** Returns a rejection if the parameters are invalid, or null otherwise. */
export function checkResourceParameters(world: World, input: ParameterValidationInput): CheckResult {
  const empty = listTextValues(input, 'text', 'path', 'folder').find(({ value }) => value === '');
  const invalidPath = listTextValues(input, 'path', 'folder').find(({ value }) => !isFullPath(value));
  return (
    rejectIf(empty !== undefined, 'parameter.missing', { parameter: empty?.key ?? '' }) ??
    resourceTypeSpecs[input.resourceType].checkParameters?.(world, input) ??
    rejectIf(invalidPath !== undefined, 'parameter.noPath', {
      path: invalidPath?.value ?? '',
      parameter: invalidPath?.key ?? '',
    })
  );
}

/** Whether the node cannot access a file or folder that the resource's parameters name. */
export const hasUnavailablePath = (world: World, resource: Resource, node: NodeId): boolean =>
  listTextValues(resource, 'path', 'folder').some(
    ({ value }) => value !== '' && !isPathAvailable(world, node, value),
  );

/** Lists the folders whose contents a resource serves. */
export const listResourceFolders = (resource: Resource): readonly string[] =>
  listTextValues(resource, 'folder').map(({ value }) => value);

/** Converts names to IDs for storage. The parameters must have passed `checkResourceParameters`. */
export function toStoredParameters(world: World, fields: ResourceParameterFields): ResourceParameters {
  const { network, disk, ...rest } = fields;
  const networkRow = network === undefined ? undefined : findNetworkByName(world, network);
  const diskRow = disk === undefined ? undefined : findDiskByLetterOrMountPath(world, disk);
  return {
    ...rest,
    ...(networkRow === undefined ? {} : { network: networkRow.id }),
    ...(diskRow === undefined ? {} : toDiskParameters(diskRow)),
  };
}
