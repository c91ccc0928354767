import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { resourceChart, resourceState } from '../states.ts';
import { clusterAnswers, knownResource, theResource } from './cluster-checks.ts';

export interface FailResource {
  readonly type: 'failResource';
  readonly resource: string;
}

/** The Initiate Failure command. The cluster treats it as a real failure. */
export const failResource: CommandSpec<FailResource> = {
  type: 'failResource',
  schema: () => nameOnly('resource'),
  place: 'Cluster Administrator ▸ resource ▸ Initiate Failure',
  prompt: 'cluster res <resource> /fail',
  query: (world, { resource }) =>
    judge([
      () => clusterAnswers(world),
      () => knownResource(world, resource),
      () =>
        refuseIf(theResource(world, resource).id === world.cluster?.quorumResource, 'resource.isCore', {
          resource,
        }),
      () =>
        refuseIf(resourceState(world, theResource(world, resource).id) !== 'Online', 'resource.notOnline', {
          resource,
        }), // U-16
    ]),
  execute: (tx, { resource }) =>
    tx.ask(resourceChart(theResource(tx.world, resource).id), { type: 'FAIL', reason: 'initiated' }),
};
