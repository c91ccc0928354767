import { scoreReport, type World } from '#domain';
import type { Session } from '../session-types.ts';
import { firstOf, playMended } from './play-mended.ts';
import type { SparedList, StoodWeakness } from './spared-types.ts';
import { stoodBeforeOutages } from './stood.ts';

/** The number of completed replays (`done`) and the total known so far (`of`). */
export interface SparedProgress {
  readonly done: number;
  readonly of: number;
}

/** Savings of fewer user-minutes than this are not reported. */
const WORTH_TELLING = 1;

/**
 * Determines how much downtime could have been avoided. Replays the run once with each existing weakness
 * fixed, then with all of them fixed. Yields progress between replays. The result is deterministic.
 */
export function* findSpared(session: Session): Generator<SparedProgress, SparedList> {
  const stood = stoodBeforeOutages(session);
  if (stood.length === 0) return [];
  const lost = minutesLost(session, session.frame().world);
  const singles = [];
  for (const [index, one] of stood.entries()) {
    yield { done: index, of: stood.length + 1 };
    const without = minutesLost(session, playMended(session, [one]));
    singles.push({ ...one, lostUserMinutes: lost, without });
  }
  yield { done: stood.length, of: stood.length + 1 };
  const without = minutesLost(session, playMended(session, stood));
  const told = singles
    .filter((one) => lost - one.without >= WORTH_TELLING)
    .toSorted((a, b) => a.without - b.without || a.since - b.since);
  if (lost - without < WORTH_TELLING && told.length === 0) return [];
  const parts = yield* neededParts(session, stood, without);
  const since = firstOf(parts);
  const outage = Math.min(...parts.map((part) => part.outage));
  return [...told, { weakness: 'all', subject: '', since, outage, lostUserMinutes: lost, without, parts }];
}

/** Runs {@link computeCounterfactualsStepwise} to completion. */
export function sparedIn(session: Session): SparedList {
  const search = findSpared(session);
  let step = search.next();
  while (step.done !== true) step = search.next();
  return step.value;
}

/**
 * Finds a minimal set of fixes that saves as much downtime as all of them, by removing unnecessary fixes one
 * at a time.
 */
function* neededParts(
  session: Session,
  stood: readonly StoodWeakness[],
  goal: number,
): Generator<SparedProgress, readonly StoodWeakness[]> {
  let parts = stood;
  for (const [index, one] of stood.entries()) {
    const rest = parts.filter((other) => other !== one);
    if (rest.length === 0) break;
    yield { done: stood.length + 1 + index, of: 2 * stood.length + 1 };
    if (minutesLost(session, playMended(session, rest)) <= goal) parts = rest;
  }
  return parts;
}

function minutesLost({ level }: Session, world: World): number {
  return scoreReport(world, { horizonMs: level.horizonMs, floorUserMs: null }).lostUserMs / 60_000;
}
