import { resourceChartId } from '../../core/charts.ts';
import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { resourceState } from '../states.ts';
import { checkClusterReachable, checkResourceExists, getResourceByName } from './cluster-checks.ts';

export interface FailResource {
  readonly type: 'failResource';
  readonly resource: string;
}

/** Makes an online resource fail (Initiate Failure). The cluster treats it as a real failure. */
export const failResource: CommandSpec<FailResource> = {
  type: 'failResource',
  schema: () => singleNameCommandSchema('resource'),
  place: 'Cluster Administrator ▸ resource ▸ Initiate Failure',
  prompt: 'cluster res <resource> /fail',
  query: (world, { resource }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () =>
        rejectIf(getResourceByName(world, resource).id === world.cluster?.quorumResource, 'resource.isCore', {
          resource,
        }),
      () =>
        rejectIf(
          resourceState(world, getResourceByName(world, resource).id) !== 'Online',
          'resource.notOnline',
          {
            resource,
          },
        ), // U-16
    ]),
  execute: (tx, { resource }) =>
    tx.ask(resourceChartId(getResourceByName(tx.world, resource).id), { type: 'FAIL', reason: 'initiated' }),
};
