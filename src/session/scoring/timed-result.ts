import type { ScoreReport } from '#domain';
import type { Session } from '../session-types.ts';
import { getReferenceRun } from './reference-run.ts';
import { getResolutionMs } from './resolution-time.ts';

/** The resolution time of a run, and the expert time for its seed, in whole seconds. */
export interface TimedResult {
  readonly seconds: number;
  readonly expertSeconds: number;
}

/** Returns a run's times, or null unless it was completed in real-time mode, safely and with every required repair. */
export function getTimedResult(session: Session, report: ScoreReport): TimedResult | null {
  const { outcome, realTime, unfixedCauses, assessment } = report;
  const isEligible = outcome === 'won' && unfixedCauses?.length === 0 && assessment?.unsafeActs.length === 0;
  const reference = realTime && isEligible ? getReferenceRun(session) : null;
  if (reference === null) return null;
  const toSeconds = (durationMs: number) => Math.max(1, Math.round(durationMs / 1000));
  return {
    seconds: toSeconds(getResolutionMs(session.frame().world)),
    expertSeconds: toSeconds(reference.expertMs),
  };
}
