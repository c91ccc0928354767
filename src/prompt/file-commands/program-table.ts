import type { ProgramEntry } from '../prompt-types.ts';
import { deleteProgram } from './delete.ts';
import { makeDirectory } from './make-directory.ts';
import { createTransferProgram } from './transfer.ts';
import { xcopy } from './xcopy.ts';

const common = { stderrFromExitCode: 1, takesPaths: 'files' } as const;

/** The commands that change files and folders, keyed by name. */
export const filePrograms: Readonly<Record<string, ProgramEntry>> = {
  copy: { ...common, run: createTransferProgram('copy'), summary: 'prompt-database:summary.copy' },
  del: { ...common, run: deleteProgram, summary: 'prompt-database:summary.del', aliases: ['erase'] },
  md: {
    ...common,
    run: makeDirectory,
    summary: 'prompt-database:summary.md',
    takesPaths: 'folders',
    aliases: ['mkdir'],
  },
  move: { ...common, run: createTransferProgram('move'), summary: 'prompt-database:summary.move' },
  ren: {
    ...common,
    run: createTransferProgram('ren'),
    summary: 'prompt-database:summary.ren',
    aliases: ['rename'],
  },
  xcopy: { ...common, run: xcopy, summary: 'prompt-system:summary.xcopy' },
};
