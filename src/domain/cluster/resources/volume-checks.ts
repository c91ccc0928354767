import { chartStatePath, resourceChartId } from '../../core/charts.ts';
import type { DiskId, NodeId } from '../../core/ids.ts';
import { findDiskByLetter, rows, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isSignatureRecognized } from '../../hardware/disk-signatures.ts';
import { listJobsByKind } from '../../windows/computers.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import { startJob } from '../../windows/jobs.ts';
import {
  findDiskResource,
  hasStoragePath,
  isDiskVisible,
  listNodesWithDiskMounted,
} from '../../windows/storage.ts';
import { clearDirtyBit, volumeAccessPath } from '../../windows/volumes.ts';
import type { Job, JobOf } from '../../windows/world.ts';
import { quorumResource } from '../members.ts';
import { resourceState } from '../states.ts';
import type { Resource } from '../world.ts';

declare module '../../windows/world.ts' {
  interface JobPayloads {
    checkVolume: { readonly disk: DiskId };
  }
}

/** Returns the reason that a node cannot open the disk of a Physical Disk resource, or null if it can. */
export function findDiskProblem(world: World, { parameters }: Resource, node: NodeId): string | null {
  const { disk } = parameters;
  if (disk === undefined || !hasStoragePath(world, node, disk)) return 'diskNotFound';
  if (!isSignatureRecognized(world, parameters)) return 'signatureChanged'; // H-30
  return (world.entities.disk[disk]?.volume?.fileSystem ?? 'RAW') === 'RAW' ? 'volumeUnreadable' : null; // H-8
}

const skipsChkdsk = (world: World, { id }: Resource): boolean =>
  (world.cluster?.storedProperties?.[id] ?? []).some(
    (property) =>
      property.scope === 'private' && sameName(property.name, 'SkipChkdsk') && property.value === 1,
  );

/** Returns how long `chkdsk` runs before a disk resource can come online on a node, or 0 (H-1, H-3, H-7). */
export function getVolumeCheckMs(world: World, resource: Resource | undefined, node: NodeId): number {
  const disk = world.entities.disk[resource?.parameters.disk ?? 'disk:'];
  if (resource === undefined || disk?.volume?.dirtyCheckMs === undefined) return 0;
  const canOpen = isDiskVisible(world, node, disk.id) && findDiskProblem(world, resource, node) === null;
  return canOpen && !skipsChkdsk(world, resource) ? disk.volume.dirtyCheckMs : 0;
}

/** Finds the running `chkdsk` that the cluster has started for a disk. */
export const findVolumeCheck = (world: World, disk: DiskId | undefined): JobOf<'checkVolume'> | undefined =>
  disk === undefined
    ? undefined
    : listJobsByKind(world, 'checkVolume').find(
        ({ state, payload }) => state === 'running' && payload.disk === disk,
      );

/** Returns the number of the disk that a job is running `chkdsk` on, or undefined for any other job. */
export function findCheckedDisk(world: World, job: Job): number | undefined {
  if (job.jobKind === 'checkVolume') return world.entities.disk[job.payload.disk]?.number;
  return job.jobKind === 'repairVolume' ? job.payload.disk : undefined;
}

/** Starts `chkdsk` if the resource's volume is dirty. An interrupted check begins again from zero (H-10). */
export function startVolumeCheck(tx: Tx, resource: Resource | undefined, node: NodeId): void {
  const durationMs = getVolumeCheckMs(tx.world, resource, node);
  const disk = resource?.parameters.disk;
  if (resource === undefined || disk === undefined || durationMs === 0) return;
  abortVolumeCheck(tx, disk);
  tx.emit(
    'volume.checkStarted',
    resource.id,
    {
      resource: resource.name,
      group: tx.get('group', resource.group).name,
      node: tx.get('node', node).name,
      volume: volumeAccessPath(tx.world, tx.get('disk', disk)),
    },
    'warning',
  );
  startJob(tx, 'checkVolume', node, durationMs, ['check.files', 'check.indexes', 'check.security'], { disk });
}

/** Ends a running check, which leaves the volume dirty (H-10). */
export function abortVolumeCheck(tx: Tx, disk: DiskId | undefined): void {
  const job = findVolumeCheck(tx.world, disk);
  if (job !== undefined) failJob(tx, job, 'cancelled');
}

/** Ends a check prematurely. The disk resource that was waiting for it fails (H-10). */
export function interruptVolumeCheck(tx: Tx, job: JobOf<'checkVolume'>, reason: string): void {
  failJob(tx, job, reason === 'checkAborted' ? 'cancelled' : 'diskNotFound');
  for (const { id, parameters } of rows(tx.world, 'resource'))
    if (parameters.disk === job.payload.disk && resourceState(tx.world, id) === 'Online Pending')
      tx.ask(resourceChartId(id), { type: 'FAIL', reason });
}

/** Ends the checks that have lost their disk, and tells the arbitration if the check that it waits for is gone. */
export function settleVolumeChecks(tx: Tx): void {
  if (tx.changed('disk', 'device', 'port', 'cable', 'node'))
    for (const job of listJobsByKind(tx.world, 'checkVolume').filter(({ state }) => state === 'running')) {
      const { disk } = job.payload;
      if (!hasStoragePath(tx.world, job.node, disk) || findDiskResource(tx.world, disk) === undefined)
        interruptVolumeCheck(tx, job, 'diskNotFound');
    }
  const { world } = tx;
  if (!tx.changed('job') || chartStatePath(world, 'quorum') !== 'mounting') return;
  const isWaiting = world.queue.some(
    ({ to, at }) => to === 'quorum' && at > world.now + world.timing.quorumMountMs,
  );
  if (isWaiting && findVolumeCheck(world, quorumResource(world)?.parameters.disk) === undefined)
    tx.ask('quorum', { type: 'CHECK_INTERRUPTED' });
}

export function finishVolumeCheck(tx: Tx, { node, payload: { disk } }: JobOf<'checkVolume'>): string | null {
  if (!isDiskVisible(tx.world, node, disk)) return 'diskNotFound';
  clearDirtyBit(tx, node, disk);
  return null;
}

/** Whether a volume is mounted as a cluster disk, is clean, and would be recognized after a failover. */
export function isClusterVolumeReady(world: World, letter: string, minSizeMb = 0): boolean {
  const disk = findDiskByLetter(world, letter);
  return (
    disk !== undefined &&
    disk.sizeMb >= minSizeMb &&
    (disk.volume?.dirtyCheckMs ?? disk.mountedAs) === undefined &&
    findDiskResource(world, disk.id) !== undefined &&
    listNodesWithDiskMounted(world, disk.id).length > 0
  );
}
