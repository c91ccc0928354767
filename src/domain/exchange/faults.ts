import { serverNameFaults } from './faults/server-name-faults.ts';
import { softwareFaults } from './faults/software-faults.ts';
import { webAccessFaults } from './faults/web-access-faults.ts';

/** The faults that affect Exchange, except for those in its databases. */
export const exchangeFaults = {
  ...softwareFaults,
  ...serverNameFaults,
  ...webAccessFaults,
};
