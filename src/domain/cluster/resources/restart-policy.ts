import type { World } from '../../core/world.ts';
import type { Resource } from '../world.ts';

/** The restart policy's response to a failure that has already been recorded. */
export type FailureResponse = 'restart' | 'moveGroup' | 'stayFailed';

/** Counts the failures within the resource's restart period, which is a sliding window. */
export function countRecentFailures(world: World, resource: Resource): number {
  const from = world.now - resource.restartPeriodMs;
  return resource.failures.filter((at) => at > from).length;
}

/** Returns the reason code of the resource's latest failure, or null if it has never failed. */
export function findLastFailureReason({ events }: World, { id }: Resource): string | null {
  const event = events.findLast(({ type, subject }) => type === 'resource.failed' && subject === id);
  return event?.type === 'resource.failed' ? event.data.reason : null;
}

/**
 * Applies the restart policy. With a threshold of 3, the fourth failure causes a failover. The
 * resource is never restarted if `ownerCanRestart` is false (N-10).
 */
export function decideFailureResponse(
  world: World,
  resource: Resource,
  ownerCanRestart: boolean,
): FailureResponse {
  if (resource.restartAction === 'doNotRestart') return 'stayFailed';
  if (ownerCanRestart && countRecentFailures(world, resource) <= resource.restartThreshold) return 'restart';
  return resource.restartAction === 'restartAffectGroup' ? 'moveGroup' : 'stayFailed';
}
