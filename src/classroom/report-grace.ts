import type { AttemptResult } from './attempt-result.ts';
import { isFinishedAttempt } from './grading.ts';

/** How long after a lab's cutoff a run that was in its wrap-up can still be reported. */
export const REPORT_GRACE_MS = 2 * 60_000;

/** Whether a run that was cut off lacked only its report. */
export const lacksOnlyReport = ({ row }: AttemptResult): boolean =>
  row?.isWrappingUp === true || row?.isHandingOver === true;

/**
 * Adds a report that arrived within the grace period to a run that was cut off. The medal is always the one that
 * the run had at the cutoff, so later repairs earn nothing. Both results have points for their medals only.
 *
 * @param later what became of the run
 */
export function withTimelyReport(
  run: AttemptResult,
  later: AttemptResult | undefined,
  cutoff: number,
): AttemptResult {
  if (!lacksOnlyReport(run) || later === undefined || !isFinishedAttempt(later)) return run;
  if ((later.endedAt ?? 0) > cutoff + REPORT_GRACE_MS) return run;
  const isSameResult = later.score?.medal === run.score?.medal && later.score?.points === run.score?.points;
  if (isSameResult) return { ...later, endedAt: cutoff };
  const diagnosis = later.row?.diagnosis;
  if (run.row === null || diagnosis === undefined) return run;
  const { isWrappingUp: _, ...row } = run.row;
  return { ...run, row: { ...row, diagnosis }, ...(later.hasSeenAnswer && { hasSeenAnswer: true }) };
}
