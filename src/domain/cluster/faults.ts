import { directoryFaults } from './faults/directory-faults.ts';
import { nameFaults } from './faults/name-faults.ts';
import { networkFaults } from './faults/network-faults.ts';
import { quorumFaults } from './faults/quorum-faults.ts';
import { resourceFaults } from './faults/resource-faults.ts';
import { serviceFaults } from './faults/service-faults.ts';

/** The faults that affect a server cluster. */
export const clusterFaults = {
  ...serviceFaults,
  ...networkFaults,
  ...resourceFaults,
  ...directoryFaults,
  ...quorumFaults,
  ...nameFaults,
};
