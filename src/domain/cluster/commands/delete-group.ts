import { groupChartId } from '../../core/charts.ts';
import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import { isBuiltInGroup } from '../dynamic-quorum/state.ts';
import { listGroupResources } from '../resources/resources.ts';
import type { Group } from '../world.ts';
import { checkClusterReachable, checkGroupExists, getGroupByName } from './cluster-checks.ts';

export interface DeleteGroup {
  readonly type: 'deleteGroup';
  readonly group: string;
}

export function removeGroup(tx: Tx, { id, name }: Group): void {
  tx.remove('group', id);
  tx.setChart(groupChartId(id), null);
  tx.emit('group.deleted', id, { group: name });
}

/** Deletes an empty group. The Cluster Group cannot be deleted (G-10). */
export const deleteGroup: CommandSpec<DeleteGroup> = {
  type: 'deleteGroup',
  writesDatabase: true,
  schema: () => singleNameCommandSchema('group'),
  prompt: 'cluster group <group> /delete',
  query: (world, { group }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkGroupExists(world, group),
      () => rejectIf(getGroupByName(world, group).name === 'Cluster Group', 'group.isClusterGroup'),
      () => rejectIf(isBuiltInGroup(world, getGroupByName(world, group)), 'group.isBuiltIn', { group }),
      () =>
        rejectIf(listGroupResources(world, getGroupByName(world, group)).length > 0, 'group.notEmpty', {
          group,
        }),
    ]),
  errorCodes: { 'group.notEmpty': 145, 'group.isClusterGroup': { 2: 145, 3: 5026 } },
  execute: (tx, { group }) => removeGroup(tx, getGroupByName(tx.world, group)),
};
