import { z } from 'zod/mini';
import { judge, must } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { addCheckpoint, checkpointRefusal } from '../resources/registry-checkpoints.ts';
import { clusterAnswers, knownResource, theResource } from './cluster-checks.ts';

/** `key` is relative to HKEY_LOCAL_MACHINE, for example `Software\Vendor\App`. */
export interface AddRegistryCheckpoint {
  readonly type: 'addRegistryCheckpoint';
  readonly resource: string;
  readonly key: string;
}

/**
 * Adds a registry checkpoint to a resource. The key is saved immediately and replicated to each new owner
 * (R-59).
 */
export const addRegistryCheckpoint: CommandSpec<AddRegistryCheckpoint> = {
  type: 'addRegistryCheckpoint',
  writesDatabase: true,
  schema: () => z.strictObject({ resource: z.string(), key: z.string() }),
  place: 'Cluster Administrator ▸ resource ▸ Properties ▸ Registry Replication',
  prompt: 'cluster res <resource> /addcheckpoints:<key>',
  query: (world, { resource, key }) =>
    judge([
      () => clusterAnswers(world),
      () => knownResource(world, resource),
      () => {
        const row = theResource(world, resource);
        const owner = must(world.entities.node[must(world.entities.group[row.group]).owner]);
        return checkpointRefusal(world, { resource, owner, key, others: row.checkpoints ?? [] });
      },
    ]),
  execute(tx, { resource, key }) {
    addCheckpoint(tx, theResource(tx.world, resource).id, key);
  },
};
