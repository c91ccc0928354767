import type { World } from '#domain';
import {
  type BrowserLocation,
  browserLocations,
  computeClientUserCounts,
  countUnavailableMailboxes,
  getBrowserShare,
  listScoredEvss,
  sumAffectedUsers,
} from '#domain/selectors';

/** Whether Outlook Web Access works for the users in one location. */
export interface BrowserAccess {
  readonly from: BrowserLocation;
  readonly state: 'available' | 'partial' | 'unavailable';
}

/** Compares Outlook Web Access between the locations that have users. Empty if they do not differ (J-7). */
export function compareBrowserLocations(world: World): readonly BrowserAccess[] {
  const locations = browserLocations.filter((from) => getBrowserShare(world, from) > 0);
  const access = locations.map((from): BrowserAccess => {
    const counts = listScoredEvss(world)
      .flatMap((evs) => computeClientUserCounts(world, evs.id, countUnavailableMailboxes(world, evs), from))
      .filter(({ client }) => client === 'owa');
    if (sumAffectedUsers(counts) === 0) return { from, state: 'available' };
    return {
      from,
      state: counts.every(({ users, without }) => users === without) ? 'unavailable' : 'partial',
    };
  });
  return new Set(access.map(({ state }) => state)).size > 1 ? access : [];
}
