import { z } from 'zod/mini';
import { minutes } from '#kernel';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { dismountStoresWithMissingPaths, findStoreMountedOnDisk } from '../../exchange/store-paths.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkDiskManageable,
  checkQuorumLogNotOpen,
  checkVolumeNotLocked,
  getDiskByNumber,
} from '../../windows/commands/disk-support.ts';
import { startJob } from '../../windows/jobs.ts';
import { listNodesWithDiskMounted } from '../../windows/storage.ts';
import { clearDirtyBit } from '../../windows/volumes.ts';
import type { JobOf } from '../../windows/world.ts';

/** Runs `chkdsk /f` on a shared disk. */
export interface RepairVolume {
  readonly type: 'repairVolume';
  readonly node: string;
  readonly disk: number;
  /** Also scans for bad sectors (`/r`). */
  readonly scanSectors?: boolean;
  /** Dismounts the volume even if files are open (`/x`). */
  readonly forceDismount?: boolean;
}

/** A volume with few files takes two to five minutes to check (H-5) [SIM]. */
const repairMs = (world: World, { disk, scanSectors }: RepairVolume): number =>
  (getDiskByNumber(world, disk).volume?.dirtyCheckMs ?? minutes(2)) + (scanSectors === true ? minutes(2) : 0);

/** A mounted store keeps its files open, so the volume cannot be locked (K-12). */
function checkNoOpenFiles(world: World, disk: number): CheckResult {
  const store = findStoreMountedOnDisk(world, getDiskByNumber(world, disk).id);
  return rejectIf(store !== undefined, 'volume.inUse', { store: store?.name ?? '' });
}

/** Completes the check, unless the computer has lost access to the volume. */
export function finishRepairVolume(tx: Tx, { node, payload }: JobOf<'repairVolume'>): string | null {
  const { id } = getDiskByNumber(tx.world, payload.disk);
  if (!listNodesWithDiskMounted(tx.world, id).includes(node)) return 'diskNotFound';
  clearDirtyBit(tx, node, id);
  return null;
}

/**
 * Locks a volume and checks its file system. A locked cluster disk fails its IsAlive check unless it is in
 * maintenance mode (H-11).
 */
export const repairVolume: CommandSpec<RepairVolume> = {
  type: 'repairVolume',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      disk: z.int().check(z.nonnegative()),
      scanSectors: z.optional(z.boolean()),
      forceDismount: z.optional(z.boolean()),
    }),
  prompt: 'chkdsk <letter>: /f',
  query(world, command) {
    const { node, disk, forceDismount } = command;
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => {
        const mountedOn = listNodesWithDiskMounted(world, getDiskByNumber(world, disk).id);
        return rejectIf(!mountedOn.includes(getNodeByName(world, node).id), 'disk.noVolume', { disk });
      },
      () =>
        rejectIf(getDiskByNumber(world, disk).volume?.fileSystem === 'RAW', 'volume.unreadable', { disk }),
      () => checkVolumeNotLocked(world, disk),
      () => checkQuorumLogNotOpen(world, disk),
      () => (forceDismount === true ? null : checkNoOpenFiles(world, disk)),
    ]);
    return result.ok ? { ...result, simSeconds: repairMs(world, command) / 1000 } : result;
  },
  execute(tx, command) {
    const { id } = getNodeByName(tx.world, command.node);
    startJob(tx, 'repairVolume', id, repairMs(tx.world, command), ['repairing'], { disk: command.disk });
    dismountStoresWithMissingPaths(tx);
  },
};
