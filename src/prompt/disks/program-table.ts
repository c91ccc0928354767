import type { World } from '#domain';
import { rows, volumeAccessPath } from '#domain/selectors';
import type { ProgramEntry } from '../prompt-types.ts';
import { chkdsk } from './chkdsk.ts';
import { chkntfs, fsutil } from './dirty-bit.ts';
import { diskpart } from './diskpart.ts';
import { dumpcfg } from './dumpcfg.ts';
import { mountvol } from './mountvol.ts';

const listVolumeNames = (world: World): readonly string[] => [
  'C:',
  ...rows(world, 'disk').flatMap((disk) => volumeAccessPath(world, disk) || []),
];

/** The programs for disks and volumes, keyed by name. */
export const diskPrograms: Readonly<Record<string, ProgramEntry>> = {
  chkdsk: {
    run: chkdsk,
    summary: 'prompt-system:summary.chkdsk',
    complete: (world) => [...listVolumeNames(world), '/f', '/r', '/x'],
  },
  chkntfs: { run: chkntfs, summary: 'prompt-system:summary.chkntfs', complete: listVolumeNames },
  diskpart: {
    run: diskpart,
    summary: 'prompt-system:summary.diskpart',
    switches: [{ effective: ['s='] }],
    readsInput: true,
    takesPaths: 'files',
  },
  dumpcfg: {
    run: dumpcfg,
    summary: 'prompt-system:summary.dumpcfg',
    complete: (_, words) => (words.length === 0 ? ['/s'] : []),
  },
  fsutil: {
    run: fsutil,
    summary: 'prompt-system:summary.fsutil',
    complete: (world, words) => [['dirty'], ['query'], listVolumeNames(world)][words.length] ?? [],
  },
  mountvol: { run: mountvol, summary: 'prompt-system:summary.mountvol' },
};
