import type { Group, Resource, World } from '#domain';
import {
  chartStatePath,
  findNodeByName,
  groupChartId,
  groupState,
  listGroupResources,
  listServices,
  resourceChartId,
  resourceState,
  rows,
} from '#domain/selectors';
import type { Disclosure } from './disclosure.ts';
import type { GroupView, ResourceView } from './view-model.ts';

export function projectGroups(world: World, disclosure: Disclosure): readonly GroupView[] {
  return rows(world, 'group').map((group) => ({
    id: group.id,
    name: group.name,
    owner: group.owner,
    state: groupState(world, group),
    isExchange: rows(world, 'evs').some((evs) => evs.group === group.id),
    hasUsers: listServices(world).some((service) => service.group === group.id),
    hasAffectedUsers: listServices(world).some(
      (service) =>
        service.group === group.id &&
        (world.ledger.open[service.id]?.users ?? 0) > 0 &&
        world.ledger.open[service.id]?.moving !== true,
    ),
    isEmpty: listGroupResources(world, group).length === 0,
    cameFrom: disclosure.internals ? findPreviousOwner(world, group) : null,
    resources: disclosure.resources
      ? listGroupResources(world, group).map((resource) => projectResource(world, resource, disclosure))
      : [],
  }));
}

function projectResource(world: World, resource: Resource, { internals }: Disclosure): ResourceView {
  const { id, name, resourceType, dependsOn } = resource;
  const isWaiting = internals && chartStatePath(world, resourceChartId(id)).endsWith('.waiting');
  return { id, name, resourceType, state: resourceState(world, id), isWaiting, dependsOn };
}

/** Returns where a group came from, if it is starting as the result of a move. */
function findPreviousOwner(world: World, group: Group): GroupView['cameFrom'] {
  if (chartStatePath(world, groupChartId(group.id)) !== 'comingOnline') return null;
  let arrivedAt: number | null = null;
  for (let index = world.events.length - 1; index >= 0; index -= 1) {
    const event = world.events[index];
    if (event?.subject !== group.id || event.type === 'group.takingOffline') continue;
    if (event.type === 'group.bringingOnline' && arrivedAt === null) arrivedAt = event.at;
    else {
      const isMove = 'from' in event.data && arrivedAt !== null;
      const node = isMove ? findNodeByName(world, String(event.data.from))?.id : undefined;
      return node === undefined || node === group.owner || arrivedAt === null
        ? null
        : { node, at: arrivedAt };
    }
  }
  return null;
}
