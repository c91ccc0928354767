import type { Command, Resource, World } from '#domain';
import { findResourceByName, listDirectDependents, quorumResource, rows } from '#domain/selectors';
import {
  changeGroup,
  getClusterGroupName,
  getGroupOfResource,
  issue,
  type Procedure,
  type Repair,
  toNewResource,
} from './procedure.ts';

const TEMPORARY_QUORUM = 'Temporary Quorum';

function recreate(world: World, { name, resourceType, dependsOn }: Resource): Command {
  return {
    ...toNewResource(name, resourceType, getGroupOfResource(world, name)),
    dependsOn: dependsOn.flatMap((id) => world.entities.resource[id]?.name ?? []),
  };
}

/** A resource with dependents cannot become the quorum (CM-68), so MSDTC is deleted and then created again. */
export function selectQuorum(world: World, resource: string): Procedure {
  const coordinators = listDirectDependents(world, findResourceByName(world, resource)?.id ?? 'res:').filter(
    ({ resourceType }) => resourceType === 'Distributed Transaction Coordinator',
  );
  return issue(
    world,
    ...coordinators.flatMap(({ name }): Command[] => [
      { type: 'offlineResource', resource: name },
      { type: 'deleteResource', resource: name },
    ]),
    { type: 'setQuorum', resource },
    ...coordinators.flatMap((one): Command[] => [
      recreate(world, one),
      { type: 'onlineResource', resource: one.name },
    ]),
  );
}

/** Adds a disk to the cluster group, and makes it the quorum. */
export function* moveQuorumTo(world: World, disk: string): Procedure {
  const moved = yield* changeGroup(world, disk, getClusterGroupName(world));
  return yield* selectQuorum(yield* issue(moved, { type: 'onlineResource', resource: disk }), disk);
}

/** Returns the quorum to the resource that held it at the start, or else to a disk outside the virtual servers. */
export const moveQuorumOffDataDisk: Repair = (world, _, start) => {
  const spare = rows(world, 'resource').find(
    ({ group, parameters }) => parameters.disk && !rows(world, 'evs').some((evs) => evs.group === group),
  );
  return selectQuorum(world, (quorumResource(start) ?? spare)?.name ?? '');
};

/** The quorum resource cannot change groups, so another resource holds the quorum meanwhile. */
export const moveQuorumResource: Repair = function* (world, resource) {
  const group = getClusterGroupName(world);
  const disk = rows(world, 'resource').find(
    ({ name, parameters }) => parameters.disk && getGroupOfResource(world, name) === group,
  );
  const temporary = { resource: TEMPORARY_QUORUM };
  const prepared =
    disk === undefined
      ? yield* issue(world, toNewResource(TEMPORARY_QUORUM, 'Majority Node Set', group), {
          type: 'onlineResource',
          ...temporary,
        })
      : world;
  let latest = yield* selectQuorum(prepared, disk?.name ?? TEMPORARY_QUORUM);
  latest = yield* changeGroup(latest, resource, group);
  return yield* issue(
    latest,
    { type: 'onlineResource', resource },
    { type: 'setQuorum', resource },
    { type: 'offlineResource', ...temporary },
    { type: 'deleteResource', ...temporary },
  );
};
