import { z } from 'zod/mini';
import { spawnStatechart } from '../../core/chart-runner.ts';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkVolumeNotLocked } from '../../windows/commands/disk-support.ts';
import { listClusterNodes, quorumResource } from '../members.ts';
import { quorumMachineSpec } from '../membership/quorum-actions.ts';
import { resourceQuorumKind } from '../membership/quorum-kind.ts';
import { isFixQuorumMode } from '../resources/core-resources.ts';
import { setCheckpointsLost } from '../resources/registry-checkpoints.ts';
import { listDirectDependents } from '../resources/resources.ts';
import { resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import {
  checkClusterReachable,
  checkResourceExists,
  getResourceByName,
  unlessInSetup,
} from './cluster-checks.ts';

export interface SetQuorum {
  readonly type: 'setQuorum';
  readonly resource: string;
  readonly maxLogSizeKb?: number;
}

/** Rejects a disk that hosts mount points (H-52) or that a disk tool has locked (H-11). */
function checkDiskCanHoldQuorum(world: World, { id, parameters }: Resource): CheckResult {
  const disk = world.entities.disk[parameters.disk ?? 'disk:'];
  if (disk === undefined || id === world.cluster?.quorumResource) return null;
  const hostsMountPoint = rows(world, 'disk').some(({ volume }) => volume?.mountedAt?.disk === disk.id);
  return (
    rejectIf(hostsMountPoint, 'mount.hostIsQuorum', { letter: disk.volume?.letter ?? '' }) ??
    checkVolumeNotLocked(world, disk.number)
  );
}

/** The current quorum resource is exempt, so that its log size can always be changed (CM-67, CM-68). */
export function checkNewQuorumResource(
  world: World,
  { id, name: resource, maintenance }: Resource,
): CheckResult {
  if (id === world.cluster?.quorumResource) return null;
  const dependents = listDirectDependents(world, id).map(({ name }) => name);
  return (
    unlessInSetup(world, rejectIf(maintenance === true, 'resource.inMaintenance', { resource })) ??
    unlessInSetup(
      world,
      rejectIf(dependents.length > 0, 'quorum.hasDependents', {
        resource,
        dependents: dependents.join(', '),
      }),
    )
  );
}

/** Changes a running cluster's quorum resource and sets the maximum quorum log size. */
export const setQuorum: CommandSpec<SetQuorum> = {
  type: 'setQuorum',
  generation: '2003',
  schema: () =>
    z.strictObject({
      resource: z.string().check(z.minLength(1)),
      maxLogSizeKb: z.optional(z.int().check(z.positive())),
    }),
  prompt: 'cluster /quorum:<resource> [/maxlogsize:<KB>]',
  query: (world, { resource }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () =>
        rejectIf(resourceQuorumKind(getResourceByName(world, resource)) === null, 'quorum.typeCannot', {
          resource,
        }),
      () =>
        rejectIf(
          resourceQuorumKind(getResourceByName(world, resource)) === 'local' &&
            listClusterNodes(world).length > 1,
          'quorum.localNeedsOneNode',
        ),
      () => rejectIf(getResourceByName(world, resource).dependsOn.length > 0, 'quorum.noDependencies'),
      () => checkDiskCanHoldQuorum(world, getResourceByName(world, resource)),
      () => checkNewQuorumResource(world, getResourceByName(world, resource)),
      () =>
        rejectIf(
          resourceState(world, getResourceByName(world, resource).id) !== 'Online',
          'resource.notOnline',
          {
            resource,
          },
        ),
    ]),
  errorCodes: {
    'quorum.typeCannot': 5025,
    'resource.notOnline': 5004,
    'resource.inMaintenance': 5048,
    'quorum.hasDependents': 5069,
  },
  execute(tx, { resource, maxLogSizeKb }) {
    const row = getResourceByName(tx.world, resource);
    const { owner } = tx.get('group', row.group);
    const log = assertDefined(tx.world.cluster ?? undefined).quorumLog;
    const changes = row.id !== tx.world.cluster?.quorumResource;
    const oldDisk = tx.find('disk', quorumResource(tx.world)?.parameters.disk ?? 'disk:');
    if (changes && oldDisk?.volume != null && log.state !== 'missing')
      tx.patch('disk', oldDisk.id, { volume: { ...oldDisk.volume, hasOldQuorumFolder: true } });
    tx.patchCluster({
      quorumResource: row.id,
      quorumLog: changes
        ? { maxSizeKb: maxLogSizeKb ?? log.maxSizeKb, state: 'good', diskFull: false }
        : { ...log, maxSizeKb: maxLogSizeKb ?? log.maxSizeKb },
    });
    if (!changes) return;
    if (isFixQuorumMode(tx.world)) setCheckpointsLost(tx, true); // the old quorum cannot be read
    tx.setChart('quorum', null);
    spawnStatechart(tx, 'quorum', quorumMachineSpec, { owner });
    tx.emit('quorum.changed', row.id, { resource: row.name, node: tx.get('node', owner).name });
  },
};
