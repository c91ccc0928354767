import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { dismountStoresWithMissingPaths, listStorePathsOnDisk } from '../../exchange/store-paths.ts';
import { checkDiskManageable, getDiskByNumber } from '../../windows/commands/disk-support.ts';
import { mountPath } from '../../windows/volumes.ts';

export interface RemoveMountPoint {
  readonly type: 'removeMountPoint';
  readonly node: string;
  readonly disk: number;
}

/** Unmounts a volume from its folder without deleting data. */
export const removeMountPoint: CommandSpec<RemoveMountPoint> = {
  type: 'removeMountPoint',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), disk: z.int().check(z.nonnegative()) }),
  prompt: 'mountvol <path> /d',
  query: (world, { node, disk }) =>
    runChecks([
      () => checkDiskManageable(world, node, disk),
      () =>
        rejectIf(getDiskByNumber(world, disk).volume?.mountedAt === undefined, 'mount.notMounted', { disk }),
    ]),
  execute(tx, { disk: number }) {
    const disk = getDiskByNumber(tx.world, number);
    const path = mountPath(tx.world, disk);
    const { mountedAt: _mountedAt, ...volume } = assertDefined(disk.volume ?? undefined);
    const strandedPaths = [...(volume.strandedPaths ?? []), ...listStorePathsOnDisk(tx.world, disk.id)];
    tx.patch('disk', disk.id, { volume: { ...volume, ...(strandedPaths.length > 0 && { strandedPaths }) } });
    tx.emit('volume.unmounted', disk.id, { disk: number, path });
    dismountStoresWithMissingPaths(tx);
  },
};
