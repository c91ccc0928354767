import { z } from 'zod/mini';
import { assertDefined, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { addCheckpoint, checkNewRegistryCheckpoint } from '../resources/registry-checkpoints.ts';
import { checkClusterReachable, checkResourceExists, getResourceByName } from './cluster-checks.ts';

/** Adds a registry checkpoint. `key` is relative to HKEY_LOCAL_MACHINE, as in `Software\Vendor`. */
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
  prompt: 'cluster res <resource> /addcheckpoints:<key>',
  query: (world, { resource, key }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () => {
        const row = getResourceByName(world, resource);
        const owner = assertDefined(
          world.entities.node[assertDefined(world.entities.group[row.group]).owner],
        );
        return checkNewRegistryCheckpoint(world, { resource, owner, key, others: row.checkpoints ?? [] });
      },
    ]),
  execute(tx, { resource, key }) {
    addCheckpoint(tx, getResourceByName(tx.world, resource).id, key);
  },
};
