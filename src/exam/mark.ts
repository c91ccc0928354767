import { isRightAnswer } from './answer.ts';
import type { Exam } from './exam-schema.ts';
import type { Sitting, Task } from './sitting.ts';
import type { Stock } from './stock.ts';

/** An exam objective needs at least this many tasks to get its own score. */
const ENOUGH_TASKS = 3;
const [PASSED, ALL] = [700, 1000];

export interface ExamResult {
  /** From 0 to 1000. */
  readonly points: number;
  readonly isPassed: boolean;
  readonly objectives: readonly ObjectiveResult[];
  /** Each lab's grade from 0 to 100, by level ID. */
  readonly rooms: Readonly<Record<string, number>>;
}

/** A candidate's result for one exam objective. */
export interface ObjectiveResult {
  readonly objective: string;
  readonly tasks: number;
  /** The fraction of credit earned, or null if the objective has too few tasks. */
  readonly share: number | null;
}

/** The parts of a run's report that grading uses. */
export interface RoomReport {
  readonly medal: 'none' | 'bronze' | 'silver' | 'gold';
  readonly objectives: readonly { readonly metAtMs: number | null }[];
}

const grades = { bronze: 70, silver: 85, gold: 100 } as const;
/** A run without a medal always scores lower than a run with one. */
const MOST_WITHOUT = 69;

/** Returns a run's grade from 0 to 100. A null report means that it was not attempted. */
export function gradeOf(report: RoomReport | null): number {
  if (report === null) return 0;
  if (report.medal !== 'none') return grades[report.medal];
  const met = report.objectives.filter(({ metAtMs }) => metAtMs !== null).length;
  return Math.floor((met / Math.max(1, report.objectives.length)) * MOST_WITHOUT);
}

/**
 * Grades an exam attempt.
 *
 * @param reports the lab reports, by level ID
 * @param withdrawn the IDs of tasks to exclude from grading
 */
export function mark(
  exam: Pick<Exam, 'pass' | 'roomWorth' | 'tasks'>,
  { tasks }: Pick<Sitting, 'tasks'>,
  { items }: Pick<Stock, 'items'>,
  reports: ReadonlyMap<string, RoomReport>,
  withdrawn: readonly string[] = [],
): ExamResult {
  const known = new Map(items.map((item) => [item.id, item]));
  const marked = tasks.map((task) => {
    if (withdrawn.includes(task.id)) return { task, worth: 0, share: 0 };
    if (task.kind === 'room')
      return { task, worth: exam.roomWorth, share: gradeOf(reports.get(task.id) ?? null) / 100 };
    const item = known.get(task.id);
    // A question that has been removed from the question bank is excluded from grading.
    if (item === undefined) return { task, worth: 0, share: 0 };
    return { task, worth: 1, share: isRightAnswer(item, task.answer) ? 1 : 0 };
  });
  const share = shareOf(marked);
  // Allow for floating-point error in values such as 0.65.
  const isPassed = share >= exam.pass - 1e-9;
  const above = ((ALL - PASSED) * (share - exam.pass)) / (1 - exam.pass);
  const points = isPassed ? PASSED + Math.floor(above + 1e-6) : Math.floor((PASSED * share) / exam.pass);
  const objectives = exam.tasks.map(({ objective }) => {
    const own = marked.filter(({ task }) => task.objective === objective);
    return { objective, tasks: own.length, share: own.length < ENOUGH_TASKS ? null : shareOf(own) };
  });
  const rooms = marked.flatMap((one) =>
    one.task.kind === 'room' ? [[one.task.id, Math.round(one.share * 100)] as const] : [],
  );
  return { points, isPassed, objectives, rooms: Object.fromEntries(rooms) };
}

type Marked = { readonly task: Task; readonly worth: number; readonly share: number };

function shareOf(marked: readonly Marked[]): number {
  const all = marked.reduce((sum, { worth }) => sum + worth, 0);
  return all === 0 ? 0 : marked.reduce((sum, { worth, share }) => sum + worth * share, 0) / all;
}
