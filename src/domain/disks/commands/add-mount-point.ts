import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkDiskManageable,
  checkHasVolume,
  concurrentAccessWarnings,
  getDiskByNumber,
} from '../../windows/commands/disk-support.ts';
import { mountAndWriteVolume } from '../shared-volumes.ts';
import { checkMountPath, resolveMountPoint } from './mount-support.ts';

export interface AddMountPoint {
  readonly type: 'addMountPoint';
  readonly node: string;
  readonly disk: number;
  readonly path: string;
}

/** Mounts a volume in a folder on another shared disk, with or without a drive letter (L-14). */
export const addMountPoint: CommandSpec<AddMountPoint> = {
  type: 'addMountPoint',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      disk: z.int().check(z.nonnegative()),
      path: z.string(),
    }),
  prompt: 'mountvol <path> <volume>',
  query(world, { node, disk, path }) {
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => checkHasVolume(world, disk),
      () =>
        rejectIf(getDiskByNumber(world, disk).volume?.mountedAt !== undefined, 'mount.alreadyMounted', {
          disk,
        }),
      () => checkMountPath(world, node, path, disk),
    ]);
    return result.ok ? { ...result, warnings: concurrentAccessWarnings(world, node, disk) } : result;
  },
  execute(tx, { node, disk, path }) {
    const { id, volume } = getDiskByNumber(tx.world, disk);
    tx.patch('disk', id, {
      volume: { ...assertDefined(volume ?? undefined), mountedAt: resolveMountPoint(tx.world, path) },
    });
    tx.emit('volume.mounted', id, { disk, path: path.trim() });
    mountAndWriteVolume(tx, getNodeByName(tx.world, node).id, id);
  },
};
