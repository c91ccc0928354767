import { listClusterNodes } from '../../cluster/members.ts';
import type { World } from '../../core/world.ts';
import { canRollForward } from '../../exchange/databases/backup-history.ts';
import { coversEveryDay } from '../../exchange/databases/backup-schedules.ts';
import { estimateBackupMs } from '../../exchange/databases/backups.ts';
import { overlapsMaintenanceWindow } from '../../exchange/databases/online-maintenance.ts';
import { areBackupsScheduled, areStoresBackedUp } from '../../exchange/databases/recovery-status.ts';
import type { BackupSchedule } from '../../exchange/databases/world.ts';
import { storesOf } from '../../exchange/stores.ts';
import type { ExchangeVirtualServer } from '../../exchange/world.ts';
import {
  backupDriveLetter,
  findLatestAsrSet,
  hasCompleteAsrSet,
  listComputerBackups,
} from '../../windows/backups.ts';
import type { ComputerNode } from '../../windows/world.ts';
import type { PredicateOf } from '../predicate.ts';
import { type MissingParts, missing, missingUnless } from './missing-part.ts';

const NIGHT = { fromHour: 18, toHour: 7 };

function startsAtNight({ time }: BackupSchedule): boolean {
  const hour = Number.parseInt(time, 10);
  return hour >= NIGHT.fromHour || hour < NIGHT.toHour;
}

export function listScheduleGaps(
  world: World,
  server: ExchangeVirtualServer,
  condition: PredicateOf<'backupsScheduled'>,
): MissingParts {
  const params = { evs: server.name };
  if (!areBackupsScheduled(world, server, {})) return missing('scheduleMissing', params);
  if (!areBackupsScheduled(world, server, condition)) return missing('scheduleOverlaps');
  if (condition.nightly !== true) return [];
  const covers = (backupSchedules: readonly BackupSchedule[]) =>
    areBackupsScheduled(world, { ...server, backupSchedules }, condition);
  const nightly = server.backupSchedules.filter(startsAtNight);
  // One suitable job does not excuse a second full backup at the wrong time.
  const full = server.backupSchedules.filter(({ backupType }) => backupType === 'normal');
  if (!full.every(startsAtNight)) return missing('scheduleDaytime');
  const overlaps = (job: BackupSchedule) =>
    overlapsMaintenanceWindow(world, job.time, estimateBackupMs(world, server, job));
  if (condition.outsideMaintenance === true && full.some(overlaps)) return missing('scheduleOverlaps');
  return missingUnless(coversEveryDay(nightly, covers), 'scheduleDays');
}

export function listStoreBackupGaps(
  world: World,
  server: ExchangeVirtualServer,
  condition: PredicateOf<'storesBackedUp'>,
): MissingParts {
  if (areStoresBackedUp(world, server, condition)) return [];
  const params = { evs: server.name };
  if (server.storageGroups.some(({ circularLogging }) => circularLogging))
    return missing('circularLogging', params);
  if (condition.beforePack !== undefined) return missing('backupBeforeSetup', params);
  if (condition.fresh === true) return missing('backupStale', params);
  const stores = storesOf(server).flatMap((placed) =>
    canRollForward(world, server, placed) ? [] : placed.store.name,
  );
  return missing('backupMissing', { ...params, stores: stores.join(', ') });
}

/** Says why a node has no usable ASR backup set. */
export function listAsrGaps(
  node: ComputerNode,
  { offSystemDisk }: PredicateOf<'nodesBackedUp'>,
): MissingParts {
  const params = { node: node.name };
  if (findLatestAsrSet(node) === undefined) return missing('asrMissing', params);
  const sets = listComputerBackups(node).filter(
    ({ backupKind, media }) =>
      backupKind === 'asr' && (offSystemDisk !== true || backupDriveLetter(media) !== 'C'),
  );
  if (sets.length === 0) return missing('asrOnSystemDisk', params);
  return missingUnless(hasCompleteAsrSet({ ...node, backups: sets }), 'asrFloppy', params);
}

export function listNodeBackupGaps(world: World, condition: PredicateOf<'nodesBackedUp'>): MissingParts {
  const gaps = listClusterNodes(world).map((node) => listAsrGaps(node, condition));
  if (gaps.filter(({ length }) => length === 0).length >= condition.nodes) return [];
  return gaps.length < condition.nodes
    ? missing('nodesUp', { actual: gaps.length, wanted: condition.nodes })
    : gaps.flat();
}
