import type { Command, World } from '#domain';
import { rows } from '#domain/selectors';

type CommandGenerator = (world: World, pick: number) => readonly Command[];

const perNode = (world: World, make: (node: string) => Command): readonly Command[] =>
  rows(world, 'node').map(({ name }) => make(name));

const media = ['Tape', 'Tape', 'C:\\Backup.bkf', 'S:\\Backup.bkf', 'nowhere'] as const;

/** Generates backup and restore commands for every computer. */
export const backupCommandGenerators = {
  backUpNode: (world, pick) =>
    perNode(world, (node) => ({
      type: 'backUpNode',
      node,
      kind: pick % 3 === 0 ? 'systemState' : 'asr',
      media: media[pick % media.length] ?? 'Tape',
    })),
  cancelBackup: (world) => perNode(world, (node) => ({ type: 'cancelBackup', node })),
  writeRecoveryFloppy: (world) => perNode(world, (node) => ({ type: 'writeRecoveryFloppy', node })),
  recreateRecoveryFloppy: (world, pick) =>
    rows(world, 'node').flatMap(({ name: computer }) =>
      perNode(world, (node) => ({ type: 'recreateRecoveryFloppy', node, computer, backup: 1 + (pick % 2) })),
    ),
  replaceSystemDisk: (world) => perNode(world, (node) => ({ type: 'replaceSystemDisk', node })),
  restoreNode: (world, pick) =>
    perNode(world, (node) => ({
      type: 'restoreNode',
      node,
      floppy: 1 + (pick % 2),
      media: 1 + (Math.trunc(pick / 2) % 2),
    })),
  reinstallWindows: (world) => perNode(world, (node) => ({ type: 'reinstallWindows', node })),
  restoreSystemState: (world, pick) =>
    perNode(world, (node) => ({ type: 'restoreSystemState', node, backup: 1 + (pick % 2) })),
} as const satisfies Readonly<Record<string, CommandGenerator>>;
