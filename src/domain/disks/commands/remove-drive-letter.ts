import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import { findNodeByName, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { dismountStoresWithMissingPaths } from '../../exchange/store-paths.ts';
import type { Disk } from '../../hardware/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkDiskManageable,
  checkHasVolume,
  checkVolumeNotLocked,
  getDiskByNumber,
  listExchangeFilesOnDriveWarnings,
} from '../../windows/commands/disk-support.ts';
import { findDiskResource, listNodesWithDiskMounted } from '../../windows/storage.ts';
import type { ComputerNode } from '../../windows/world.ts';

export interface RemoveDriveLetter {
  readonly type: 'removeDriveLetter';
  readonly node: string;
  readonly disk: number;
}

/** Checks that the volume is mounted with a drive letter on this computer. */
function checkHasDriveLetter(world: World, node: string, number: number): CheckResult {
  const disk = getDiskByNumber(world, number);
  const isMounted = listNodesWithDiskMounted(world, disk.id).includes(
    assertDefined(findNodeByName(world, node)).id,
  );
  return rejectIf(!isMounted || (disk.volume?.letter ?? '') === '', 'letter.none', { disk: number, node });
}

/** Warns about programs, mount points and Exchange databases that depend on the drive letter. */
function warningsOf(world: World, number: number): readonly Reason[] {
  const { id, volume } = getDiskByNumber(world, number);
  const letter = volume?.letter ?? '';
  const mountPointWarnings = rows(world, 'disk')
    .filter((disk) => disk.volume?.mountedAt?.disk === id)
    .map((disk) => ({ reason: 'letter.mountPointsBelow' as const, params: { letter, disk: disk.number } }));
  return [
    { reason: 'letter.programsRely', params: { letter } },
    ...mountPointWarnings,
    ...listExchangeFilesOnDriveWarnings(world, number),
  ];
}

/** Removes the letter on this computer. A nonclustered volume keeps it if another computer has it mounted. */
function removeLetterOnNode(tx: Tx, node: ComputerNode, { id, mountedOn, volume }: Disk): void {
  const isClusterDisk = findDiskResource(tx.world, id) !== undefined;
  const inFolder = volume?.mountedAt !== undefined;
  const others = (mountedOn ?? []).filter((other) => other !== node.id);
  const keepsLetter =
    !isClusterDisk && !inFolder && listNodesWithDiskMounted(tx.world, id).some((other) => other !== node.id);
  if (mountedOn !== undefined && !isClusterDisk && !inFolder) tx.patch('disk', id, { mountedOn: others });
  if (!keepsLetter) tx.patch('disk', id, { volume: { ...assertDefined(volume ?? undefined), letter: '' } });
}

/**
 * Removes a volume's drive letter without deleting data. A cluster disk stays online because the cluster
 * identifies it by signature [GK], but paths that use the letter stop working.
 */
export const removeDriveLetter: CommandSpec<RemoveDriveLetter> = {
  type: 'removeDriveLetter',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), disk: z.int().check(z.nonnegative()) }),
  prompt: 'mountvol <letter>: /d',
  query(world, { node, disk }) {
    const result = runChecks([
      () => checkDiskManageable(world, node, disk),
      () => checkHasVolume(world, disk),
      () => checkHasDriveLetter(world, node, disk),
      () => checkVolumeNotLocked(world, disk),
    ]);
    return result.ok ? { ...result, warnings: warningsOf(world, disk) } : result;
  },
  execute(tx, { node: name, disk: number }) {
    const node = getNodeByName(tx.world, name);
    const disk = getDiskByNumber(tx.world, number);
    const letter = disk.volume?.letter ?? '';
    removeLetterOnNode(tx, node, disk);
    tx.emit('volume.letterRemoved', disk.id, { disk: number, letter, node: node.name });
    dismountStoresWithMissingPaths(tx);
  },
};
