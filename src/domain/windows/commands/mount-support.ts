import { must, type Refusal, refuseIf } from '../../core/checks.ts';
import { diskWithLetter, nodeNamed, rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { MountPoint } from '../../hardware/world.ts';
import { diskHolders } from '../storage.ts';
import { diskAt } from '../volumes.ts';

/** Matches a folder directly under a drive root, such as `S:\Logs`. */
const folderPath = /^([A-Za-z]):\\([^\\/:*?"<>|]+)\\?$/;

function partsOf(path: string): { readonly letter: string; readonly folder: string } | null {
  const [, letter, folder] = folderPath.exec(path.trim()) ?? [];
  return letter === undefined || folder === undefined ? null : { letter, folder: folder.trim() };
}

/** Checks that the path is an unused folder on another shared NTFS volume mounted here (L-14, L-15). */
export function goodMountPath(world: World, nodeName: string, path: string, number: number): Refusal {
  const parts = partsOf(path);
  if (parts === null) return refuseIf(true, 'mount.pathInvalid', { path });
  const { letter } = parts;
  const host = diskWithLetter(world, letter);
  const node = nodeNamed(world, nodeName);
  const isHere = host !== undefined && node !== undefined && diskHolders(world, host.id).includes(node.id);
  const promised = rows(world, 'job').some(
    ({ jobKind, state, payload }) =>
      jobKind === 'formatVolume' &&
      state === 'running' &&
      payload.disk !== number &&
      sameName(String(payload.mountPath ?? ''), path),
  );
  return (
    refuseIf(host === undefined || !isHere, 'mount.hostNotShared', { letter }) ??
    refuseIf(host?.number === number || host?.volume?.mountedAt !== undefined, 'mount.hostIsMounted', {
      letter,
    }) ??
    refuseIf(host?.volume?.fileSystem !== 'NTFS', 'mount.hostNotNtfs', { letter }) ??
    refuseIf(promised || diskAt(world, path) !== undefined, 'mount.folderTaken', { path })
  );
}

/** Converts a validated path to a mount point. */
export function mountAt(world: World, path: string): MountPoint {
  const { letter, folder } = must(partsOf(path) ?? undefined);
  return { disk: must(diskWithLetter(world, letter)).id, folder };
}
