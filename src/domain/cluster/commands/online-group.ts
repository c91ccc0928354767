import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { afterOrder } from '../groups/persistent-state.ts';
import { resourcesOf } from '../resources/resources.ts';
import { groupBusy, groupState } from '../states.ts';
import { clusterAnswers, knownGroup, ownerIsUp, theGroup } from './cluster-checks.ts';

export interface OnlineGroup {
  readonly type: 'onlineGroup';
  readonly group: string;
}

/** Brings every resource of the group online, dependencies first (R-20, U-16). */
export const onlineGroup: CommandSpec<OnlineGroup> = {
  type: 'onlineGroup',
  schema: () => nameOnly('group'),
  place: 'Cluster Administrator ▸ group ▸ Bring Online',
  prompt: 'cluster group <group> /online',
  query: (world, { group }) =>
    judge([
      () => clusterAnswers(world),
      () => knownGroup(world, group),
      () =>
        refuseIf(groupState(world, theGroup(world, group)) === 'Online', 'resource.alreadyOnline', {
          resource: group,
        }),
      () => {
        const row = theGroup(world, group);
        const changing = groupState(world, row) === 'Pending' || groupBusy(world, row.id);
        return refuseIf(changing, 'group.busy', { group }); // U-16
      },
      () => ownerIsUp(world, theGroup(world, group)),
    ]),
  execute(tx, { group }) {
    const row = theGroup(tx.world, group);
    for (const resource of resourcesOf(tx.world, row))
      tx.patch('resource', resource.id, { wantOnline: true });
    tx.patch('group', row.id, afterOrder(row, true));
    tx.ask(`group:${row.id}`, { type: 'ONLINE' });
  },
};
