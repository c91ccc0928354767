import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findResourceTypeByName } from '../resources/resource-types.ts';
import { checkClusterReachable, checkResourceTypeExists } from './cluster-checks.ts';

export interface SetResourceTypeProperties {
  readonly type: 'setResourceTypeProperties';
  readonly resourceType: string;
  readonly description?: string;
  readonly looksAliveMs?: number;
  readonly isAliveMs?: number;
}

const maxDword = 0xffffffff;

/** Sets a resource type's description and default polling intervals. */
export const setResourceTypeProperties: CommandSpec<SetResourceTypeProperties> = {
  type: 'setResourceTypeProperties',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      resourceType: z.string(),
      description: z.optional(z.string()),
      looksAliveMs: z.optional(z.int()),
      isAliveMs: z.optional(z.int()),
    }),
  prompt: 'cluster restype "<type>" /prop',
  query: (world, { resourceType, looksAliveMs = 1, isAliveMs = 1 }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceTypeExists(world, resourceType),
      () =>
        rejectIf(
          [looksAliveMs, isAliveMs].some((ms) => ms < 1 || ms > maxDword),
          'number.outOfRange',
          {
            low: 1,
            high: maxDword,
          },
        ),
    ]),
  execute(tx, { type: _type, resourceType, ...fields }) {
    const { name } = assertDefined(findResourceTypeByName(tx.world, resourceType));
    const entries = tx.world.cluster?.resourceTypes ?? {};
    tx.patchCluster({ resourceTypes: { ...entries, [name]: { ...entries[name], ...fields } } });
  },
};
