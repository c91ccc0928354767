import { judge, must, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { groupLeaves, resourceChart, resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import { clusterAnswers, knownResource, ownerIsUp, theResource } from './cluster-checks.ts';

export interface OnlineResource {
  readonly type: 'onlineResource';
  readonly resource: string;
}

/** Sets the persistent state of the resource and its dependencies to online. */
function wantWithDependencies(tx: Tx, resource: Resource): void {
  tx.patch('resource', resource.id, { wantOnline: true });
  for (const id of resource.dependsOn) wantWithDependencies(tx, tx.get('resource', id));
}

/** Whether the resource or any of its dependencies is still going offline. */
function stillStopping(world: World, resource: Resource): boolean {
  return (
    resourceState(world, resource.id) === 'Offline Pending' ||
    resource.dependsOn.some((id) => stillStopping(world, must(world.entities.resource[id])))
  );
}

/** Brings a resource online, its dependencies first (R-10, R-24, U-16). */
export const onlineResource: CommandSpec<OnlineResource> = {
  type: 'onlineResource',
  schema: () => nameOnly('resource'),
  place: 'Cluster Administrator ▸ resource ▸ Bring Online',
  prompt: 'cluster res <resource> /online',
  query: (world, { resource }) =>
    judge([
      () => clusterAnswers(world),
      () => knownResource(world, resource),
      () =>
        refuseIf(
          resourceState(world, theResource(world, resource).id).startsWith('Online'),
          'resource.alreadyOnline',
          { resource },
        ),
      () => {
        const row = theResource(world, resource);
        const leaving = groupLeaves(world, row.group) || stillStopping(world, row);
        return refuseIf(leaving, 'group.busy', { group: world.entities.group[row.group]?.name ?? '' });
      },
      () => ownerIsUp(world, must(world.entities.group[theResource(world, resource).group])),
      () => {
        const row = theResource(world, resource);
        const { owner, name: group } = must(world.entities.group[row.group]);
        const node = world.entities.node[owner]?.name ?? '';
        return refuseIf(!row.possibleOwners.includes(owner), 'owner.notPossible', { node, group });
      },
    ]),
  execute(tx, { resource }) {
    const row = theResource(tx.world, resource);
    wantWithDependencies(tx, row);
    if (tx.get('group', row.group).keptOffline === true) tx.patch('group', row.group, { keptOffline: false }); // G-11
    tx.ask(resourceChart(row.id), { type: 'ONLINE' });
  },
};
