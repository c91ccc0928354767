import { must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { Reason } from '../../core/reasons.ts';
import { diskWithLetter, nodeNamed, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { Disk } from '../../hardware/world.ts';
import { isRunning } from '../computers.ts';
import { portalsOf } from '../iscsi.ts';
import { diskResource, ownsDisk, seesDisk } from '../storage.ts';
import { diskOfPath } from '../volumes.ts';
import type { ComputerNode } from '../world.ts';
import { runningNode } from './computer-checks.ts';

/** Drive letters reserved on every server for the system volume and CD drive. */
const localLetters = ['C', 'D'];

/** Finds a disk by its number in Disk Management. */
export function diskNumbered(world: World, number: number): Disk | undefined {
  return rows(world, 'disk').find((disk) => disk.number === number);
}

/** Returns the disk with this number. Throws if it does not exist, so call this only after validation. */
export const theDisk = (world: World, number: number): Disk => must(diskNumbered(world, number));

/** Normalizes `q`, `Q` and `Q:` to `Q`. */
export function driveLetter(text: string): string {
  return text.trim().replace(/:$/, '').toUpperCase();
}

function hasStorageAdapter(world: World, node: ComputerNode): boolean {
  const ports = world.entities.device[node.device]?.ports ?? [];
  return ports.some((id) => ['fc', 'scsi'].includes(world.entities.port[id]?.portKind ?? ''));
}

/**
 * Checks that Disk Management on this computer can modify the disk. Windows must be running and the disk must
 * be visible. A cluster disk must also be mounted on this node.
 */
export function usableDisk(world: World, nodeName: string, number: number): Refusal {
  const blind = runningNode(world, nodeName);
  if (blind !== null) return blind;
  const node = must(nodeNamed(world, nodeName));
  const disk = diskNumbered(world, number);
  if (disk === undefined) return refuseIf(true, 'disk.unknown', { disk: number });
  const params = { node: node.name, disk: number };
  return (
    refuseIf(
      !hasStorageAdapter(world, node) && portalsOf(world, disk.array).length === 0,
      'node.noStorageAdapter',
      params,
    ) ??
    refuseIf(!seesDisk(world, node.id, disk.id), 'disk.notVisible', params) ??
    refuseIf(!ownsDisk(world, node.id, disk.id), 'disk.heldByCluster', params)
  );
}

/** Rejects a cluster disk, even on its owner node, because the operation would break the resource. */
export function notClusterDisk(world: World, node: string, disk: number): Refusal {
  const isResource = diskResource(world, theDisk(world, disk).id) !== undefined;
  return refuseIf(isResource, 'disk.heldByCluster', { node, disk });
}

/** Checks that no computer is formatting the disk. */
export function notBeingFormatted(world: World, disk: number): Refusal {
  const job = rows(world, 'job').find(
    ({ jobKind, state, payload }) =>
      jobKind === 'formatVolume' && state === 'running' && payload.disk === disk,
  );
  const node = job === undefined ? '' : (world.entities.node[job.node]?.name ?? '');
  return refuseIf(job !== undefined, 'job.running', { node });
}

/** Checks that a drive letter is valid for a shared volume and is not already in use (L-14, L-44). */
export function freeLetter(world: World, text: string, number: number): Refusal {
  const letter = driveLetter(text);
  const other = diskWithLetter(world, letter);
  const promised = rows(world, 'job').some(
    ({ jobKind, state, payload }) =>
      jobKind === 'formatVolume' &&
      state === 'running' &&
      payload.letter === letter &&
      payload.disk !== number,
  );
  const taken = localLetters.includes(letter) || promised || (other !== undefined && other.number !== number);
  return (
    refuseIf(!/^[C-Z]$/.test(letter), 'letter.invalid', { letter }) ??
    refuseIf(taken, 'letter.taken', { letter })
  );
}

/** Returns a warning for each Exchange server whose database or log paths use the disk's drive letter. */
export function mailUnderLetter(world: World, number: number): readonly Reason[] {
  const disk = diskNumbered(world, number);
  const letter = disk?.volume?.letter ?? '';
  return rows(world, 'evs')
    .filter(({ storageGroups }) =>
      storageGroups.some(({ logPath, systemPath, stores }) =>
        [logPath, systemPath, ...stores.map(({ database }) => database)].some(
          (path) => letter !== '' && diskOfPath(world, path)?.id === disk?.id,
        ),
      ),
    )
    .map(({ name }) => ({ reason: 'letter.mailFiles', params: { letter, server: name } }));
}

/**
 * Returns a warning for each other running computer that can see the disk. Nothing prevents simultaneous
 * writes until a cluster manages the disk (L-41, L-56).
 */
export function sharedUse(world: World, nodeName: string, number: number): readonly Reason[] {
  const disk = diskNumbered(world, number);
  if (disk === undefined) return [];
  return rows(world, 'node')
    .filter((node) => node.id !== nodeNamed(world, nodeName)?.id)
    .filter((node) => isRunning(world, node.id) && seesDisk(world, node.id, disk.id))
    .map((node) => ({ reason: 'disk.inUseByOtherNode', params: { disk: number, node: node.name } }));
}
