import { judge, refuseIf } from '../../core/checks.ts';
import type { NodeId } from '../../core/ids.ts';
import type { Verdict } from '../../core/reasons.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { diskHolders } from '../../windows/storage.ts';
import { diskOfPath } from '../../windows/volumes.ts';
import { resourceState } from '../states.ts';
import type { Resource, ResourceTypeName } from '../world.ts';
import type { ParameterQuestion } from './parameter-fields.ts';
import { resourceTypeRules } from './resource-type-rules.ts';

type PathParameter = 'sharePath' | 'currentDirectory' | 'scriptFilePath' | 'spoolDirectory';

/** For each resource type, the private property that contains a path on the owner node. */
const pathOfType: { readonly [T in ResourceTypeName]?: PathParameter } = {
  'File Share': 'sharePath',
  'Generic Application': 'currentDirectory',
  'Generic Script': 'scriptFilePath',
  'Print Spooler': 'spoolDirectory',
};

const isFullPath = (path: string): boolean => /^[A-Za-z]:\\[^"*?<>|]*$/.test(path);

const LONGEST_SHARE = 80;

/**
 * Validates File Share, Print Spooler and generic resource parameters. Omitted ones can be set later (C-4).
 */
export function programChecks(_: World, { resourceType, parameters }: ParameterQuestion): Verdict {
  const key = pathOfType[resourceType];
  const path = key === undefined ? '' : (parameters[key] ?? '');
  const share = parameters.shareName ?? '';
  const emptied = resourceTypeRules[resourceType].parameters.find((one) => parameters[one] === '');
  return judge([
    () => refuseIf(emptied !== undefined, 'parameter.missing', { parameter: emptied ?? '' }),
    () =>
      refuseIf(share.length > LONGEST_SHARE, 'name.tooLong', {
        longest: LONGEST_SHARE,
        parameter: 'shareName',
      }),
    () =>
      refuseIf(/["/\\[\]:|<>+=;,?*]/.test(share), 'name.invalidCharacters', {
        name: share,
        parameter: 'shareName',
      }),
    () => refuseIf(path !== '' && !isFullPath(path), 'parameter.noPath', { path, parameter: key ?? '' }),
  ]);
}

/** Whether the path is on the node's C: drive or on a volume that it currently has mounted (L-41, L-57). */
function leadsSomewhere(world: World, node: NodeId, path: string): boolean {
  if (sameName(path.slice(0, 1), 'C')) return true;
  const disk = diskOfPath(world, path);
  return disk !== undefined && diskHolders(world, disk.id).includes(node);
}

/**
 * Whether the node already hosts a share with this name. Share names are scoped to the node, not to the
 * network name.
 */
function sharesName(world: World, { id, parameters }: Resource, node: NodeId): boolean {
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
export function programProblem(world: World, resource: Resource, owner: NodeId): string | null {
  const key = pathOfType[resource.resourceType];
  const path = key === undefined ? '' : (resource.parameters[key] ?? '');
  if (path !== '' && !leadsSomewhere(world, owner, path)) return 'folderMissing';
  return sharesName(world, resource, owner) ? 'shareNameTaken' : null; // V-20
}
