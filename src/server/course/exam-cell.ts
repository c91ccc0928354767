import type { Adjustment, CourseActivity, ExamSitting, GradebookCell, GradingRule } from '#classroom';
import { getSittingLimit, listSittings } from '../exam/sittings.ts';
import type { ServerServices } from '../services.ts';
import type { ActivitySeat } from './activity-seats.ts';

interface ExamCellContext {
  readonly services: ServerServices;
  readonly withdrawnTask?: string | undefined;
}

/** Returns the results in a quiz or exam, by trainee ID. A trainee who has not started it has none. */
export async function readExamCells(
  context: ExamCellContext,
  { id, grading }: CourseActivity,
  seats: readonly ActivitySeat[],
  adjustmentOf: (trainee: string) => Adjustment | undefined,
): Promise<ReadonlyMap<string, GradebookCell | null>> {
  const cells = new Map<string, GradebookCell | null>();
  for (const link of seats) {
    const { trainee } = link;
    const hasRetake = cells.has(trainee);
    const own = hasRetake ? await listSittings(context.services.store.db, id, trainee) : [link];
    const sittings = await Promise.all(own.map(({ seat }) => readSitting(context, seat)));
    const begun = sittings.filter((sitting) => sitting !== null);
    const plain = begun.map(({ seat, exam }) => ({ seat, exam }));
    const cell = toCell(plain, grading.rule, getSittingLimit(adjustmentOf(trainee)));
    const lateWork = begun.find((sitting) => sitting.lateWork)?.lateWork;
    cells.set(trainee, cell && lateWork ? { ...cell, lateWork } : cell);
  }
  return cells;
}

async function readSitting(
  { services: { store, exams, grader }, withdrawnTask }: ExamCellContext,
  id: string,
): Promise<(ExamSitting & Pick<GradebookCell, 'lateWork'>) | null> {
  const hasBegun = (await exams.store.candidate(id))?.begunAt != null;
  const seat = hasBegun ? await store.seatBy('id', id) : null;
  if (seat === null) return null;
  const { result, unverified, lateWork } = await grader.gradingOf(seat);
  if (result === null) return { seat: id, exam: unverified.length > 0 ? 'unverified' : 'running' };
  const { finishedAt: endedAt, result: signed } = result.evidence;
  const score = withdrawnTask === undefined ? signed : await grader.scoreWithout(seat, result, withdrawnTask);
  return {
    seat: id,
    exam: { points: score.points, isPassed: score.isPassed, endedAt },
    ...(lateWork && { lateWork: { seat: id, isPending: lateWork === 'waiting' } }),
  };
}

const pointsOf = ({ exam }: ExamSitting): number | null => (typeof exam === 'object' ? exam.points : null);

/** The rule selects among the sittings that have ended and are within the limit. */
function toCell(sittings: readonly ExamSitting[], rule: GradingRule, limit: number): GradebookCell | null {
  const ended = sittings.slice(0, limit).filter(({ exam }) => exam !== 'running');
  const [best] = ended.toSorted((a, b) => (pointsOf(b) ?? -1) - (pointsOf(a) ?? -1));
  const selected = { best, first: ended[0], latest: ended.at(-1) }[rule] ?? sittings[0];
  if (selected === undefined) return null;
  const points = pointsOf(selected);
  return {
    ...selected,
    attempts: [],
    attempt: sittings.length,
    counted: null,
    percent: points === null ? null : points / 10,
    ...(sittings.length > 1 && { sittings }),
    ...(limit > sittings.length && { sittingsLeft: limit - sittings.length }),
  };
}
