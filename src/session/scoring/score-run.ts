import { areObjectivesMet, buildScoreReport, type ScoreReport } from '#domain';
import type { Session } from '../session-types.ts';
import { assessRun, getParUnderEarlierRules } from './assess-run.ts';

/** Builds a run's report. Par requires further simulation, so it is computed only after the run has ended. */
export function scoreRun(session: Session): ScoreReport {
  const { world } = session.frame();
  const { horizonMs } = session.level;
  if (world.goal.outcome === 'running') return buildScoreReport(world, { horizonMs, floorUserMs: null });
  if (world.goal.usesEarlierScoring === true) {
    const margins = session.base?.criteria?.margins;
    return buildScoreReport(world, { horizonMs, floorUserMs: getParUnderEarlierRules(session), margins });
  }
  const assessment = assessRun(session);
  const { downtime } = assessment;
  const floorUserMs = downtime && downtime.incident.parUserMs + downtime.own.parUserMs;
  return buildScoreReport(world, { horizonMs, floorUserMs, assessment });
}

/** Returns the outcome in the run's report. The report is built only if users were down at closing. */
export function getOutcome(session: Session): ScoreReport['outcome'] {
  const { world } = session.frame();
  return world.goal.outcome === 'lost' && areObjectivesMet(world)
    ? session.report().outcome
    : world.goal.outcome;
}
