import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { isCoreResource } from '../resources/core-resources.ts';
import { firstNotOffline, removeWithDependents } from '../resources/resource-removal.ts';
import { clusterAnswers, knownResource, theResource } from './cluster-checks.ts';

export interface DeleteResource {
  readonly type: 'deleteResource';
  readonly resource: string;
}

/**
 * Deletes an offline resource and its dependents. A System Attendant's objects remain in Active
 * Directory (E-70).
 */
export const deleteResource: CommandSpec<DeleteResource> = {
  type: 'deleteResource',
  writesDatabase: true,
  schema: () => nameOnly('resource'),
  place: 'Cluster Administrator ▸ resource ▸ Delete',
  prompt: 'cluster res <resource> /delete',
  query: (world, { resource }) =>
    judge([
      () => clusterAnswers(world),
      () => knownResource(world, resource),
      () => refuseIf(isCoreResource(world, theResource(world, resource)), 'resource.isCore', { resource }),
      () => {
        const on = firstNotOffline(world, theResource(world, resource));
        return refuseIf(on !== undefined, 'resource.notOffline', { resource: on?.name ?? '' });
      },
    ]),
  execute(tx, { resource }) {
    removeWithDependents(tx, theResource(tx.world, resource));
  },
};
