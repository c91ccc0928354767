import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import { dependentsOf } from '../resources/resources.ts';
import { resourceChart, resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import { clusterAnswers, knownResource, theResource } from './cluster-checks.ts';

export interface OfflineResource {
  readonly type: 'offlineResource';
  readonly resource: string;
}

/** Sets the persistent state of the resource and its dependents to offline (R-23, G-12). */
function forgetWithDependents(tx: Tx, resource: Resource): void {
  tx.patch('resource', resource.id, { wantOnline: false });
  for (const other of dependentsOf(tx.world, resource.id)) forgetWithDependents(tx, other);
}

/** Takes a resource offline, its dependents first. */
export const offlineResource: CommandSpec<OfflineResource> = {
  type: 'offlineResource',
  schema: () => nameOnly('resource'),
  place: 'Cluster Administrator ▸ resource ▸ Take Offline',
  prompt: 'cluster res <resource> /offline',
  query: (world, { resource }) =>
    judge([
      () => clusterAnswers(world),
      () => knownResource(world, resource),
      () =>
        refuseIf(theResource(world, resource).id === world.cluster?.quorumResource, 'resource.isCore', {
          resource,
        }),
      () =>
        refuseIf(
          ['Offline', 'Offline Pending'].includes(resourceState(world, theResource(world, resource).id)),
          'resource.alreadyOffline',
          { resource },
        ),
    ]),
  execute(tx, { resource }) {
    const row = theResource(tx.world, resource);
    forgetWithDependents(tx, row);
    tx.ask(resourceChart(row.id), { type: 'OFFLINE' });
  },
};
