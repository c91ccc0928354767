import type { ProgramEntry } from '../prompt-types.ts';
import { adrestore, listTombstoneNames } from './adrestore.ts';
import { dcpromo } from './dcpromo.ts';
import { dsadd, dsmod, dsrm } from './ds-changes.ts';
import { dsget, dsquery } from './ds-queries.ts';
import { gpupdate, policytest } from './policy-tools.ts';
import { setspn } from './setspn.ts';

/** The Active Directory and Group Policy tools, keyed by name. */
export const directoryPrograms: Readonly<Record<string, ProgramEntry>> = {
  adrestore: {
    run: adrestore,
    summary: 'prompt-system:summary.adrestore',
    complete: (world) => ['-r', ...listTombstoneNames(world)],
    switches: [{ effective: ['r'], noEffect: ['accepteula'] }],
  },
  dcpromo: { run: dcpromo, summary: 'prompt-system:summary.dcpromo', complete: () => [] },
  dsadd,
  dsget,
  dsmod,
  dsquery,
  dsrm,
  gpupdate: {
    run: gpupdate,
    summary: 'prompt-system:summary.gpupdate',
    complete: () => ['/force', '/target', '/wait', 'computer', 'user'],
  },
  policytest: { run: policytest, summary: 'prompt-system:summary.policytest', complete: () => [] },
  setspn,
};
