import { roundPercent } from '#kernel';
import { isCorrectAnswer } from './answer.ts';
import type { ExamAttempt, ExamTask } from './exam-attempt.ts';
import type { Exam } from './exam-schema.ts';
import { getLevelWorth } from './performance-task.ts';
import type { QuestionBank } from './question-bank.ts';

/** An exam objective needs at least this many tasks to get its own score. */
const MIN_TASKS_PER_OBJECTIVE = 3;
export const PASS_SCORE = 700;
const MAX_SCORE = 1000;

export interface ExamResult {
  /** From 0 to 1000. */
  readonly points: number;
  readonly isPassed: boolean;
  readonly objectives: readonly ObjectiveResult[];
  /** The grade of each lab and performance task from 0 to 100, by level ID. */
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
export interface GradableRunReport {
  readonly medal: 'none' | 'bronze' | 'silver' | 'gold';
  readonly objectives: readonly { readonly metAtMs: number | null }[];
  /** Present only for a performance task, which earns either full credit or none. */
  readonly isSolved?: boolean;
}

const grades = { bronze: 70, silver: 85, gold: 100 } as const;
/** A run without a medal always scores lower than a run with one. */
const MAX_GRADE_WITHOUT_MEDAL = 69;

/** Returns a run's grade from 0 to 100. A null report means that it was not attempted. */
export function gradeRun(report: GradableRunReport | null): number {
  if (report === null) return 0;
  if (report.isSolved !== undefined) return report.isSolved ? 100 : 0;
  if (report.medal !== 'none') return grades[report.medal];
  const met = report.objectives.filter(({ metAtMs }) => metAtMs !== null).length;
  return Math.floor((met / Math.max(1, report.objectives.length)) * MAX_GRADE_WITHOUT_MEDAL);
}

/**
 * Grades an exam attempt.
 *
 * @param reports the lab reports, by level ID
 * @param withdrawn the IDs of tasks to exclude from grading
 */
export function gradeExam(
  exam: Pick<Exam, 'pass' | 'roomWorth' | 'performanceTaskWorth' | 'tasks' | 'assessment'>,
  { tasks }: Pick<ExamAttempt, 'tasks'>,
  { items }: Pick<QuestionBank, 'items'>,
  reports: ReadonlyMap<string, GradableRunReport>,
  withdrawn: readonly string[] = [],
): ExamResult {
  const known = new Map(items.map((item) => [item.id, item]));
  const graded = tasks.map((task) => {
    if (withdrawn.includes(task.id)) return { task, worth: 0, share: 0 };
    if (task.kind === 'room')
      return {
        task,
        worth: getLevelWorth(exam, task.id),
        share: gradeRun(reports.get(task.id) ?? null) / 100,
      };
    const item = known.get(task.id);
    // A question that has been removed from the question bank is excluded from grading.
    if (item === undefined) return { task, worth: 0, share: 0 };
    return { task, worth: 1, share: isCorrectAnswer(item, task.answer) ? 1 : 0 };
  });
  const share = weightedScore(graded);
  // Allow for floating-point error in values such as 0.65.
  const isPassed = share >= exam.pass - 1e-9;
  const above = ((MAX_SCORE - PASS_SCORE) * (share - exam.pass)) / (1 - exam.pass);
  // A scaled score is rounded down, so that a failed attempt never shows the passing score.
  const scaled = isPassed
    ? PASS_SCORE + Math.floor(above + 1e-6)
    : Math.floor((PASS_SCORE * share) / exam.pass);
  // A pretest or posttest has no passing score. Its points are tenths of a percent.
  const points = exam.assessment === undefined ? scaled : Math.round(10 * roundPercent(100 * share));
  const objectives = exam.tasks.map(({ objective }) => {
    const own = graded.filter(({ task }) => task.objective === objective);
    return {
      objective,
      tasks: own.length,
      share: own.length < MIN_TASKS_PER_OBJECTIVE ? null : weightedScore(own),
    };
  });
  const rooms = graded.flatMap((one) =>
    one.task.kind === 'room' ? [[one.task.id, Math.round(one.share * 100)] as const] : [],
  );
  return { points, isPassed, objectives, rooms: Object.fromEntries(rooms) };
}

/** Returns the fraction of the available credit that earns the given score. */
export const getShareForScore = ({ pass }: Pick<Exam, 'pass'>, points: number): number =>
  points < PASS_SCORE
    ? (pass * points) / PASS_SCORE
    : pass + ((1 - pass) * (points - PASS_SCORE)) / (MAX_SCORE - PASS_SCORE);

type GradedTask = { readonly task: ExamTask; readonly worth: number; readonly share: number };

function weightedScore(graded: readonly GradedTask[]): number {
  const all = graded.reduce((sum, { worth }) => sum + worth, 0);
  return all === 0 ? 0 : graded.reduce((sum, { worth, share }) => sum + worth * share, 0) / all;
}
