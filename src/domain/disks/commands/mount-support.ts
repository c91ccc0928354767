import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import { findDiskByLetter, findNodeByName, rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isKeptDismounted } from '../../exchange/databases/store-state.ts';
import type { MountPoint } from '../../hardware/world.ts';
import { isQuorumDisk, listNodesWithDiskMounted } from '../../windows/storage.ts';
import { findDiskByLetterOrMountPath } from '../../windows/volumes.ts';

/** Matches a folder directly under a drive root, such as `S:\Logs`. */
const MOUNT_PATH_PATTERN = /^([A-Za-z]):\\([^\\/:*?"<>|]+)\\?$/;

function parseMountPath(path: string): { readonly letter: string; readonly folder: string } | null {
  const [, letter, folder] = MOUNT_PATH_PATTERN.exec(path.trim()) ?? [];
  return letter === undefined || folder === undefined ? null : { letter, folder: folder.trim() };
}

/**
 * Whether Exchange keeps files in the folder. Dismounted stores do not count, because their files can be on
 * the volume that is being mounted again.
 */
function containsExchangeFiles(world: World, folder: string): boolean {
  const prefix = `${folder.toLowerCase()}\\`;
  return rows(world, 'evs').some(({ storageGroups }) =>
    storageGroups
      .flatMap(({ logPath, systemPath, stores }) =>
        stores
          .filter((store) => !isKeptDismounted(world, store))
          .flatMap(({ database }) => [database, logPath, systemPath]),
      )
      .some((path) => `${path.toLowerCase()}\\`.startsWith(prefix)),
  );
}

/**
 * Checks that the path is an empty folder on another shared NTFS volume that is mounted here and is not the
 * quorum disk (L-14, L-15, H-52).
 */
export function checkMountPath(world: World, nodeName: string, path: string, number: number): CheckResult {
  const parts = parseMountPath(path);
  if (parts === null) return rejectIf(true, 'mount.pathInvalid', { path });
  const { letter, folder } = parts;
  const host = findDiskByLetter(world, letter);
  const node = findNodeByName(world, nodeName);
  const isHostMounted =
    host !== undefined && node !== undefined && listNodesWithDiskMounted(world, host.id).includes(node.id);
  const isReserved = rows(world, 'job').some(
    ({ jobKind, state, payload }) =>
      jobKind === 'formatVolume' &&
      state === 'running' &&
      payload.disk !== number &&
      sameName(String(payload.mountPath ?? ''), path),
  );
  return (
    rejectIf(host === undefined || !isHostMounted, 'mount.hostNotShared', { letter }) ??
    rejectIf(host?.number === number || host?.volume?.mountedAt !== undefined, 'mount.hostIsMounted', {
      letter,
    }) ??
    rejectIf(host?.volume?.fileSystem !== 'NTFS', 'mount.hostNotNtfs', { letter }) ??
    rejectIf(host !== undefined && isQuorumDisk(world, host.id), 'mount.hostIsQuorum', { letter }) ??
    rejectIf(isReserved || findDiskByLetterOrMountPath(world, path) !== undefined, 'mount.folderTaken', {
      path,
    }) ??
    rejectIf(containsExchangeFiles(world, `${letter}:\\${folder}`), 'mount.folderNotEmpty', { path })
  );
}

/** Converts a validated path to a mount point. */
export function resolveMountPoint(world: World, path: string): MountPoint {
  const { letter, folder } = assertDefined(parseMountPath(path) ?? undefined);
  return { disk: assertDefined(findDiskByLetter(world, letter)).id, folder };
}
