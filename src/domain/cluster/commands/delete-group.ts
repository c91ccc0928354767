import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { resourcesOf } from '../resources/resources.ts';
import { clusterAnswers, knownGroup, theGroup } from './cluster-checks.ts';

export interface DeleteGroup {
  readonly type: 'deleteGroup';
  readonly group: string;
}

/** Deletes an empty group. The Cluster Group cannot be deleted (G-10). */
export const deleteGroup: CommandSpec<DeleteGroup> = {
  type: 'deleteGroup',
  writesDatabase: true,
  schema: () => nameOnly('group'),
  place: 'Cluster Administrator ▸ group ▸ Delete',
  prompt: 'cluster group <group> /delete',
  query: (world, { group }) =>
    judge([
      () => clusterAnswers(world),
      () => knownGroup(world, group),
      () => refuseIf(theGroup(world, group).name === 'Cluster Group', 'group.isClusterGroup'),
      () => refuseIf(resourcesOf(world, theGroup(world, group)).length > 0, 'group.notEmpty', { group }),
    ]),
  execute(tx, { group }) {
    const { id, name } = theGroup(tx.world, group);
    tx.remove('group', id);
    tx.setChart(`group:${id}`, null);
    tx.emit('group.deleted', id, { group: name });
  },
};
