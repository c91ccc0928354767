import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import type { DiskId } from '../../core/ids.ts';
import type { Reason } from '../../core/reasons.ts';
import { findDiskByLetter, findNodeByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { Disk } from '../../hardware/world.ts';
import { isWindowsRunning } from '../computers.ts';
import { listStorageArrayPortals } from '../iscsi.ts';
import { canModifyDisk, findDiskResource, isDiskVisible, isQuorumLogOpenOn } from '../storage.ts';
import { findVolumeLock } from '../volume-locks.ts';
import { findDiskContainingPath, isLetterTakenLocally } from '../volumes.ts';
import type { ComputerNode } from '../world.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';

/** Drive letters reserved on every server for the system volume and CD drive. */
const reservedLetters = ['C', 'D'];

/** Finds a disk by its number in Disk Management. */
export function findDiskByNumber(world: World, number: number): Disk | undefined {
  return rows(world, 'disk').find((disk) => disk.number === number);
}

/** Returns the disk with this number. Throws if it does not exist, so call this only after validation. */
export const getDiskByNumber = (world: World, number: number): Disk =>
  assertDefined(findDiskByNumber(world, number));

/** Normalizes `q`, `Q` and `Q:` to `Q`. */
export function normalizeDriveLetter(text: string): string {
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
export function checkDiskManageable(world: World, nodeName: string, number: number): CheckResult {
  const rejection = checkNodeRunning(world, nodeName);
  if (rejection !== null) return rejection;
  const node = assertDefined(findNodeByName(world, nodeName));
  const disk = findDiskByNumber(world, number);
  if (disk === undefined) return rejectIf(true, 'disk.unknown', { disk: number });
  const params = { node: node.name, disk: number };
  return (
    rejectIf(
      !hasStorageAdapter(world, node) && listStorageArrayPortals(world, disk.array).length === 0,
      'node.noStorageAdapter',
      params,
    ) ??
    rejectIf(!isDiskVisible(world, node.id, disk.id), 'disk.notVisible', params) ??
    rejectIf(!canModifyDisk(world, node.id, disk.id), 'disk.heldByCluster', params)
  );
}

/** Rejects a cluster disk, even on its owner node, because the operation would break the resource. */
export function checkNotClusterDisk(world: World, node: string, disk: number): CheckResult {
  const isResource = findDiskResource(world, getDiskByNumber(world, disk).id) !== undefined;
  return rejectIf(isResource, 'disk.heldByCluster', { node, disk });
}

export function checkHasVolume(world: World, disk: number): CheckResult {
  return rejectIf(getDiskByNumber(world, disk).volume === null, 'disk.noVolume', { disk });
}

/** Checks that no computer is formatting or repairing the disk. */
export function checkVolumeNotLocked(world: World, disk: number): CheckResult {
  const job = findVolumeLock(world, findDiskByNumber(world, disk)?.id);
  const node = job === undefined ? '' : (world.entities.node[job.node]?.name ?? '');
  return rejectIf(job !== undefined, 'job.running', { node });
}

/** Rejects exclusive access to the quorum disk. The quorum must be moved to another disk first (H-11). */
export function checkQuorumLogNotOpen(world: World, disk: number): CheckResult {
  return rejectIf(isQuorumLogOpenOn(world, getDiskByNumber(world, disk).id), 'volume.holdsQuorum');
}

/** Checks that a normalized drive letter is neither malformed nor reserved. */
export const checkDriveLetterValid = (letter: string): CheckResult =>
  rejectIf(!/^[C-Z]$/.test(letter), 'letter.invalid', { letter }) ??
  rejectIf(reservedLetters.includes(letter), 'letter.taken', { letter });

/** Checks that no local drive of the computer has the letter (H-36). */
export function checkLetterFreeLocally(world: World, node: string, text: string): CheckResult {
  const letter = normalizeDriveLetter(text);
  return rejectIf(isLetterTakenLocally(world, getNodeByName(world, node).id, letter), 'letter.taken', {
    letter,
  });
}

/** Checks that a drive letter is valid for a shared volume and is not already in use (L-14, L-44). */
export function checkDriveLetterAvailable(world: World, text: string, number: number): CheckResult {
  const letter = normalizeDriveLetter(text);
  const other = findDiskByLetter(world, letter);
  const isReserved = rows(world, 'job').some(
    ({ jobKind, state, payload }) =>
      jobKind === 'formatVolume' &&
      state === 'running' &&
      payload.letter === letter &&
      payload.disk !== number,
  );
  const taken = isReserved || (other !== undefined && other.number !== number);
  return checkDriveLetterValid(letter) ?? rejectIf(taken, 'letter.taken', { letter });
}

/** Returns a warning for each Exchange server whose database or log paths use the disk's drive letter. */
export function listExchangeFilesOnDriveWarnings(world: World, number: number): readonly Reason[] {
  const disk = findDiskByNumber(world, number);
  const letter = disk?.volume?.letter ?? '';
  return rows(world, 'evs')
    .filter(({ storageGroups }) =>
      storageGroups.some(({ logPath, systemPath, stores }) =>
        [logPath, systemPath, ...stores.map(({ database }) => database)].some(
          (path) => letter !== '' && findDiskContainingPath(world, path)?.id === disk?.id,
        ),
      ),
    )
    .map(({ name }) => ({ reason: 'letter.mailFiles', params: { letter, server: name } }));
}

/**
 * Lists the running computers that can see a disk. Nothing prevents their simultaneous writes until a cluster
 * manages the disk, and from then on the list is empty (L-41, L-56).
 */
export function listUncoordinatedNodes(world: World, disk: DiskId): readonly ComputerNode[] {
  if (findDiskResource(world, disk) !== undefined) return [];
  return rows(world, 'node').filter(
    ({ id }) => isWindowsRunning(world, id) && isDiskVisible(world, id, disk),
  );
}

/** Returns a warning for each other computer that could write to the disk at the same time. */
export function concurrentAccessWarnings(world: World, nodeName: string, number: number): readonly Reason[] {
  const disk = findDiskByNumber(world, number);
  if (disk === undefined) return [];
  return listUncoordinatedNodes(world, disk.id)
    .filter((node) => node.id !== findNodeByName(world, nodeName)?.id)
    .map((node) => ({ reason: 'disk.inUseByOtherNode', params: { disk: number, node: node.name } }));
}
