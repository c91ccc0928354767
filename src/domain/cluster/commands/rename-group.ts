import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findGroupByName } from '../../core/tables.ts';
import {
  checkClusterReachable,
  checkGroupExists,
  checkObjectName,
  getGroupByName,
} from './cluster-checks.ts';

export interface RenameGroup {
  readonly type: 'renameGroup';
  readonly group: string;
  readonly name: string;
}

export const renameGroup: CommandSpec<RenameGroup> = {
  type: 'renameGroup',
  writesDatabase: true,
  schema: () => z.strictObject({ group: z.string(), name: z.string() }),
  prompt: 'cluster group <group> /rename:<name>',
  query: (world, { group, name }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkGroupExists(world, group),
      () => checkObjectName(name),
      () => {
        const other = findGroupByName(world, name);
        return rejectIf(other !== undefined && other.id !== getGroupByName(world, group).id, 'name.taken', {
          name,
        });
      },
    ]),
  errorCodes: { 'name.empty': 123, 'name.taken': 183 },
  execute: (tx, { group, name }) => tx.patch('group', getGroupByName(tx.world, group).id, { name }),
};
