import { clusterAnswers, knownResource, theResource } from '../../cluster/commands/cluster-checks.ts';
import { firstNotOffline } from '../../cluster/resources/resource-removal.ts';
import { isAttendant } from '../../cluster/resources/resource-types.ts';
import { must, type Refusal, refuseIf } from '../../core/checks.ts';
import { resourceNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { reachesDirectory } from '../../windows/network.ts';
import { evsOf } from '../exchange-resources.ts';
import type { ExchangeVirtualServer } from '../world.ts';

/** Returns the EVS that a System Attendant belongs to, or undefined for any other resource. */
function evsOfAttendant(world: World, resource: string): ExchangeVirtualServer | undefined {
  const row = resourceNamed(world, resource);
  return row !== undefined && isAttendant(row) ? evsOf(world, { id: row.group }) : undefined;
}

/** Returns the EVS whose System Attendant is named in a validated command. Throws if there is none. */
export const theServer = (world: World, resource: string): ExchangeVirtualServer =>
  must(evsOfAttendant(world, resource));

/**
 * The checks for removing or upgrading an EVS. Its System Attendant must exist and be offline along with its
 * dependents, and the owner node must be able to update Active Directory (E-69, E-77).
 */
export function attendantChecks(world: World, resource: string): readonly (() => Refusal)[] {
  return [
    () => clusterAnswers(world),
    () => knownResource(world, resource),
    () => refuseIf(evsOfAttendant(world, resource) === undefined, 'exchange.notAttendant', { resource }),
    () => {
      const on = firstNotOffline(world, theResource(world, resource));
      return refuseIf(on !== undefined, 'resource.notOffline', { resource: on?.name ?? '' });
    },
    () => ownerRefusal(world, resource),
  ];
}

/** The operation runs on the group's owner node, which needs Exchange and access to Active Directory. */
function ownerRefusal(world: World, resource: string): Refusal {
  const group = world.entities.group[theResource(world, resource).group];
  const owner = must(group === undefined ? undefined : world.entities.node[group.owner]);
  return (
    refuseIf(owner.exchange === null, 'exchange.notInstalled', { node: owner.name }) ??
    refuseIf(!reachesDirectory(world, owner.id), 'directory.unreachable')
  );
}
