import { z } from 'zod/mini';
import { goodName, judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { resourceNamed } from '../../core/tables.ts';
import { clusterAnswers, knownResource, theResource } from './cluster-checks.ts';

export interface RenameResource {
  readonly type: 'renameResource';
  readonly resource: string;
  readonly name: string;
}

/** Renames a resource without changing its network name. */
export const renameResource: CommandSpec<RenameResource> = {
  type: 'renameResource',
  writesDatabase: true,
  schema: () => z.strictObject({ resource: z.string(), name: z.string() }),
  place: 'Cluster Administrator ▸ resource ▸ Rename',
  prompt: 'cluster res <resource> /rename:<name>',
  query: (world, { resource, name }) =>
    judge([
      () => clusterAnswers(world),
      () => knownResource(world, resource),
      () => goodName(name),
      () => {
        const other = resourceNamed(world, name);
        return refuseIf(other !== undefined && other.id !== theResource(world, resource).id, 'name.taken', {
          name,
        });
      },
    ]),
  execute: (tx, { resource, name }) => tx.patch('resource', theResource(tx.world, resource).id, { name }),
};
