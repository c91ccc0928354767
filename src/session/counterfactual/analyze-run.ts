import { findWayOut, type WayOut } from '../findings/way-out.ts';
import type { Session } from '../session-types.ts';
import { type CounterfactualProgress, computeCounterfactualsStepwise } from './compute-counterfactuals.ts';
import type { CounterfactualList, Mistake, NeedlessChange } from './counterfactual-types.ts';
import { findMistakesStepwise } from './find-mistakes.ts';
import { findNeedlessChanges } from './needless-changes.ts';
import { WorkBudget } from './work-budget.ts';

/** The simulation steps that each of the three searches can use. */
const MAX_SEARCH_STEPS = 6000;

/** What the replays of a run reveal. None of it affects the score. */
export interface RunAnalysis {
  readonly spared: CounterfactualList;
  readonly mistakes: readonly Mistake[];
  readonly needlessChanges: readonly NeedlessChange[];
  readonly wayOut: WayOut | null;
  /** Whether a search reached its limit. Each listed figure is exact, but the lists can be incomplete. */
  readonly isSearchCutShort: boolean;
}

/** Reports the progress of a search as the first or second half of the total. */
function* asHalf<T>(search: Generator<CounterfactualProgress, T>, half: 0 | 1): Generator<number, T> {
  let step = search.next();
  for (; step.done !== true; step = search.next())
    yield (half + Math.min(1, step.value.done / step.value.of)) / 2;
  return step.value;
}

/**
 * Searches a run for mistakes, weaknesses and needless changes with a bounded amount of work. Yields its progress,
 * from 0 to 1. The result is deterministic.
 */
export function* analyzeRunStepwise(session: Session): Generator<number, RunAnalysis> {
  const create = () => new WorkBudget(MAX_SEARCH_STEPS);
  const budgets = { mistakes: create(), spared: create(), needlessChanges: create() };
  const mistakes = yield* asHalf(findMistakesStepwise(session, budgets.mistakes), 0);
  const spared = yield* asHalf(computeCounterfactualsStepwise(session, budgets.spared), 1);
  const needlessChanges = findNeedlessChanges(session, mistakes, budgets.needlessChanges);
  const isSearchCutShort = Object.values(budgets).some((budget) => budget.isExhausted());
  return { spared, mistakes, needlessChanges, wayOut: findWayOut(session), isSearchCutShort };
}
