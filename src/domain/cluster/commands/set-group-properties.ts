import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import type { FailbackPolicy } from '../world.ts';
import {
  checkClusterReachable,
  checkGroupExists,
  checkNodeIsMember,
  getGroupByName,
} from './cluster-checks.ts';

export interface SetGroupProperties {
  readonly type: 'setGroupProperties';
  readonly group: string;
  readonly description?: string;
  readonly preferredOwners?: string[];
  readonly failoverThreshold?: number;
  readonly failoverPeriodHours?: number;
  readonly failback?: FailbackPolicy;
  /** AntiAffinityClassNames: groups that share a class are kept on different nodes if possible (P-6). */
  readonly antiAffinityClasses?: string[];
  /** PersistentState: whether the group comes online when the cluster forms (G-11). Null clears it. */
  readonly persistentState?: boolean | null;
}

const hour = z.int().check(z.gte(0), z.lte(23));
const failback = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('prevent') }),
  z.strictObject({ kind: z.literal('immediate') }),
  z.strictObject({ kind: z.literal('window'), from: hour, to: hour }),
]);

/**
 * The schema fields for preferred owners, failover and failback (P-1 to P-5), shared with the Cluster
 * Application wizard.
 */
export const groupPolicySchemaFields = {
  preferredOwners: z.optional(z.array(z.string())),
  failoverThreshold: z.optional(z.int().check(z.nonnegative())),
  failoverPeriodHours: z.optional(z.int().check(z.nonnegative())),
  failback: z.optional(failback),
};

/**
 * Applies a group's property sheet (U-31), including its failover and failback policy (P-1 to P-5). Can also
 * set PersistentState, which is not on the sheet (G-11).
 */
export const setGroupProperties: CommandSpec<SetGroupProperties> = {
  type: 'setGroupProperties',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      group: z.string(),
      description: z.optional(z.string()),
      ...groupPolicySchemaFields,
      antiAffinityClasses: z.optional(z.array(z.string().check(z.minLength(1)))),
      persistentState: z.optional(z.nullable(z.boolean())),
    }),
  prompt: 'cluster group <group> /prop',
  query: (world, { group, preferredOwners, failoverPeriodHours }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkGroupExists(world, group),
      ...(preferredOwners ?? []).map((node) => () => checkNodeIsMember(world, node)),
      () => rejectIf((failoverPeriodHours ?? 0) > 1193, 'number.outOfRange', { low: 0, high: 1193 }), // P-2
    ]),
  execute(tx, { type: _type, group, preferredOwners, ...fields }) {
    const row = getGroupByName(tx.world, group);
    const owners = preferredOwners?.map((node) => getNodeByName(tx.world, node).id);
    tx.patch('group', row.id, {
      ...fields,
      ...(fields.persistentState === true && row.keptOffline === true ? { keptOffline: false } : {}),
      ...(owners === undefined ? {} : { preferredOwners: owners }),
    });
  },
};
