import type { ProgramEntry } from '../prompt-types.ts';
import { adrestore, listTombstoneNames } from './adrestore.ts';
import { dcpromo } from './dcpromo.ts';

/** The Active Directory and Group Policy tools, keyed by name. */
export const directoryPrograms: Readonly<Record<string, ProgramEntry>> = {
  adrestore: {
    run: adrestore,
    summary: 'prompt-system:summary.adrestore',
    complete: (world) => ['-r', ...listTombstoneNames(world)],
  },
  dcpromo: { run: dcpromo, summary: 'prompt-system:summary.dcpromo', complete: () => [] },
};
