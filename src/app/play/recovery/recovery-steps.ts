import { describeProblem } from '#content';
import type { World } from '#domain';
import {
  findFileProblem,
  getExpectedSignature,
  getRaidState,
  isSignatureRecognized,
  listRaidDisks,
  rows,
  storesOf,
} from '#domain/selectors';
import { t, translate } from '#i18n';
import { listDamage } from '#session';
import { explainRepair } from './repair-text.ts';

function listDiskSteps(world: World): readonly string[] {
  const failed = listRaidDisks(world).filter((disk) => getRaidState(world, disk) === 'Failed');
  return rows(world, 'disk').flatMap((disk) => {
    const lun = disk.number;
    if (failed.some(({ id }) => id === disk.id)) return t('year:recovery.raidFailed', { lun });
    if (disk.broken) return [];
    const resources = rows(world, 'resource').filter(({ parameters }) => parameters.disk === disk.id);
    const [first] = resources;
    if (first === undefined) return [];
    const values = { lun, resource: first.name, signature: getExpectedSignature(world, first.parameters) };
    if (disk.volume === null) return t('year:recovery.noVolume', values);
    const isRecognized = resources.some(({ parameters }) => isSignatureRecognized(world, parameters));
    return isRecognized ? [] : t('year:recovery.newSignature', values);
  });
}

function listRestoreSteps(world: World): readonly string[] {
  if (world.cluster?.quorumLog.state === 'missing') return [t('year:recovery.noQuorumLog')];
  return rows(world, 'evs')
    .flatMap((evs) =>
      storesOf(evs).filter(
        (placed) =>
          placed.store.file === null || findFileProblem(world, evs, placed)?.reason === 'database.logMissing',
      ),
    )
    .map(({ store }) => t('year:recovery.noDatabase', { store: store.name }));
}

/** Lists the remaining steps of the recovery from a failed RAID set (H-31 to H-33). */
export function listRecoverySteps(world: World): readonly string[] {
  const disks = listDiskSteps(world);
  if (disks.length > 0) return disks;
  const restores = listRestoreSteps(world);
  // A year's event list is long, so it is searched only if data is missing.
  const hasLostSet = () =>
    world.events.some(({ type }) => type === 'raid.failed' || type === 'array.raidFailed');
  return restores.length > 0 && hasLostSet() ? restores : [];
}

/** Lists the damage that faults have done, which remains after they are repaired. */
export function listDamageFindings(world: World): readonly string[] {
  const recovery = listRecoverySteps(world);
  // Nothing above a failed RAID set can be started until it has been recovered.
  const others = recovery.length > 0 ? [] : (['logDriveFull', 'groupStopped', 'storeDismounted'] as const);
  const damage = listDamage(world, ['breakerTripped', 'deviceOff', ...others]);
  return [
    ...recovery,
    ...damage.map((problem) => `${describeProblem(problem, translate)} ${explainRepair(world, problem)}`),
  ];
}
