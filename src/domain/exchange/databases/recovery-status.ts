import type { World } from '../../core/world.ts';
import { findDiskContainingPath } from '../../windows/volumes.ts';
import { listScoredEvss } from '../availability.ts';
import { freeDiskSpaceMb } from '../free-space.ts';
import { storesOf } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { canRollForward } from './backup-history.ts';
import { listSelectedStores } from './backups.ts';
import { getMailCompleteness, isDatabaseOpen, isDialToneDatabase, listMailGaps } from './database-files.ts';
import { isStoreRunning } from './store-host.ts';

/** Mail that a store's mailboxes have received but that its database lacks. */
export interface MailLoss {
  readonly server: string;
  readonly store: string;
  readonly mailboxes: number;
  /** `period` means the mail of the listed periods, and `items` means what a repair discarded. */
  readonly extent: 'everything' | 'period' | 'items';
  readonly periods: readonly (readonly [from: number, to: number])[];
}

export function listMailLosses(world: World): readonly MailLoss[] {
  return listScoredEvss(world).flatMap((evs) =>
    storesOf(evs).flatMap(({ store }): readonly MailLoss[] => {
      const completeness = getMailCompleteness(store, world.now);
      if (store.mailboxes === 0 || completeness === 'all') return [];
      const periods = completeness === 'none' ? [] : listMailGaps(store, world.now);
      const partial = periods.length > 0 ? 'period' : 'items';
      const extent = completeness === 'none' ? 'everything' : partial;
      return [{ server: evs.name, store: store.name, mailboxes: store.mailboxes, extent, periods }];
    }),
  );
}

/** Whether delivered mail is missing. Mail that has been restored does not count. */
export const hasLostMail = (world: World): boolean =>
  world.ledger.dataLoss === true || listMailLosses(world).length > 0;

/** Whether every store could be restored to its present state. */
export const areStoresBackedUp = (world: World, evs: ExchangeVirtualServer): boolean =>
  storesOf(evs).every((placed) => canRollForward(world, evs, placed));

/** Whether scheduled normal backups cover every store. */
export function areBackupsScheduled(evs: ExchangeVirtualServer): boolean {
  const covered = (evs.backupSchedules ?? [])
    .filter(({ backupType }) => backupType === 'normal')
    .flatMap((schedule) => listSelectedStores(evs, schedule).map(({ store }) => store));
  return storesOf(evs).every(({ store }) => covered.includes(store));
}

/** Whether a restored database is mounted in the recovery storage group. */
export const isRestoreMounted = ({ recoveryGroup }: ExchangeVirtualServer): boolean =>
  recoveryGroup?.stores.some((store) => isDatabaseOpen(store) && !isDialToneDatabase(store.file)) === true;

/** Whether every store is mounted and has neither page-level nor table-level errors. */
export const areStoresHealthy = (world: World, evs: ExchangeVirtualServer): boolean =>
  storesOf(evs).every(
    (placed) =>
      isStoreRunning(world, evs, placed) &&
      (placed.store.file?.badPage ?? placed.store.file?.logicalErrors) === undefined,
  );

export const hasLogSpace = (world: World, evs: ExchangeVirtualServer): boolean =>
  evs.storageGroups.every(({ logPath }) => {
    const disk = findDiskContainingPath(world, logPath);
    return disk !== undefined && freeDiskSpaceMb(world, disk) * 2 >= disk.sizeMb;
  });
