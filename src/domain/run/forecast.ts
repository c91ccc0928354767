import { minutes, type QueueItem } from '#kernel';
import type { EvsId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import { updateWorld } from '../core/update-world.ts';
import type { World } from '../core/world.ts';
import { getLossWeightedUserCount } from '../exchange/availability.ts';
import { isDirectoryOutageSteady, projectDirectoryOutage } from '../exchange/directory-outage.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';
import { currentImpact } from './settle-ledger.ts';

/** An interval in which the same users of an EVS are affected. */
export interface LossInterval {
  readonly evs: EvsId;
  readonly from: number;
  readonly to: number;
  readonly users: number;
  /** The weighted user count. Defaults to `users`. */
  readonly counted?: number;
}

/** Scheduled work that recurs whether or not anything fails: backups, maintenance and policy refreshes. */
const isRoutine = ({ to, event }: QueueItem): boolean =>
  to === 'databases' || to === 'policy' || (to === 'goexchange' && ['NOTICE', 'START'].includes(event.type));

/** Whether a queued event recurs forever, and is either routine or covered by `forecastDowntime`. */
export function isBackgroundEvent(world: World, item: QueueItem): boolean {
  if (item.to !== 'directory') return isRoutine(item);
  const evs = world.entities.evs[item.event.evs as EvsId];
  return evs === undefined || isDirectoryOutageSteady(world, evs);
}

function forecastEvs(world: World, evs: ExchangeVirtualServer, until: number): readonly LossInterval[] {
  const { id } = evs;
  const { from = world.now, users = 0, counted = users } = world.ledger.open[id] ?? {};
  const intervals: LossInterval[] = [];
  let last = { evs: id, from: from as number, to: until, users, counted };
  let at: number =
    world.queue.find(({ to, event }) => to === 'directory' && event.evs === id)?.at ?? until + 1;
  for (const later of projectDirectoryOutage(evs)) {
    if (at > until) break;
    const entities = { ...world.entities, evs: { ...world.entities.evs, [id]: later } };
    const impact = currentImpact(updateWorld(world, { entities }), id);
    intervals.push({ ...last, to: at });
    last = { evs: id, from: at, to: until, users: impact.users, counted: getLossWeightedUserCount(impact) };
    at += minutes(1);
  }
  return [...intervals, last].filter((interval) => getLossWeightedUserCount(interval) > 0);
}

/**
 * Lists the intervals that the ledger will gain by `until` if only background events occur. Ongoing outages
 * continue, and a directory outage affects more users each minute (O-53).
 */
export function forecastDowntime(world: World, until: number): readonly LossInterval[] {
  return rows(world, 'evs').flatMap((evs) =>
    evs.inServiceSince === null ? [] : forecastEvs(world, evs, until),
  );
}
