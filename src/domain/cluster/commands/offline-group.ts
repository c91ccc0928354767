import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { holdsQuorum } from '../groups/failover.ts';
import { afterOrder } from '../groups/persistent-state.ts';
import { resourcesOf } from '../resources/resources.ts';
import { groupState } from '../states.ts';
import { clusterAnswers, knownGroup, theGroup } from './cluster-checks.ts';

export interface OfflineGroup {
  readonly type: 'offlineGroup';
  readonly group: string;
}

/** Takes the group's resources offline, dependents first, and persists that state (R-13, R-20, G-12). */
export const offlineGroup: CommandSpec<OfflineGroup> = {
  type: 'offlineGroup',
  schema: () => nameOnly('group'),
  place: 'Cluster Administrator ▸ group ▸ Take Offline',
  prompt: 'cluster group <group> /offline',
  query: (world, { group }) =>
    judge([
      () => clusterAnswers(world),
      () => knownGroup(world, group),
      () => refuseIf(holdsQuorum(world, theGroup(world, group)), 'group.isClusterGroup'),
      () =>
        refuseIf(groupState(world, theGroup(world, group)) === 'Offline', 'resource.alreadyOffline', {
          resource: group,
        }),
    ]),
  execute(tx, { group }) {
    const row = theGroup(tx.world, group);
    for (const resource of resourcesOf(tx.world, row))
      tx.patch('resource', resource.id, { wantOnline: false });
    tx.patch('group', row.id, afterOrder(row, false));
    tx.ask(`group:${row.id}`, { type: 'OFFLINE' });
  },
};
