import {
  advanceWorldTo,
  CopyOnWriteTables,
  executeCommand,
  forecastDowntime,
  isBackgroundEvent,
  isFutileAttempt,
  type LossInterval,
  type World,
} from '#domain';
import { getLossWeightedUserCount, listServices } from '#domain/selectors';
import { hours, invariant, ms, type QueueItem } from '#kernel';
import type { Failure } from './list-failures.ts';

/** The outage of one service during a trial. */
export interface TrialOutage {
  /** The name of the service. */
  readonly evs: string;
  /**
   * The users who could not access the service: at the peak if service returned, and otherwise at the end. It is
   * 0 if mail was only delayed.
   */
  readonly users: number;
  /** The count at the same time, weighted by how much service each user lost. */
  readonly weightedUsers: number;
  /** The time from the failure until users were first affected. */
  readonly startsAfterMs: number;
  readonly durationMs: number;
  readonly lostUserMs: number;
  /** Whether service had returned when the trial ended. */
  readonly recovered: boolean;
}

/** The result of one failure with nobody intervening. An outage that was already in progress is included. */
export type Trial = Failure & {
  readonly lostUserMs: number;
  readonly lostUserMinutes: number;
  /** Whether all users had service when the trial ended. */
  readonly recovered: boolean;
  readonly outages: readonly TrialOutage[];
};

/** How long a trial lasts unless the caller knows the part's repair time. */
export const TRIAL_LIMIT_MS: number = hours(1);

/** The Cluster service restarts forever (N-23). This many intervals without effect show that it cannot start. */
const FUTILE_RESTART_INTERVALS = 4;

/** Limits a trial in which a resource with a very high restart threshold keeps restarting for hours. */
const MAX_STEPS = 2_000;

const isServiceRestart = ({ to }: QueueItem): boolean => to.startsWith('clussvc:') || to === 'quorum';

/** Injects the failure as an instructor would. */
export function injectFailure(fork: World, { fault, target }: Failure, own?: CopyOnWriteTables): World {
  const command = { type: 'injectFault', fault, target } as const;
  const { world, verdict } = executeCommand(
    fork,
    { seq: 0, at: fork.now, actor: 'instructor', command },
    own,
  );
  invariant(verdict.ok, `the ${fault} fault has no target in this world`);
  return world;
}

/**
 * Delivers events until `until`, or until the only events left are those that repeat without effect, or that the
 * caller has no interest in.
 */
export function simulateAftermath(
  start: World,
  until: number,
  own = new CopyOnWriteTables(),
  isIgnored: (world: World, item: QueueItem) => boolean = () => false,
): World {
  const futileAfterMs = FUTILE_RESTART_INTERVALS * start.timing.serviceRestartMs;
  let world = start;
  let activeUntil = world.now;
  for (let step = 0; step < MAX_STEPS; step++) {
    const [next] = world.queue;
    const due = world.queue.filter((item) => item.at <= until && !isBackgroundEvent(world, item));
    if (next === undefined || due.every((item) => isIgnored(world, item))) break;
    if (!due.every(isServiceRestart)) activeUntil = next.at;
    else if (world.now - activeUntil > futileAfterMs) break;
    world = advanceWorldTo(world, next.at, own);
  }
  return world;
}

function summarize(
  evs: string,
  intervals: readonly LossInterval[],
  failedAt: number,
  recovered: boolean,
): TrialOutage {
  const outage = { evs, users: 0, weightedUsers: 0, durationMs: 0, lostUserMs: 0, recovered };
  for (const interval of intervals) {
    const [weighted, durationMs] = [getLossWeightedUserCount(interval), interval.to - interval.from];
    outage.users = recovered ? Math.max(outage.users, interval.users) : interval.users;
    outage.weightedUsers = recovered ? Math.max(outage.weightedUsers, weighted) : weighted;
    outage.durationMs += durationMs;
    outage.lostUserMs += weighted * durationMs;
  }
  return { ...outage, startsAfterMs: (intervals[0]?.from ?? failedAt) - failedAt };
}

/** Injects one failure into a world from `forkForFailureTest`, and measures the loss over the next `limitMs`. */
export function runTrial(fork: World, failure: Failure, limitMs: number): Trial {
  const until = ms(fork.now + Math.round(limitMs));
  const own = new CopyOnWriteTables();
  const world = simulateAftermath(injectFailure(fork, failure, own), until, own, isFutileAttempt);
  const forecast = forecastDowntime(world, until);
  const intervals = [...world.ledger.entries, ...forecast];
  const outages = listServices(world).flatMap(({ id, name }) => {
    const lost = intervals.filter(({ evs }) => evs === id);
    const isOngoing = forecast.some(({ evs, to }) => evs === id && to === until);
    return lost.length === 0 ? [] : summarize(name, lost, fork.now, !isOngoing);
  });
  const lostUserMs = outages.reduce((sum, outage) => sum + outage.lostUserMs, 0);
  const recovered = outages.every((outage) => outage.recovered);
  return { ...failure, lostUserMs, lostUserMinutes: lostUserMs / 60_000, recovered, outages };
}

/** Sorts trials from worst to best: those that need a repair come first, and then the larger losses. */
export const sortTrials = <T extends Trial>(trials: readonly T[]): readonly T[] =>
  trials.toSorted((a, b) => Number(a.recovered) - Number(b.recovered) || b.lostUserMs - a.lostUserMs);
