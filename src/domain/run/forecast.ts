import { minutes, type QueueItem } from '#kernel';
import { quorumResource } from '../cluster/members.ts';
import { listDirectDependents } from '../cluster/resources/resources.ts';
import { resourceIdFromChartId } from '../cluster/states.ts';
import { groupChartId } from '../core/charts.ts';
import { getGenerationRules } from '../core/generation.ts';
import type { EvsId, GroupId, ServiceId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import { updateWorld } from '../core/update-world.ts';
import type { World } from '../core/world.ts';
import { isDirectoryOutageSteady, projectDirectoryOutage } from '../exchange/directory-outage.ts';
import { hasStoragePath } from '../windows/storage.ts';
import { getLossWeightedUserCount } from './downtime.ts';
import { getServiceImpact, listScoredServices } from './services/services.ts';

/** An interval in which the same users of a service are affected. */
export interface LossInterval {
  readonly evs: ServiceId;
  readonly from: number;
  readonly to: number;
  readonly users: number;
  /** The weighted user count. Defaults to `users`. */
  readonly counted?: number;
}

/** Scheduled work that recurs whether or not anything fails: backups, maintenance and policy refreshes. */
const isRoutine = ({ to, event }: QueueItem): boolean =>
  to === 'databases' || to === 'policy' || (to === 'goexchange' && ['NOTICE', 'START'].includes(event.type));

/** A current cluster retries a failed resource every hour, for as long as it stays failed (WS-63). */
const isRepeatedRetry = (world: World, { timerId }: QueueItem): boolean =>
  getGenerationRules(world).repeatsRetries && timerId?.includes('.retryMs.') === true;

/** Whether a queued event recurs forever, and is either routine or covered by `forecastDowntime`. */
export function isBackgroundEvent(world: World, item: QueueItem): boolean {
  if (item.to !== 'directory') return isRoutine(item) || isRepeatedRetry(world, item);
  const evs = world.entities.evs[item.event.evs as EvsId];
  return evs === undefined || isDirectoryOutageSteady(world, evs);
}

/** Whether the group's resources depend on a disk that no node can reach. */
const hasLostDisk = (world: World, group: GroupId): boolean =>
  rows(world, 'resource').some(
    ({ id, group: owner, parameters: { disk } }) =>
      owner === group &&
      disk !== undefined &&
      listDirectDependents(world, id).length > 0 &&
      rows(world, 'node').every((node) => !hasStoragePath(world, node.id, disk)),
  );

function findRecipientGroup(world: World, { to }: QueueItem): GroupId | undefined {
  if (to.startsWith('resource:')) return world.entities.resource[resourceIdFromChartId(to)]?.group;
  return rows(world, 'group').find(({ id }) => groupChartId(id) === to)?.id;
}

/**
 * Whether a queued event belongs to the restarts and failovers of a group that has lost a disk, and can no longer
 * change the downtime. The group that holds the quorum can affect every service, and any other only its own.
 */
export function isFutileAttempt(world: World, item: QueueItem): boolean {
  const group = findRecipientGroup(world, item);
  if (group === undefined || !hasLostDisk(world, group)) return false;
  return listScoredServices(world)
    .filter((service) => group === service.group || group === quorumResource(world)?.group)
    .every(
      (service) =>
        world.ledger.open[service.id]?.users === service.users && hasLostDisk(world, service.group),
    );
}

function forecastService(world: World, id: ServiceId, until: number): readonly LossInterval[] {
  const evs = rows(world, 'evs').find((row) => row.id === id);
  const { from = world.now, users = 0, counted = users } = world.ledger.open[id] ?? {};
  const intervals: LossInterval[] = [];
  let last = { evs: id, from: from as number, to: until, users, counted };
  let at: number =
    world.queue.find(({ to, event }) => to === 'directory' && event.evs === id)?.at ?? until + 1;
  for (const later of evs === undefined ? [] : projectDirectoryOutage(evs)) {
    if (at > until) break;
    const entities = { ...world.entities, evs: { ...world.entities.evs, [id]: later } };
    const impact = getServiceImpact(updateWorld(world, { entities }), later);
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
  return listScoredServices(world).flatMap(({ id }) => forecastService(world, id, until));
}
