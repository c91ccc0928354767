import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { isCoreResource } from '../resources/core-resources.ts';
import type { ResourceDll } from '../resources/resource-dll.ts';
import { findResourceBlockingDeletion, removeWithDependents } from '../resources/resource-removal.ts';
import { checkClusterReachable, checkResourceExists, getResourceByName } from './cluster-checks.ts';

export interface DeleteResource {
  readonly type: 'deleteResource';
  readonly resource: string;
}

/**
 * Deletes an offline resource and its dependents. A System Attendant's objects remain in Active
 * Directory (E-70).
 */
export const defineDeleteResource = (dll: ResourceDll): CommandSpec<DeleteResource> => ({
  type: 'deleteResource',
  writesDatabase: true,
  schema: () => singleNameCommandSchema('resource'),
  place: 'Cluster Administrator ▸ resource ▸ Delete',
  prompt: 'cluster res <resource> /delete',
  query: (world, { resource }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () =>
        rejectIf(isCoreResource(world, getResourceByName(world, resource)), 'resource.isCore', { resource }),
      () => {
        const on = findResourceBlockingDeletion(world, getResourceByName(world, resource));
        return rejectIf(on !== undefined, 'resource.notOffline', { resource: on?.name ?? '' });
      },
    ]),
  execute(tx, { resource }) {
    removeWithDependents(tx, getResourceByName(tx.world, resource), dll);
  },
});
