import { resourceChartId } from '../../core/charts.ts';
import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getGenerationRules } from '../../core/generation.ts';
import type { World } from '../../core/world.ts';
import { isResourcePending, resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import { checkClusterReachable, checkResourceExists, getResourceByName } from './cluster-checks.ts';

export interface FailResource {
  readonly type: 'failResource';
  readonly resource: string;
}

const canFail = (world: World, { id }: Resource): boolean =>
  resourceState(world, id) === 'Online' ||
  (getGenerationRules(world).protocol.failsPendingResources && isResourcePending(world, id)); // CM-13

/** Makes an online resource fail (Initiate Failure). The cluster treats it as a real failure. */
export const failResource: CommandSpec<FailResource> = {
  type: 'failResource',
  schema: () => singleNameCommandSchema('resource'),
  prompt: 'cluster res <resource> /fail',
  query: (world, { resource }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () =>
        rejectIf(getResourceByName(world, resource).id === world.cluster?.quorumResource, 'resource.isCore', {
          resource,
        }),
      () => rejectIf(!canFail(world, getResourceByName(world, resource)), 'resource.notOnline', { resource }),
    ]),
  errorCodes: { 'resource.notOnline': { 2: 5084, 3: 5023 } },
  execute: (tx, { resource }) =>
    tx.ask(resourceChartId(getResourceByName(tx.world, resource).id), { type: 'FAIL', reason: 'initiated' }),
};
