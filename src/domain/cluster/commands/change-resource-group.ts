import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { ResourceId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { dependentsOf } from '../resources/resources.ts';
import { groupBusy, resourceState } from '../states.ts';
import { clusterAnswers, knownGroup, knownResource, theGroup, theResource } from './cluster-checks.ts';

export interface ChangeResourceGroup {
  readonly type: 'changeResourceGroup';
  readonly resource: string;
  readonly group: string;
}

/**
 * Returns the resource and all resources linked to it by dependencies in either direction. They must share a
 * group, so they move together.
 */
export function tiedResources(world: World, id: ResourceId): readonly ResourceId[] {
  const tied: ResourceId[] = [id];
  for (const next of tied) {
    const near = [
      ...(world.entities.resource[next]?.dependsOn ?? []),
      ...dependentsOf(world, next).map((row) => row.id),
    ];
    tied.push(...near.filter((other) => !tied.includes(other)));
  }
  return tied;
}

/** Moves a resource and its dependency tree to another group (U-11, E-28). */
export const changeResourceGroup: CommandSpec<ChangeResourceGroup> = {
  type: 'changeResourceGroup',
  writesDatabase: true,
  schema: () => z.strictObject({ resource: z.string(), group: z.string() }),
  place: 'Cluster Administrator ▸ resource ▸ Change Group',
  prompt: 'cluster res <resource> /moveto:<group>',
  query: (world, { resource, group }) =>
    judge([
      () => clusterAnswers(world),
      () => knownResource(world, resource),
      () => knownGroup(world, group),
      () =>
        refuseIf(
          tiedResources(world, theResource(world, resource).id).includes(
            world.cluster?.quorumResource ?? 'res:',
          ),
          'resource.isCore',
          { resource },
        ),
      () =>
        refuseIf(theResource(world, resource).group === theGroup(world, group).id, 'group.sameOwner', {
          group,
          node: resource,
        }),
      () =>
        refuseIf(
          groupBusy(world, theResource(world, resource).group) || groupBusy(world, theGroup(world, group).id),
          'group.busy',
          { group },
        ),
      () => {
        // A running resource cannot move to a group that a different node owns.
        const from = world.entities.group[theResource(world, resource).group];
        const running = tiedResources(world, theResource(world, resource).id).find(
          (id) => resourceState(world, id) !== 'Offline',
        );
        return refuseIf(
          running !== undefined && from?.owner !== theGroup(world, group).owner,
          'resource.notOffline',
          { resource: world.entities.resource[running ?? 'res:']?.name ?? resource },
        );
      },
    ]),
  execute(tx, { resource, group }) {
    const { id: target, keptOffline } = theGroup(tx.world, group);
    const tied = tiedResources(tx.world, theResource(tx.world, resource).id);
    for (const id of tied) tx.patch('resource', id, { group: target });
    // The moved resources keep running, so the target group is no longer kept offline (G-11).
    if (keptOffline === true && tied.some((id) => resourceState(tx.world, id) !== 'Offline'))
      tx.patch('group', target, { keptOffline: false });
  },
};
