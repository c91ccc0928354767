import { z } from 'zod/mini';
import { resourceChartId } from '../../core/charts.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { findResourceBlockingDeletion, listResourceAndDependents } from '../resources/resource-removal.ts';
import { listDirectDependents } from '../resources/resources.ts';
import { checkClusterReachable, checkResourceExists, getResourceByName } from './cluster-checks.ts';

export interface ReplaceDiskResource {
  readonly type: 'replaceDiskResource';
  readonly resource: string;
  /** The Physical Disk resource that takes its place. */
  readonly by: string;
}

function checkReplaceable(world: World, { resource, by }: ReplaceDiskResource): CheckResult {
  const [old, next] = [getResourceByName(world, resource), getResourceByName(world, by)];
  const notDisk = [old, next].find(({ resourceType }) => resourceType !== 'Physical Disk');
  const running = findResourceBlockingDeletion(world, old);
  return (
    rejectIf(notDisk !== undefined, 'diskRecovery.notDisk', { resource: notDisk?.name ?? '' }) ??
    rejectIf(old.id === next.id, 'diskRecovery.sameResource') ??
    rejectIf(old.id === world.cluster?.quorumResource, 'diskRecovery.isQuorum', { resource: old.name }) ??
    rejectIf(old.group !== next.group, 'diskRecovery.otherGroup', { resource: old.name, by: next.name }) ??
    rejectIf(listResourceAndDependents(world, old).includes(next), 'resource.cycle', {
      resource: next.name,
    }) ??
    rejectIf(running !== undefined, 'resource.notOffline', { resource: running?.name ?? '' })
  );
}

/**
 * Moves a disk resource's dependents to another disk resource. No data is copied (H-32, H-33). The old resource
 * remains until an administrator deletes it, and fails if it is started, but no longer causes a failover.
 */
export const replaceDiskResource: CommandSpec<ReplaceDiskResource> = {
  type: 'replaceDiskResource',
  writesDatabase: true,
  schema: () => z.strictObject({ resource: z.string(), by: z.string() }),
  query: (world, command) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, command.resource),
      () => checkResourceExists(world, command.by),
      () => checkReplaceable(world, command),
    ]),
  execute(tx, { resource, by }) {
    const [old, next] = [getResourceByName(tx.world, resource), getResourceByName(tx.world, by)];
    for (const { id, dependsOn } of listDirectDependents(tx.world, old.id))
      tx.patch('resource', id, {
        dependsOn: [...new Set(dependsOn.map((one) => (one === old.id ? next.id : one)))],
      });
    tx.patch('resource', old.id, { wantOnline: false, restartAction: 'doNotRestart' });
    tx.ask(resourceChartId(old.id), { type: 'OFFLINE' });
    tx.emit('resource.diskReplaced', next.id, { resource: old.name, by: next.name });
  },
};
