import {
  type FaultOnTarget,
  faultSpecs,
  findAffectedObjectName,
  type ManualRepair,
  type World,
} from '#domain';
import {
  findPart,
  getBayOfPart,
  getPartState,
  getRaidState,
  listNeglectedServices,
  listRaidDisks,
} from '#domain/selectors';
import { listActiveFaults } from '#session';
import { listDamageFindings, listRecoverySteps } from '../../play/recovery/recovery-steps.ts';

/** Returns the work that the user must carry out to remove the fault, or undefined if the panel can repair it. */
export function findManualRepair(
  world: World,
  { fault, target }: FaultOnTarget,
): ManualRepair | 'finishReplacement' | undefined {
  const part = target.kind === 'part' ? findPart(world, target.part) : undefined;
  if (part !== undefined && getPartState(world, part) === 'Absent') return 'finishReplacement';
  return faultSpecs[fault].findManualRepair?.(world, findAffectedObjectName(world, fault, target) ?? '');
}

/** Returns the key under `faults` in `sandbox.json` that reports a repair, given the world after it. */
export function getRepairResult(world: World, { fault, target }: FaultOnTarget) {
  const part = target.kind === 'part' ? findPart(world, target.part) : undefined;
  const isSetDown =
    part?.kind === 'drive' &&
    listRaidDisks(world).some(
      (disk) =>
        disk.array === part.device &&
        disk.raid.bays.includes(getBayOfPart(world, part).number) &&
        getRaidState(world, disk) === 'Failed',
    );
  return isSetDown ? 'raidStillFailed' : (faultSpecs[fault].repairResult ?? 'repaired');
}

/** Lists the work that repairs have left: the recovery of a lost LUN, or else whatever still keeps users down. */
export const listRemainingSteps = (world: World): readonly string[] =>
  listNeglectedServices(world).length > 0 && listActiveFaults(world).length === 0
    ? listDamageFindings(world)
    : listRecoverySteps(world);
