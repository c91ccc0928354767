import { getLevelActivity } from '../activities.ts';
import type { Finding } from '../findings/finding-types.ts';
import { listRunFindings } from '../findings/list-findings.ts';
import { type Fix, listFixes } from '../findings/list-fixes.ts';
import { RunHistory } from '../findings/run-history.ts';
import { closeOpenIncident } from '../incident.ts';
import type { Session } from '../session-types.ts';
import { type CounterfactualProgress, computeCounterfactualsStepwise } from './compute-counterfactuals.ts';
import type { CounterfactualList, Mistake, NeedlessChange } from './counterfactual-types.ts';
import { MistakeSearch } from './find-mistakes.ts';
import { findNeedlessChanges } from './needless-changes.ts';
import { WorkBudget } from './work-budget.ts';

/** The simulation steps that each search can use. */
const MAX_SEARCH_STEPS = 6000;

/** What the replays of a run reveal. None of it affects the score. */
export interface RunAnalysis {
  readonly findings: readonly Finding[];
  /** Only a gold run has any. */
  readonly fixes: readonly Fix[];
  readonly spared: CounterfactualList;
  readonly mistakes: readonly Mistake[];
  readonly needlessChanges: readonly NeedlessChange[];
  /** Whether a search reached its limit. Each listed figure is exact, but the lists can be incomplete. */
  readonly isSearchCutShort: boolean;
}

/** Reports the progress of a search as the first or second third of the total. */
function* asThird<T>(search: Generator<CounterfactualProgress, T>, third: 0 | 1): Generator<number, T> {
  let step = search.next();
  for (; step.done !== true; step = search.next())
    yield (third + Math.min(1, step.value.done / step.value.of)) / 3;
  return step.value;
}

/** Analyzes a run with a bounded amount of work. Yields its progress, from 0 to 1. The result is deterministic. */
export function* analyzeRunStepwise(session: Session): Generator<number, RunAnalysis> {
  const create = () => new WorkBudget(MAX_SEARCH_STEPS);
  const budgets = { mistakes: create(), spared: create(), claims: create(), needlessChanges: create() };
  const search = new MistakeSearch(session, budgets.mistakes);
  const mistakes = yield* asThird(search.run(), 0);
  const spared = yield* asThird(computeCounterfactualsStepwise(session, budgets.spared), 1);
  yield 2 / 3;
  const evidence = {
    run: new RunHistory(session),
    budget: budgets.claims,
    search,
    spared,
    worlds: new Map(),
  };
  const findings =
    getLevelActivity(session.level).score === 'downtime' ? listRunFindings(evidence, mistakes) : [];
  const fixes = session.report().medal === 'gold' ? listFixes(evidence) : [];
  const needlessChanges = findNeedlessChanges(session, mistakes, budgets.needlessChanges);
  const isSearchCutShort = Object.values(budgets).some((budget) => budget.isExhausted());
  return { findings, fixes, spared, mistakes, needlessChanges, isSearchCutShort };
}

/** Returns a copy of a run in progress that has been closed, if it can be. The session does not change. */
export function closeCopy(run: Session): Session {
  const { now, goal } = run.frame().world;
  if (goal.outcome !== 'running') return run;
  const session = run.fork(now);
  closeOpenIncident(session);
  return session;
}
