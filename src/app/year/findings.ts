import { listYearIncidents, type World } from '#domain';
import {
  computerState,
  countAllAffectedUsers,
  findFileProblem,
  getExpectedSignature,
  getRaidState,
  isSignatureRecognized,
  listRaidDisks,
  rows,
  storesOf,
} from '#domain/selectors';
import { t } from '#i18n';
import { describeFix, formatIncident } from './year-text.ts';

function listDiskSteps(world: World): readonly string[] {
  return listRaidDisks(world).flatMap((disk) => {
    const lun = disk.number;
    if (getRaidState(world, disk) === 'Failed') return t('year:recovery.raidFailed', { lun });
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
  return restores.length > 0 && world.events.some(({ type }) => type === 'raid.failed') ? restores : [];
}

/** Lists the damage that faults have done, which remains after they are repaired. */
function listDamage(world: World): readonly string[] {
  const stopped = rows(world, 'node').filter(({ id }) => computerState(world, id) === 'off');
  const servers = stopped.map(({ name }) => name).join(', ');
  return [
    ...(servers === '' ? [] : [t('year:consultant.serversOff', { servers })]),
    ...listRecoverySteps(world),
    ...rows(world, 'evs')
      .filter(({ storageGroups }) => storageGroups.some(({ halted }) => halted === true))
      .map(({ name }) => t('year:consultant.logDriveFull', { server: name })),
  ];
}

/** Lists what a consultant finds: the damage, and then the faults with their fixes, newest first. */
export function listFindings(world: World): readonly string[] {
  const findings = [
    ...listDamage(world),
    ...listYearIncidents(world)
      .filter(({ isOpen, isExplained }) => isOpen && isExplained)
      .map((incident) => `${formatIncident(incident)}. ${describeFix(incident)}`)
      .toReversed(),
  ];
  if (findings.length === 0) return [t('year:consultant.foundNothing')];
  return countAllAffectedUsers(world) > 0 ? [...findings, t('year:consultant.restoreService')] : findings;
}
