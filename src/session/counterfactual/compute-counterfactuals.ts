import { lostUserMs } from '#domain/selectors';
import type { Session } from '../session-types.ts';
import type { CounterfactualList, ExistingWeakness } from './counterfactual-types.ts';
import { USER_MINUTE } from './counterfactual-types.ts';
import { findWeaknessesBeforeOutages } from './existing-weaknesses.ts';
import { earliestWeaknessTime, measureWithFixes } from './replay-with-fixes.ts';
import { listOwnActions } from './suspect-actions.ts';
import { WorkBudget } from './work-budget.ts';

/** The number of completed replays (`done`) and the total known so far (`of`). */
export interface CounterfactualProgress {
  readonly done: number;
  readonly of: number;
}

/** Returns the downtime with these fixes, in user-minutes, or null if the budget is exhausted. */
type Measure = (toFix: readonly ExistingWeakness[]) => number | null;

/** Savings of fewer user-minutes than this are not reported. */
const MIN_SAVED_USER_MINUTES = 1;

/**
 * Determines how much downtime could have been avoided. Replays the run with all existing weaknesses fixed,
 * and then once for each, as far as the budget allows. Yields progress between replays. The result is deterministic.
 */
export function* computeCounterfactualsStepwise(
  session: Session,
  budget = new WorkBudget(),
): Generator<CounterfactualProgress, CounterfactualList> {
  const actions = new Set<number>(listOwnActions(session).flatMap(({ at }) => (at > 0 ? at : [])));
  // If the trainee both created a weakness and caused the outage, that is reported as a mistake.
  const existing = (budget.attempt(() => findWeaknessesBeforeOutages(session, { budget })) ?? []).filter(
    ({ since, outage }) => !(actions.has(since) && actions.has(outage)),
  );
  if (existing.length === 0) return [];
  const lost = lostUserMs(session.frame().world) / USER_MINUTE;
  const measure: Measure = (toFix) =>
    budget.attempt(() => measureWithFixes(session, toFix, budget) / USER_MINUTE);
  yield { done: 0, of: existing.length + 1 };
  const without = measure(existing);
  if (without === null) return [];
  const singleFixes = [];
  for (const [index, one] of existing.entries()) {
    yield { done: index + 1, of: existing.length + 1 };
    const withoutOne = measure([one]);
    if (withoutOne !== null) singleFixes.push({ ...one, lostUserMinutes: lost, without: withoutOne });
  }
  const significant = singleFixes
    .filter((one) => lost - one.without >= MIN_SAVED_USER_MINUTES)
    .toSorted((a, b) => a.without - b.without || a.since - b.since);
  if (lost - without < MIN_SAVED_USER_MINUTES && significant.length === 0) return [];
  const parts = yield* findMinimalFixes(measure, existing, without);
  const since = earliestWeaknessTime(parts);
  const outage = Math.min(...parts.map((part) => part.outage));
  return [
    ...significant,
    { weakness: 'all', subject: '', since, outage, lostUserMinutes: lost, without, parts },
  ];
}

/**
 * Finds a minimal set of fixes that saves as much downtime as all of them, by removing unnecessary fixes one
 * at a time.
 */
function* findMinimalFixes(
  measure: Measure,
  existing: readonly ExistingWeakness[],
  goal: number,
): Generator<CounterfactualProgress, readonly ExistingWeakness[]> {
  let parts = existing;
  for (const [index, one] of existing.entries()) {
    const rest = parts.filter((other) => other !== one);
    if (rest.length === 0) break;
    yield { done: existing.length + 1 + index, of: 2 * existing.length + 1 };
    const without = measure(rest);
    if (without !== null && without <= goal) parts = rest;
  }
  return parts;
}
