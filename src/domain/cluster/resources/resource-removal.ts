import { resourceChartId } from '../../core/charts.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isResourceStopped } from '../states.ts';
import type { Resource } from '../world.ts';
import { deleteCheckpointCopies } from './registry-checkpoints.ts';
import type { ResourceDll } from './resource-dll.ts';
import { listDirectDependents } from './resources.ts';

/** Returns all direct and indirect dependents, followed by the resource itself. */
export function listResourceAndDependents(world: World, resource: Resource): readonly Resource[] {
  return [
    ...listDirectDependents(world, resource.id).flatMap((other) => listResourceAndDependents(world, other)),
    resource,
  ];
}

/** Finds an online or pending resource among this one and its dependents, which blocks deletion. */
export function findResourceBlockingDeletion(world: World, resource: Resource): Resource | undefined {
  return listResourceAndDependents(world, resource).find((row) => !isResourceStopped(world, row.id));
}

/** Deletes the resource and all its dependents. */
export function removeWithDependents(tx: Tx, resource: Resource, dll: ResourceDll): void {
  for (const row of listResourceAndDependents(tx.world, resource)) removeOne(tx, row, dll);
}

function removeOne(tx: Tx, resource: Resource, dll: ResourceDll): void {
  if (tx.find('resource', resource.id) === undefined) return;
  deleteCheckpointCopies(tx, resource, null);
  tx.remove('resource', resource.id);
  tx.setChart(resourceChartId(resource.id), null);
  dll.onDeleted(tx, resource);
  tx.emit('resource.deleted', resource.id, { resource: resource.name });
}
