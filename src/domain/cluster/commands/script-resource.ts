import { z } from 'zod/mini';
import { runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { ScriptedResourceBehavior } from '../world.ts';
import { checkResourceExists, getResourceByName } from './cluster-checks.ts';

/** Overrides a resource's behavior in a test scenario. Null restores the resource type's behavior. */
export interface ScriptResource {
  readonly type: 'scriptResource';
  readonly resource: string;
  readonly behaviour: ScriptedResourceBehavior | null;
}

const ms = z.optional(z.int().check(z.nonnegative()));

/** Stubs how a resource starts and stops in a test scenario. The normal cluster rules still apply. */
export const scriptResource: CommandSpec<ScriptResource> = {
  type: 'scriptResource',
  schema: () =>
    z.strictObject({
      resource: z.string().check(z.minLength(1)),
      behaviour: z.nullable(
        z.strictObject({
          onlineAfterMs: ms,
          reportsEveryMs: ms,
          online: z.optional(z.enum(['fails', 'silent'])),
          offline: z.optional(z.literal('silent')),
          offlineAfterMs: ms,
          onlineOn: z.optional(z.array(z.string())),
        }),
      ),
    }),
  by: ['instructor', 'script'],
  query: (world, { resource }) => runChecks([() => checkResourceExists(world, resource)]),
  execute(tx, { resource, behaviour }) {
    tx.patch('resource', getResourceByName(tx.world, resource).id, { behaviour });
  },
};
