import { addDelay, ms, type SimTime } from '#kernel';
import { resourceChartId } from '../../core/charts.ts';
import { getGenerationRules } from '../../core/generation.ts';
import type { NodeId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import type { ResourceCheck } from '../resource-types/resource-type-spec.ts';
import { resourceTypeSpecs } from '../resource-types/resource-type-specs.ts';
import { isClusterServiceHung } from '../states.ts';
import type { Resource, ResourceProcessFault, ResourceTypeName } from '../world.ts';
import { findMissingRequirement, getResourceConfig } from './completeness.ts';
import { hasUnavailablePath } from './parameters.ts';
import type { ResourceDll } from './resource-dll.ts';
import { getTypePollIntervals } from './resource-types.ts';

/**
 * Returns the problem that would prevent the resource from coming online on `owner`, or null. `dll` can be null
 * for the cluster's own resource types.
 */
export function findOnlineBlocker(
  world: World,
  resource: Resource,
  owner: NodeId,
  dll: ResourceDll | null,
): string | null {
  const { behaviour } = resource;
  const name = world.entities.node[owner]?.name ?? '';
  if (behaviour?.online === 'fails' || behaviour?.onlineOn?.includes(name) === false) return 'scripted';
  if (hasUnavailablePath(world, resource, owner)) return 'folderMissing';
  const dllChecks: Partial<Record<ResourceTypeName, ResourceCheck>> = dll?.onlineChecks ?? {};
  const problem =
    resourceTypeSpecs[resource.resourceType].findOnlineProblem?.(world, resource, owner) ??
    dllChecks[resource.resourceType]?.(world, resource, owner) ??
    null;
  if (problem !== null) return problem;
  const missing = findMissingRequirement(getResourceConfig(world, resource));
  if (missing === null) return null;
  return missing.reason === 'parameter.missing' ? 'parameterMissing' : 'dependencyMissing';
}

/** A problem with an online resource and the time at which the cluster will detect it. */
export interface PredictedHealthFailure {
  readonly problem: string;
  readonly noticedAt: SimTime;
}

/** Returns the resource's polling intervals, defaulting to those of its type. */
export function pollIntervalsOf(world: World, { resourceType, looksAliveMs, isAliveMs }: Resource) {
  const ofType = getTypePollIntervals(world, resourceType);
  return {
    looksAliveMs: looksAliveMs ?? ofType.looksAliveMs,
    isAliveMs: isAliveMs ?? ofType.isAliveMs,
  };
}

/**
 * Returns the time of the next poll, counting from when the resource came online. A poll detects a fault that
 * occurs at exactly the same time.
 */
function nextPoll(world: World, resource: Resource, everyMs: number): SimTime {
  const since =
    world.now - Number(world.charts[resourceChartId(resource.id)]?.context.onlineSince ?? world.now);
  return addDelay(world.now, ms(since === 0 ? everyMs : (everyMs - (since % everyMs)) % everyMs));
}

/**
 * Returns when a health check will detect the fault, or null if none ever will. Windows Server 2003 waits
 * indefinitely for a hung resource.
 */
function faultDetectionTime(world: World, resource: Resource, ailment: ResourceProcessFault): SimTime | null {
  const { timing } = world;
  const { looksAliveMs, isAliveMs } = pollIntervalsOf(world, resource);
  const signals = resourceTypeSpecs[resource.resourceType].library.failureDetection === 'signal';
  if (ailment.kind === 'crashed') return signals ? world.now : nextPoll(world, resource, looksAliveMs); // E-45, R-38
  if (ailment.kind === 'sick')
    return nextPoll(world, resource, ailment.seenBy === 'isAlive' || signals ? isAliveMs : looksAliveMs);
  const { deadlockTimeoutMs } = getGenerationRules(world);
  if (deadlockTimeoutMs !== null) return ms(Math.max(world.now, ailment.since + deadlockTimeoutMs));
  if (!signals) return null;
  const limit = resource.hangLimitMs ?? timing.isAliveTimeoutMs;
  const firstMiss = Math.ceil(ailment.since / timing.exchangeHealthMs) * timing.exchangeHealthMs; // E-41
  return ms(Math.max(world.now, firstMiss + limit)); // E-42
}

/** Whether the resource has a process fault, or its type has health checks that depend on external conditions. */
export function canCurrentlyFailHealthCheck({ ailment, resourceType }: Resource): boolean {
  return ailment !== null || resourceTypeSpecs[resourceType].healthChecks !== undefined;
}

/**
 * Returns the first problem that an online resource's health checks will detect, or null if there is none. A
 * hung Cluster service monitors nothing (N-34).
 */
export function predictHealthFailure(
  world: World,
  resource: Resource,
  owner: NodeId,
): PredictedHealthFailure | null {
  if (!canCurrentlyFailHealthCheck(resource) || isClusterServiceHung(world, owner)) return null;
  const { ailment } = resource;
  const found: PredictedHealthFailure[] = [];
  // Maintenance mode suspends the checks of the process (C-4).
  if (ailment !== null && resource.maintenance !== true) {
    const noticedAt = faultDetectionTime(world, resource, ailment);
    if (noticedAt !== null) found.push({ problem: ailment.kind, noticedAt });
  }
  for (const { poll, findProblem } of resourceTypeSpecs[resource.resourceType].healthChecks ?? []) {
    const problem = findProblem(world, resource, owner);
    if (problem === null) continue;
    const intervals = { ...pollIntervalsOf(world, resource), reservationMs: world.timing.reservationMs };
    found.push({ problem, noticedAt: nextPoll(world, resource, intervals[`${poll}Ms`]) });
  }
  return found.toSorted((a, b) => a.noticedAt - b.noticedAt)[0] ?? null;
}
