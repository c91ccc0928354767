import { rejectIf, runChecks } from '../../core/checks.ts';
import type { NodeId } from '../../core/ids.ts';
import type { Verdict } from '../../core/reasons.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listNodesWithDiskMounted } from '../../windows/storage.ts';
import { findDiskContainingPath } from '../../windows/volumes.ts';
import { resourceState } from '../states.ts';
import type { Resource, ResourceTypeName } from '../world.ts';
import type { ParameterValidationInput } from './parameter-fields.ts';
import { requirementsByResourceType } from './resource-type-rules.ts';

type PathParameter = 'sharePath' | 'currentDirectory' | 'scriptFilePath' | 'spoolDirectory';

/** For each resource type, the private property that contains a path on the owner node. */
const pathOfType: { readonly [T in ResourceTypeName]?: PathParameter } = {
  'File Share': 'sharePath',
  'Generic Application': 'currentDirectory',
  'Generic Script': 'scriptFilePath',
  'Print Spooler': 'spoolDirectory',
};

const isFullPath = (path: string): boolean => /^[A-Za-z]:\\[^"*?<>|]*$/.test(path);

const MAX_SHARE_NAME_LENGTH = 80;

/**
 * Validates File Share, Print Spooler and generic resource parameters. Omitted ones can be set later (C-4).
 */
export function validatePathAndShareParameters(
  _: World,
  { resourceType, parameters }: ParameterValidationInput,
): Verdict {
  const key = pathOfType[resourceType];
  const path = key === undefined ? '' : (parameters[key] ?? '');
  const share = parameters.shareName ?? '';
  const emptied = requirementsByResourceType[resourceType].parameters.find((one) => parameters[one] === '');
  return runChecks([
    () => rejectIf(emptied !== undefined, 'parameter.missing', { parameter: emptied ?? '' }),
    () =>
      rejectIf(share.length > MAX_SHARE_NAME_LENGTH, 'name.tooLong', {
        longest: MAX_SHARE_NAME_LENGTH,
        parameter: 'shareName',
      }),
    () =>
      rejectIf(/["/\\[\]:|<>+=;,?*]/.test(share), 'name.invalidCharacters', {
        name: share,
        parameter: 'shareName',
      }),
    () => rejectIf(path !== '' && !isFullPath(path), 'parameter.noPath', { path, parameter: key ?? '' }),
  ]);
}

/** Whether the path is on the node's C: drive or on a volume that it currently has mounted (L-41, L-57). */
function isPathAvailable(world: World, node: NodeId, path: string): boolean {
  if (sameName(path.slice(0, 1), 'C')) return true;
  const disk = findDiskContainingPath(world, path);
  return disk !== undefined && listNodesWithDiskMounted(world, disk.id).includes(node);
}

/**
 * Whether the node already hosts a share with this name. Share names are scoped to the node, not to the
 * network name.
 */
function hasDuplicateShareName(world: World, { id, parameters }: Resource, node: NodeId): boolean {
  const name = parameters.shareName;
  return rows(world, 'resource').some(
    (other) =>
      other.id !== id &&
      name !== undefined &&
      sameName(other.parameters.shareName ?? '', name) &&
      world.entities.group[other.group]?.owner === node &&
      resourceState(world, other.id) === 'Online',
  );
}

/** Returns a problem code if a missing folder or duplicate share name prevents the resource from starting. */
export function findPathOrShareProblem(world: World, resource: Resource, owner: NodeId): string | null {
  const key = pathOfType[resource.resourceType];
  const path = key === undefined ? '' : (resource.parameters[key] ?? '');
  if (path !== '' && !isPathAvailable(world, owner, path)) return 'folderMissing';
  return hasDuplicateShareName(world, resource, owner) ? 'shareNameTaken' : null; // V-20
}
