import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { isCoreResource } from '../resources/core-resources.ts';
import type { ResourceDll } from '../resources/resource-dll.ts';
import { findResourceBlockingDeletion, removeWithDependents } from '../resources/resource-removal.ts';
import { listDirectDependents } from '../resources/resources.ts';
import { isResourceStopped } from '../states.ts';
import { checkClusterReachable, checkResourceExists, getResourceByName } from './cluster-checks.ts';

export interface DeleteResource {
  readonly type: 'deleteResource';
  readonly resource: string;
  /**
   * Whether to delete its dependents first, as Cluster Administrator does after a confirmation. This is
   * the default. A command line passes false, because the cluster itself refuses (CM-8).
   */
  readonly withDependents?: boolean;
}

function checkDeletion(world: World, { resource, withDependents = true }: DeleteResource): CheckResult {
  const row = getResourceByName(world, resource);
  const running = isResourceStopped(world, row.id) ? findResourceBlockingDeletion(world, row) : row;
  const dependents = withDependents ? [] : listDirectDependents(world, row.id).map(({ name }) => name);
  return (
    rejectIf(isCoreResource(world, row), 'resource.isCore', { resource }) ??
    rejectIf(running !== undefined, 'resource.notOffline', { resource: running?.name ?? '' }) ??
    rejectIf(dependents.length > 0, 'resource.hasDependents', { resource, dependents: dependents.join(', ') })
  );
}

/** Deletes a stopped resource (CM-6 to CM-9). A System Attendant's objects remain in Active Directory (E-70). */
export const defineDeleteResource = (dll: ResourceDll): CommandSpec<DeleteResource> => ({
  type: 'deleteResource',
  writesDatabase: true,
  schema: () =>
    z.strictObject({ resource: z.string().check(z.minLength(1)), withDependents: z.optional(z.boolean()) }),
  prompt: 'cluster res <resource> /delete',
  query: (world, command) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, command.resource),
      () => checkDeletion(world, command),
    ]),
  errorCodes: {
    'resource.isCore': 5026,
    'resource.notOffline': 5019,
    'resource.hasDependents': 5001,
  },
  execute(tx, { resource }) {
    removeWithDependents(tx, getResourceByName(tx.world, resource), dll);
  },
});
