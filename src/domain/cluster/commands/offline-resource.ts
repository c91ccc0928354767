import { resourceChartId } from '../../core/charts.ts';
import { type CheckResult, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { ERROR_SUCCESS } from '../../core/protocol.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isNeededForQuorum } from '../dynamic-quorum/majority.ts';
import { shouldBeOnline } from '../groups/persistent-state.ts';
import { listDirectDependents } from '../resources/resources.ts';
import { resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import {
  checkClusterReachable,
  checkResourceExists,
  getResourceByName,
  unlessInSetup,
} from './cluster-checks.ts';

export interface OfflineResource {
  readonly type: 'offlineResource';
  readonly resource: string;
}

/** Sets the persistent state of the resource and its dependents to offline (R-23, G-12). */
function persistOffline(tx: Tx, resource: Resource): void {
  tx.patch('resource', resource.id, { wantOnline: false });
  for (const other of listDirectDependents(tx.world, resource.id)) persistOffline(tx, other);
}

function checkState(world: World, row: Resource): CheckResult {
  const state = resourceState(world, row.id);
  const params = { resource: row.name };
  return (
    rejectIf(state === 'Offline' && !shouldBeOnline(world, row), 'resource.alreadyOffline', params) ?? // CM-18
    rejectIf(state === 'Offline Pending', 'resource.pending', params) ?? // CM-16
    unlessInSetup(world, rejectIf(state === 'Online Pending', 'resource.pending', params)) ??
    unlessInSetup(world, rejectIf(state === 'Failed', 'resource.failed', params)) // CM-19
  );
}

/** Takes a resource offline, its dependents first. */
export const offlineResource: CommandSpec<OfflineResource> = {
  type: 'offlineResource',
  schema: () => singleNameCommandSchema('resource'),
  prompt: 'cluster res <resource> /offline',
  query: (world, { resource }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () => rejectIf(isNeededForQuorum(world, getResourceByName(world, resource)), 'quorum.wouldBeLost'),
      () =>
        rejectIf(getResourceByName(world, resource).id === world.cluster?.quorumResource, 'resource.isCore', {
          resource,
        }),
      () => checkState(world, getResourceByName(world, resource)),
    ]),
  errorCodes: {
    'resource.alreadyOffline': ERROR_SUCCESS,
    'resource.pending': 5023,
    'resource.failed': 5038,
  },
  execute(tx, { resource }) {
    const row = getResourceByName(tx.world, resource);
    persistOffline(tx, row);
    tx.ask(resourceChartId(row.id), { type: 'OFFLINE' });
  },
};
