import { z } from 'zod/mini';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import { dropCheckpoints } from '../resources/registry-checkpoints.ts';
import { clusterAnswers, knownResource, theResource } from './cluster-checks.ts';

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
  place: 'Cluster Administrator ▸ resource ▸ Properties ▸ Registry Replication',
  prompt: 'cluster res <resource> /removecheckpoints:<key>',
  query: (world, { resource, key }) =>
    judge([
      () => clusterAnswers(world),
      () => knownResource(world, resource),
      () => {
        const there = theResource(world, resource).checkpoints?.some((one) => sameName(one, key));
        return refuseIf(there !== true, 'checkpoint.unknown', { resource, key });
      },
    ]),
  execute(tx, { resource, key }) {
    const row = theResource(tx.world, resource);
    const before = row.checkpoints ?? [];
    const gone = must(before.find((one) => sameName(one, key)));
    tx.patch('resource', row.id, { checkpoints: before.filter((one) => one !== gone) });
    dropCheckpoints(tx, row, gone);
    tx.emit('checkpoint.removed', row.id, { resource: row.name, key: gone });
  },
};
