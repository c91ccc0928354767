import type { GradebookCell } from '#classroom';
import type { ServerServices } from '../services.ts';

/** Returns a trainee's result in a quiz or exam, or null if they have not started it. */
export async function readExamCell(
  { store, exams, grader }: ServerServices,
  seatId: string,
): Promise<GradebookCell | null> {
  const hasBegun = (await exams.store.candidate(seatId))?.begunAt != null;
  const seat = hasBegun ? await store.seatBy('id', seatId) : null;
  if (seat === null) return null;
  const { result, unverified } = await grader.gradingOf(seat);
  const cell = { seat: seat.id, attempts: [], attempt: 1, counted: null };
  if (result === null)
    return { ...cell, exam: unverified.length > 0 ? 'unverified' : 'running', percent: null };
  const {
    finishedAt: endedAt,
    result: { points, isPassed },
  } = result.evidence;
  return { ...cell, exam: { points, isPassed, endedAt }, percent: points / 10 };
}
