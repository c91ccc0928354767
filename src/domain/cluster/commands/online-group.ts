import { groupChartId } from '../../core/charts.ts';
import { type CheckResult, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { ERROR_SUCCESS } from '../../core/protocol.ts';
import type { World } from '../../core/world.ts';
import { persistentStatePatch } from '../groups/persistent-state.ts';
import { listGroupResources } from '../resources/resources.ts';
import { groupState, isGroupBusy, resourceState } from '../states.ts';
import type { Group } from '../world.ts';
import {
  checkClusterReachable,
  checkGroupExists,
  checkOwnerIsUp,
  getGroupByName,
  unlessInSetup,
} from './cluster-checks.ts';

export interface OnlineGroup {
  readonly type: 'onlineGroup';
  readonly group: string;
}

/** A failed group can still have resources that are stopping, and they would ignore the request (CM-46). */
function checkResources(world: World, group: Group): CheckResult {
  const resources = listGroupResources(world, group);
  const params = { group: group.name, node: world.entities.node[group.owner]?.name ?? '' };
  return (
    rejectIf(
      resources.some(({ id }) => resourceState(world, id) === 'Offline Pending'),
      'group.busy',
      { group: group.name },
    ) ??
    rejectIf(
      resources.some(({ possibleOwners }) => !possibleOwners.includes(group.owner)),
      'owner.notPossible',
      params,
    )
  );
}

/** Brings every resource of the group online, dependencies first (R-20, U-16). */
export const onlineGroup: CommandSpec<OnlineGroup> = {
  type: 'onlineGroup',
  schema: () => singleNameCommandSchema('group'),
  prompt: 'cluster group <group> /online',
  query: (world, { group }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkGroupExists(world, group),
      () =>
        rejectIf(groupState(world, getGroupByName(world, group)) === 'Online', 'resource.alreadyOnline', {
          resource: group,
        }),
      () => {
        const row = getGroupByName(world, group);
        const changing = groupState(world, row) === 'Pending' || isGroupBusy(world, row.id);
        return rejectIf(changing, 'group.busy', { group }); // U-16
      },
      () => checkOwnerIsUp(world, getGroupByName(world, group)),
      () => unlessInSetup(world, checkResources(world, getGroupByName(world, group))),
    ]),
  errorCodes: {
    'resource.alreadyOnline': ERROR_SUCCESS,
    'group.busy': 5023,
    'node.pausedCannotOnline': 70,
  },
  execute(tx, { group }) {
    const row = getGroupByName(tx.world, group);
    for (const resource of listGroupResources(tx.world, row))
      tx.patch('resource', resource.id, { wantOnline: true });
    tx.patch('group', row.id, persistentStatePatch(row, true));
    tx.ask(groupChartId(row.id), { type: 'ONLINE' });
  },
};
