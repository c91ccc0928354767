import { z } from 'zod/mini';
import { judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import { nodeNamed, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { dismountLostStores } from '../../exchange/mail-paths.ts';
import type { Disk } from '../../hardware/world.ts';
import { diskHolders, diskResource } from '../storage.ts';
import type { ComputerNode } from '../world.ts';
import { theNode } from './computer-checks.ts';
import { mailUnderLetter, notBeingFormatted, theDisk, usableDisk } from './disk-support.ts';

export interface RemoveDriveLetter {
  readonly type: 'removeDriveLetter';
  readonly node: string;
  readonly disk: number;
}

/** Checks that the volume is mounted with a drive letter on this computer. */
function hasLetter(world: World, node: string, number: number): Refusal {
  const disk = theDisk(world, number);
  const isHere = diskHolders(world, disk.id).includes(must(nodeNamed(world, node)).id);
  return refuseIf(!isHere || (disk.volume?.letter ?? '') === '', 'letter.none', { disk: number, node });
}

/** Warns about programs, mount points and Exchange databases that depend on the drive letter. */
function warningsOf(world: World, number: number): readonly Reason[] {
  const { id, volume } = theDisk(world, number);
  const letter = volume?.letter ?? '';
  const below = rows(world, 'disk')
    .filter((disk) => disk.volume?.mountedAt?.disk === id)
    .map((disk) => ({ reason: 'letter.mountPointsBelow' as const, params: { letter, disk: disk.number } }));
  return [{ reason: 'letter.programsRely', params: { letter } }, ...below, ...mailUnderLetter(world, number)];
}

/** Removes the letter on this computer. A nonclustered volume keeps it if another computer has it mounted. */
function dropFrom(tx: Tx, node: ComputerNode, { id, mountedOn, volume }: Disk): void {
  const isGuarded = diskResource(tx.world, id) !== undefined;
  const inFolder = volume?.mountedAt !== undefined;
  const others = (mountedOn ?? []).filter((other) => other !== node.id);
  const keeps = !isGuarded && !inFolder && diskHolders(tx.world, id).some((other) => other !== node.id);
  if (mountedOn !== undefined && !isGuarded && !inFolder) tx.patch('disk', id, { mountedOn: others });
  if (!keeps) tx.patch('disk', id, { volume: { ...must(volume ?? undefined), letter: '' } });
}

/**
 * Removes a volume's drive letter without deleting data. A cluster disk stays online because the cluster
 * identifies it by signature [GK], but paths that use the letter stop working.
 */
export const removeDriveLetter: CommandSpec<RemoveDriveLetter> = {
  type: 'removeDriveLetter',
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), disk: z.int().check(z.nonnegative()) }),
  place: 'Disk Management ▸ volume ▸ Change Drive Letter and Paths ▸ Remove',
  prompt: 'mountvol <letter>: /d',
  query(world, { node, disk }) {
    const verdict = judge([
      () => usableDisk(world, node, disk),
      () => refuseIf(theDisk(world, disk).volume === null, 'disk.noVolume', { disk }),
      () => hasLetter(world, node, disk),
      () => notBeingFormatted(world, disk),
    ]);
    return verdict.ok ? { ...verdict, warnings: warningsOf(world, disk) } : verdict;
  },
  execute(tx, { node: name, disk: number }) {
    const node = theNode(tx.world, name);
    const disk = theDisk(tx.world, number);
    const letter = disk.volume?.letter ?? '';
    dropFrom(tx, node, disk);
    tx.emit('volume.letterRemoved', disk.id, { disk: number, letter, node: node.name });
    dismountLostStores(tx);
  },
};
