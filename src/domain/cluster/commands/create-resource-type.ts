import { z } from 'zod/mini';
import { checkNameValid, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { builtInResourceTypeNames } from '../resource-types/resource-type-specs.ts';
import { findResourceTypeByName } from '../resources/resource-types.ts';
import { checkClusterReachable } from './cluster-checks.ts';

/** Registers a resource type whose DLL is not installed on any node (C-5). */
export interface CreateResourceType {
  readonly type: 'createResourceType';
  readonly resourceType: string;
  readonly dll: string;
  /** The default polling intervals. */
  readonly looksAliveMs?: number;
  readonly isAliveMs?: number;
}

/** Whether a type has this name. Exchange type names are reserved even before Exchange Setup has run. */
const isTaken = (world: World, name: string): boolean =>
  findResourceTypeByName(world, name) !== undefined ||
  builtInResourceTypeNames.some((known) => sameName(known, name));

/**
 * Registers a resource type in the cluster database (C-5). No node has its DLL, so resources of this type
 * cannot be created [SIM].
 */
export const createResourceType: CommandSpec<CreateResourceType> = {
  type: 'createResourceType',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      resourceType: z.string(),
      dll: z.string(),
      looksAliveMs: z.optional(z.int().check(z.positive())),
      isAliveMs: z.optional(z.int().check(z.positive())),
    }),
  prompt: 'cluster restype "<type>" /create /dll:<file>',
  query: (world, { resourceType, dll }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkNameValid(resourceType),
      () => rejectIf(isTaken(world, resourceType), 'name.taken', { name: resourceType }),
      () => rejectIf(dll.trim() === '', 'parameter.missing', { parameter: 'dll' }),
    ]),
  errorCodes: { 'name.taken': 5010 },
  execute(tx, { type: _type, resourceType, ...settings }) {
    const entries = tx.world.cluster?.resourceTypes ?? {};
    tx.patchCluster({ resourceTypes: { ...entries, [resourceType]: settings } });
  },
};
