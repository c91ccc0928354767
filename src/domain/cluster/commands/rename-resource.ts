import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findResourceByName } from '../../core/tables.ts';
import {
  checkClusterReachable,
  checkObjectName,
  checkResourceExists,
  getResourceByName,
} from './cluster-checks.ts';

export interface RenameResource {
  readonly type: 'renameResource';
  readonly resource: string;
  readonly name: string;
}

/** Changes a resource's display name. A Network Name resource keeps its name on the network. */
export const renameResource: CommandSpec<RenameResource> = {
  type: 'renameResource',
  writesDatabase: true,
  schema: () => z.strictObject({ resource: z.string(), name: z.string() }),
  prompt: 'cluster res <resource> /rename:<name>',
  query: (world, { resource, name }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () => checkObjectName(name),
      () => {
        const other = findResourceByName(world, name);
        return rejectIf(
          other !== undefined && other.id !== getResourceByName(world, resource).id,
          'name.taken',
          {
            name,
          },
        );
      },
    ]),
  errorCodes: { 'name.empty': 123, 'name.taken': 183 },
  execute: (tx, { resource, name }) =>
    tx.patch('resource', getResourceByName(tx.world, resource).id, { name }),
};
