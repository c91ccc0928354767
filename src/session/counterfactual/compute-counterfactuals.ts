import { lostUserMs } from '#domain/selectors';
import { exhaust } from '#kernel';
import type { Session } from '../session-types.ts';
import type { CounterfactualList, ExistingWeakness } from './counterfactual-types.ts';
import { USER_MINUTE } from './counterfactual-types.ts';
import { findWeaknessesBeforeOutages } from './existing-weaknesses.ts';
import { earliestWeaknessTime, measureWithFixes } from './replay-with-fixes.ts';
import { listOwnActions } from './suspect-actions.ts';

/** The number of completed replays (`done`) and the total known so far (`of`). */
export interface CounterfactualProgress {
  readonly done: number;
  readonly of: number;
}

/** Savings of fewer user-minutes than this are not reported. */
const MIN_SAVED_USER_MINUTES = 1;

/**
 * Determines how much downtime could have been avoided. Replays the run once with each existing weakness
 * fixed, then with all of them fixed. Yields progress between replays. The result is deterministic.
 */
export function* computeCounterfactualsStepwise(
  session: Session,
): Generator<CounterfactualProgress, CounterfactualList> {
  const actions = new Set<number>(listOwnActions(session).flatMap(({ at }) => (at > 0 ? at : [])));
  // If the trainee both created a weakness and caused the outage, that is reported as a mistake.
  const existing = findWeaknessesBeforeOutages(session).filter(
    ({ since, outage }) => !(actions.has(since) && actions.has(outage)),
  );
  if (existing.length === 0) return [];
  const lost = lostUserMs(session.frame().world) / USER_MINUTE;
  const singleFixes = [];
  for (const [index, one] of existing.entries()) {
    yield { done: index, of: existing.length + 1 };
    const without = measureWithFixes(session, [one]) / USER_MINUTE;
    singleFixes.push({ ...one, lostUserMinutes: lost, without });
  }
  yield { done: existing.length, of: existing.length + 1 };
  const without = measureWithFixes(session, existing) / USER_MINUTE;
  const significant = singleFixes
    .filter((one) => lost - one.without >= MIN_SAVED_USER_MINUTES)
    .toSorted((a, b) => a.without - b.without || a.since - b.since);
  if (lost - without < MIN_SAVED_USER_MINUTES && significant.length === 0) return [];
  const parts = yield* findMinimalFixes(session, existing, without);
  const since = earliestWeaknessTime(parts);
  const outage = Math.min(...parts.map((part) => part.outage));
  return [
    ...significant,
    { weakness: 'all', subject: '', since, outage, lostUserMinutes: lost, without, parts },
  ];
}

/** Runs {@link computeCounterfactualsStepwise} to completion. */
export function computeCounterfactuals(session: Session): CounterfactualList {
  return exhaust(computeCounterfactualsStepwise(session));
}

/**
 * Finds a minimal set of fixes that saves as much downtime as all of them, by removing unnecessary fixes one
 * at a time.
 */
function* findMinimalFixes(
  session: Session,
  existing: readonly ExistingWeakness[],
  goal: number,
): Generator<CounterfactualProgress, readonly ExistingWeakness[]> {
  let parts = existing;
  for (const [index, one] of existing.entries()) {
    const rest = parts.filter((other) => other !== one);
    if (rest.length === 0) break;
    yield { done: existing.length + 1 + index, of: 2 * existing.length + 1 };
    if (measureWithFixes(session, rest) / USER_MINUTE <= goal) parts = rest;
  }
  return parts;
}
