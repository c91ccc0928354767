import type { FaultKind } from '../../core/faults.ts';
import type { World } from '../../core/world.ts';
import { faultSpecs, findAffectedObjectName } from './fault-specs.ts';
import { isSelfServiceRepair, listTechnicianCallOptions } from './technician-calls.ts';

/** The faults after which stored mail can be recovered only from a backup or by a repair that discards data. */
const destructiveFaults: readonly FaultKind[] = ['raidFailure', 'storeDamaged', 'badPage', 'logMissing'];

/** Whether a fault can lose mail, however well the trainee responds. */
export const canLoseMail = (kind: FaultKind): boolean => destructiveFaults.includes(kind);

/**
 * Only an instructor can restore a site or utility power. Faults can also be injected on more targets than the list
 * in which trainees report a fault that needs a technician.
 *
 * @param calls that list, which a caller can compute once for many faults
 */
export function canTraineeRepair(
  world: World,
  kind: FaultKind,
  hit: string,
  calls = listTechnicianCallOptions(world),
): boolean {
  if (kind === 'site' || kind === 'utility') return false;
  const { visitMs, findByReport } = faultSpecs[kind];
  if (visitMs === undefined || findByReport !== undefined || isSelfServiceRepair(world, kind, hit))
    return true;
  return calls.some(
    ({ fault, target }) => fault === kind && findAffectedObjectName(world, fault, target) === hit,
  );
}
