import { z } from 'zod/mini';
import { goodName, judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { groupNamed } from '../../core/tables.ts';
import { clusterAnswers, knownGroup, theGroup } from './cluster-checks.ts';

export interface RenameGroup {
  readonly type: 'renameGroup';
  readonly group: string;
  readonly name: string;
}

export const renameGroup: CommandSpec<RenameGroup> = {
  type: 'renameGroup',
  writesDatabase: true,
  schema: () => z.strictObject({ group: z.string(), name: z.string() }),
  place: 'Cluster Administrator ▸ group ▸ Rename',
  prompt: 'cluster group <group> /rename:<name>',
  query: (world, { group, name }) =>
    judge([
      () => clusterAnswers(world),
      () => knownGroup(world, group),
      () => goodName(name),
      () => {
        const other = groupNamed(world, name);
        return refuseIf(other !== undefined && other.id !== theGroup(world, group).id, 'name.taken', {
          name,
        });
      },
    ]),
  execute: (tx, { group, name }) => tx.patch('group', theGroup(tx.world, group).id, { name }),
};
