import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import { deleteCheckpointCopies } from '../resources/registry-checkpoints.ts';
import { checkClusterReachable, checkResourceExists, getResourceByName } from './cluster-checks.ts';

export interface RemoveRegistryCheckpoint {
  readonly type: 'removeRegistryCheckpoint';
  readonly resource: string;
  readonly key: string;
}

/** Stops replicating a registry key for a resource. Each node keeps its current values. */
export const removeRegistryCheckpoint: CommandSpec<RemoveRegistryCheckpoint> = {
  type: 'removeRegistryCheckpoint',
  writesDatabase: true,
  schema: () => z.strictObject({ resource: z.string(), key: z.string() }),
  prompt: 'cluster res <resource> /removecheckpoints:<key>',
  query: (world, { resource, key }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () => {
        const exists = getResourceByName(world, resource).checkpoints?.some((one) => sameName(one, key));
        return rejectIf(exists !== true, 'checkpoint.unknown', { resource, key });
      },
    ]),
  execute(tx, { resource, key }) {
    const row = getResourceByName(tx.world, resource);
    const before = row.checkpoints ?? [];
    const removedKey = assertDefined(before.find((one) => sameName(one, key)));
    tx.patch('resource', row.id, { checkpoints: before.filter((one) => one !== removedKey) });
    deleteCheckpointCopies(tx, row, removedKey);
    tx.emit('checkpoint.removed', row.id, { resource: row.name, key: removedKey });
  },
};
