import { DAY_MS } from '#kernel';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { toStorePath } from '../exchange/databases/backups.ts';
import { storesOf } from '../exchange/stores.ts';
import { getYear } from './year-state.ts';

/** The time from one successful backup of a virtual server's store until the next, or until now. */
export interface BackupGap {
  readonly server: string;
  readonly from: number;
  readonly to: number;
}

/**
 * Returns the longest gap, if it was longer than the contract allows. This reads the event history, because the
 * catalog forgets a backup when its tape is reused.
 */
export function findBackupGap(world: World): BackupGap | undefined {
  const { backupDays } = getYear(world).rules;
  if (backupDays === undefined) return undefined;
  const backups = world.events
    .filter((event) => event.type === 'storeBackup.completed')
    .map(({ subject, at, data }) => ({ subject, at, omitted: data.omitted?.split('\n') ?? [] }));
  return rows(world, 'evs')
    .flatMap((evs) =>
      storesOf(evs).flatMap(({ group, store }) => {
        const path = toStorePath(group.name, store.name);
        return backups
          .filter(({ subject, omitted }) => subject === evs.id && !omitted.includes(path))
          .map(({ at }, index, all) => ({ server: evs.name, from: at, to: all[index + 1]?.at ?? world.now }));
      }),
    )
    .filter(({ from, to }) => to - from > backupDays * DAY_MS)
    .toSorted((a, b) => b.to - b.from - (a.to - a.from))[0];
}
