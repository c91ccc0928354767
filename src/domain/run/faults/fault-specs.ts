import type { World } from '../../core/world.ts';
import type { FaultKind, FaultTarget } from '../goal.ts';
import { computerFaults } from './computer-faults.ts';
import { databaseFaults } from './database-faults.ts';
import { directoryFaults } from './directory-faults.ts';
import { diskFaults } from './disk-faults.ts';
import type { FaultSpec } from './fault-spec.ts';
import { hardwareFaults } from './hardware-faults.ts';
import { nameFaults } from './name-faults.ts';
import { networkFaults } from './network-faults.ts';
import { quorumFaults } from './quorum-faults.ts';
import { resourceFaults } from './resource-faults.ts';
import { softwareFaults } from './software-faults.ts';
import { storeFaults } from './store-faults.ts';
import { resolveTargetToObjectName } from './targets.ts';
import { webAccessFaults } from './web-access-faults.ts';

/** The specs of all faults, keyed by kind. */
export const faultSpecs: Readonly<Record<FaultKind, FaultSpec>> = {
  ...hardwareFaults,
  ...computerFaults,
  ...diskFaults,
  ...networkFaults,
  ...resourceFaults,
  ...directoryFaults,
  ...databaseFaults,
  ...storeFaults,
  ...quorumFaults,
  ...softwareFaults,
  ...nameFaults,
  ...webAccessFaults,
};

/**
 * Returns the name of the object that the fault would affect now, or null if the target is unsupported or
 * does not exist.
 */
export function findAffectedObjectName(world: World, kind: FaultKind, target: FaultTarget): string | null {
  return faultSpecs[kind].hits.includes(target.kind) ? resolveTargetToObjectName(world, target) : null;
}
