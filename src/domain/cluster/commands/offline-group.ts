import { groupChartId } from '../../core/charts.ts';
import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { ERROR_SUCCESS } from '../../core/protocol.ts';
import type { World } from '../../core/world.ts';
import { isNeededForQuorum } from '../dynamic-quorum/majority.ts';
import { isQuorumGroup } from '../groups/failover.ts';
import { persistentStatePatch, shouldBeOnline } from '../groups/persistent-state.ts';
import { listGroupResources } from '../resources/resources.ts';
import { groupState } from '../states.ts';
import type { Group } from '../world.ts';
import { checkClusterReachable, checkGroupExists, getGroupByName } from './cluster-checks.ts';

export interface OfflineGroup {
  readonly type: 'offlineGroup';
  readonly group: string;
}

/** Whether the group is offline, and none of its resources would start with it (CM-48). */
const staysOffline = (world: World, group: Group): boolean =>
  groupState(world, group) === 'Offline' &&
  !listGroupResources(world, group).some((resource) => shouldBeOnline(world, resource));

/** Takes the group's resources offline, dependents first, and persists that state (R-13, R-20, G-12). */
export const offlineGroup: CommandSpec<OfflineGroup> = {
  type: 'offlineGroup',
  schema: () => singleNameCommandSchema('group'),
  prompt: 'cluster group <group> /offline',
  query: (world, { group }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkGroupExists(world, group),
      () =>
        rejectIf(
          listGroupResources(world, getGroupByName(world, group)).some((one) =>
            isNeededForQuorum(world, one),
          ),
          'quorum.wouldBeLost',
        ),
      () => rejectIf(isQuorumGroup(world, getGroupByName(world, group)), 'group.isClusterGroup'),
      () =>
        rejectIf(staysOffline(world, getGroupByName(world, group)), 'resource.alreadyOffline', {
          resource: group,
        }),
    ]),
  errorCodes: { 'resource.alreadyOffline': ERROR_SUCCESS },
  execute(tx, { group }) {
    const row = getGroupByName(tx.world, group);
    for (const resource of listGroupResources(tx.world, row))
      tx.patch('resource', resource.id, { wantOnline: false });
    tx.patch('group', row.id, persistentStatePatch(row, false));
    tx.ask(groupChartId(row.id), { type: 'OFFLINE' });
  },
};
