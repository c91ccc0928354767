import { type CheckResult, rejectIf } from '../../../core/checks.ts';
import { findEvsByName, rows } from '../../../core/tables.ts';
import type { World } from '../../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../../windows/commands/computer-checks.ts';
import { canReachDomainController } from '../../../windows/network.ts';
import type { ServerRefFields } from '../../commands/exchange-support.ts';
import { freeSpaceAtPathMb, systemDiskSize } from '../../free-space.ts';
import { isSameVolume } from '../file-copies.ts';
import { getArchiveShare, isInFolder, isOnSystemDrive, looseFileMb } from '../loose-files.ts';
import { isPathMountedOn } from '../store-host.ts';

/** Checks that the computer is running and that the server exists. Files need no Exchange permissions. */
export const checkComputerAndServer = (world: World, { node, server }: ServerRefFields): CheckResult =>
  checkNodeRunning(world, node) ??
  rejectIf(findEvsByName(world, server) === undefined, 'server.unknown', { server });

/** Checks that a path is on drive C, on a shared disk that the computer has mounted, or on the archive share. */
export function checkPathReachable(world: World, node: string, path: string): CheckResult {
  const { id } = getNodeByName(world, node);
  const isOnShare = isInFolder(path, getArchiveShare(world));
  const isValid =
    path.length <= 260 && !path.endsWith('\\') && /^(\\\\|[A-Za-z]:(\\|$))[^"*?<>|/:]*$/.test(path);
  const isReachable = isOnShare
    ? canReachDomainController(world, id)
    : isOnSystemDrive(path) || isPathMountedOn(world, id, path);
  return (
    rejectIf(!isValid, 'path.invalid', { path }) ??
    rejectIf(!isReachable, 'file.pathUnreachable', { path, node })
  );
}

/** Returns the free space at a path, as seen from a computer. The archive share has no limit. */
export function freeSpaceOnComputerMb(world: World, node: string, path: string): number {
  if (isInFolder(path, getArchiveShare(world))) return Number.MAX_SAFE_INTEGER;
  if (!isOnSystemDrive(path)) return freeSpaceAtPathMb(world, path);
  return rows(world, 'evs')
    .flatMap(({ looseFiles }) => looseFiles)
    .reduce(
      (free: number, file) => free - (file.node === node ? looseFileMb(file) : 0),
      systemDiskSize.freeMb,
    );
}

/** Checks a destination. Moving a file within one volume, which `movedFrom` indicates, needs no space. */
export function checkDestination(
  world: World,
  node: string,
  path: string,
  neededMb: number,
  movedFrom?: string,
): CheckResult {
  const isRename = movedFrom !== undefined && isSameVolume(world, movedFrom, path);
  return (
    checkPathReachable(world, node, path) ??
    rejectIf(
      !isRename && freeSpaceOnComputerMb(world, getNodeByName(world, node).name, path) < neededMb,
      'file.noSpace',
      { path, neededMb },
    )
  );
}
