import { resourceChartId } from '../../core/charts.ts';
import {
  assertDefined,
  type CheckResult,
  rejectIf,
  runChecks,
  singleNameCommandSchema,
} from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { ERROR_SUCCESS } from '../../core/protocol.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { shouldBeOnline } from '../groups/persistent-state.ts';
import { isGroupStopping, resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import {
  checkClusterReachable,
  checkOwnerIsUp,
  checkResourceExists,
  getResourceByName,
} from './cluster-checks.ts';

export interface OnlineResource {
  readonly type: 'onlineResource';
  readonly resource: string;
}

/** Sets the persistent state of the resource and its dependencies to online. */
function persistOnline(tx: Tx, resource: Resource): void {
  tx.patch('resource', resource.id, { wantOnline: true });
  for (const id of resource.dependsOn) persistOnline(tx, tx.get('resource', id));
}

/** Whether the resource or any of its dependencies is still going offline. */
function stillStopping(world: World, resource: Resource): boolean {
  return (
    resourceState(world, resource.id) === 'Offline Pending' ||
    resource.dependsOn.some((id) => stillStopping(world, assertDefined(world.entities.resource[id])))
  );
}

function checkState(world: World, row: Resource): CheckResult {
  const state = resourceState(world, row.id);
  const params = { resource: row.name };
  return (
    rejectIf(state === 'Online' && shouldBeOnline(world, row), 'resource.alreadyOnline', params) ?? // CM-15
    rejectIf(state === 'Online Pending', 'resource.pending', params) // CM-16
  );
}

/** Brings a resource online, its dependencies first (R-10, R-24, U-16). */
export const onlineResource: CommandSpec<OnlineResource> = {
  type: 'onlineResource',
  schema: () => singleNameCommandSchema('resource'),
  prompt: 'cluster res <resource> /online',
  query: (world, { resource }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () => checkState(world, getResourceByName(world, resource)),
      () => {
        const row = getResourceByName(world, resource);
        const leaving = isGroupStopping(world, row.group) || stillStopping(world, row);
        return rejectIf(leaving, 'group.busy', { group: world.entities.group[row.group]?.name ?? '' });
      },
      () =>
        checkOwnerIsUp(world, assertDefined(world.entities.group[getResourceByName(world, resource).group])),
      () => {
        const row = getResourceByName(world, resource);
        const { owner, name: group } = assertDefined(world.entities.group[row.group]);
        const node = world.entities.node[owner]?.name ?? '';
        return rejectIf(!row.possibleOwners.includes(owner), 'owner.notPossible', { node, group });
      },
    ]),
  errorCodes: {
    'resource.alreadyOnline': ERROR_SUCCESS,
    'resource.pending': 5023,
    'group.busy': 5023,
    'node.pausedCannotOnline': 70,
  },
  execute(tx, { resource }) {
    const row = getResourceByName(tx.world, resource);
    persistOnline(tx, row);
    if (tx.get('group', row.group).keptOffline === true) tx.patch('group', row.group, { keptOffline: false }); // G-11
    tx.ask(resourceChartId(row.id), { type: 'ONLINE' });
  },
};
