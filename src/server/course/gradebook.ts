import {
  adjustActivity,
  adjustPolicy,
  type CourseActivity,
  type CourseProgress,
  computeTotal,
  determineGrade,
  findKeptGradesOf,
  type Grade,
  type Gradebook,
  type GradebookCell,
  type GradebookRow,
  type GradesByRule,
  type GradingRule,
  getCutoff,
  getLabActivity,
  gradingRules,
  type HistoryEntry,
  hasPassed,
  type LabResult,
  toGradesByRule,
} from '#classroom';
import { toClassRecord } from '../classes/class-format.ts';
import type { Activity, AnyClass, Course, Lab, SeatIn } from '../classes/class-kinds.ts';
import { mapInSlices } from '../event-loop.ts';
import { findCourseOf, readHistory, readNamedHistory } from '../history/history-store.ts';
import { gradeLabWork } from '../lab/lab-grades.ts';
import type { ServerServices } from '../services.ts';
import { withParticipation, withRunSeats } from '../team/team-seats.ts';
import { type ActivitySeat, listActivitySeats, listAttemptSeats } from './activity-seats.ts';
import type { AdjustmentHistories } from './adjustment-store.ts';
import { describeActivity, loadActivities } from './course-record.ts';
import type { Trainee } from './course-roster.ts';
import { readExamCells } from './exam-cell.ts';
import { readLabRecords } from './lab-records.ts';
import { readTraineeDetails } from './trainee-details.ts';

/** An activity and its cells, by trainee ID. */
interface Column {
  readonly activity: CourseActivity;
  readonly cells: ReadonlyMap<string, GradebookCell | null>;
}

interface GradebookContext {
  readonly services: ServerServices;
  readonly course: Course | null;
  readonly historyOf: AdjustmentHistories;
  readonly changes: readonly HistoryEntry[];
  readonly now: number;
  /** A task that a preview excludes from the exam scores. */
  readonly withdrawnTask?: string | undefined;
}

/**
 * Builds the gradebook of a course, class or exam session from stored results.
 *
 * @param changed activities to use instead of the stored ones, for a preview or a part of the gradebook
 * @param preview the adjustments to use instead of the stored ones, and a task to exclude
 */
export async function buildGradebook(
  services: ServerServices,
  record: AnyClass,
  changed?: readonly Activity[],
  preview?: Pick<GradebookContext, 'historyOf' | 'withdrawnTask'>,
): Promise<Gradebook> {
  const { store, courses, exams } = services;
  const course = record.kind === 'course' ? record : null;
  const historyOf = preview?.historyOf ?? (await courses.adjustments.read('class', record.id));
  const changes = await readNamedHistory(store.db, record.id);
  const context = { ...preview, services, course, historyOf, changes, now: exams.now() };
  const trainees = await courses.roster.list(record.id);
  const details = await readTraineeDetails(store.db, record.id);
  const columns: Column[] = [];
  for (const activity of changed ?? (await loadActivities(store, record))) {
    const seats =
      course !== null
        ? await listActivitySeats(store.db, 'class', activity.id)
        : trainees.map(({ id }) => ({ seat: id, classId: record.id, trainee: id }));
    columns.push(await readColumn(context, activity, seats));
  }
  return {
    course: toClassRecord(record),
    activities: columns.map(({ activity }) => activity),
    rows: await mapInSlices(trainees, (trainee) => ({
      ...buildRow(context, trainee, columns),
      ...details.get(trainee.id),
    })),
    ...(changes.length > 0 && { history: changes }),
  };
}

/** Builds one trainee's view of their course, with their own deadlines and limits. */
export async function buildCourseProgress(
  services: ServerServices,
  { id, class: course }: SeatIn<Course>,
): Promise<CourseProgress> {
  const { store, courses, exams } = services;
  const historyOf = await readCurrentAdjustments(courses, id);
  const changes = await readHistory(store.db, course.id);
  const context = { services, course, historyOf, changes, now: exams.now() };
  const seats = await listActivitySeats(store.db, 'trainee', id);
  const columns = await Promise.all(
    (await loadActivities(store, course)).map((one) =>
      readColumn(
        context,
        one,
        seats.filter(({ classId }) => classId === one.id),
      ),
    ),
  );
  return {
    title: course.title,
    rule: course.rule,
    activities: columns.map(({ activity }) =>
      adjustActivity(activity, historyOf(id, activity.id).at(-1), context.now),
    ),
    trainee: buildRow(context, await courses.roster.get(id), columns),
    clock: context.now,
  };
}

/** Returns what the gradebook shows for the trainee who has this seat in a lab. */
export async function readLabResult(
  services: ServerServices,
  { id, name, class: lab }: SeatIn<Lab>,
): Promise<LabResult> {
  const { store, courses, exams } = services;
  const course = await findCourseOf(store, lab);
  const [link] = await listAttemptSeats(store.db, { seat: id, classId: lab.id });
  const historyOf = await readCurrentAdjustments(courses, link.trainee);
  const changes = await readHistory(store.db, (course ?? lab).id);
  const context = { services, course, historyOf, changes, now: exams.now() };
  const column = await readColumn(context, lab, [link]);
  return {
    name,
    cell: column.cells.get(link.trainee) ?? null,
    grade: getGrade(context, link.trainee, column),
  };
}

/** A trainee sees only their current adjustments. Earlier entries are the instructor's own record. */
async function readCurrentAdjustments(
  { adjustments }: ServerServices['courses'],
  trainee: string,
): Promise<AdjustmentHistories> {
  const histories = await adjustments.read('seat', trainee);
  return (...key) => histories(...key).slice(-1);
}

export interface SeatGrade {
  readonly percent: number;
  readonly isPassed: boolean;
  readonly tookNoPart?: true;
}

const toSeatGrade = (cell: GradebookCell | null | undefined): SeatGrade | null =>
  cell?.percent == null
    ? null
    : { percent: cell.percent, isPassed: hasPassed(cell), ...(cell.tookNoPart && { tookNoPart: true }) };

/** Unfinished work can only raise a grade. Without any points, it leaves an open activity ungraded. */
const withUnfinishedWork = (grade: SeatGrade | null, unfinished: SeatGrade | null): SeatGrade | null =>
  (unfinished?.percent ?? 0) > (grade?.percent ?? 0) ? unfinished : grade;

/** A trainee's calculated grades in an activity. */
export interface WorkGrades {
  /** The rule that is in effect. */
  readonly rule: GradingRule;
  /** The grades that the gradebook shows under each rule. */
  readonly calculated: GradesByRule;
  /** The grades with unfinished work graded as it stands. */
  readonly asItStands: GradesByRule;
}

/** Grades the attempt at a quiz or exam that is in progress in one of these seats. */
async function gradeRunningSitting(
  { store, grader }: ServerServices,
  links: readonly ActivitySeat[],
): Promise<SeatGrade | null> {
  for (const link of links) {
    const seat = await store.seatBy('id', link.seat);
    const score = seat && (await grader.scoreUnfinished(seat));
    if (score) return { percent: score.points / 10, isPassed: score.isPassed };
  }
  return null;
}

/** Grades all attempts of the trainee who has this seat. It waits until any design has been evaluated. */
export async function readWorkGrades(
  services: ServerServices,
  { id, class: stored }: SeatIn<Activity>,
  course: Course | null,
): Promise<WorkGrades> {
  const { store, courses, exams } = services;
  const links = await listAttemptSeats(store.db, { seat: id, classId: stored.id });
  const [{ trainee }] = links;
  const historyOf = await courses.adjustments.read('seat', trainee);
  const context = { services, course, historyOf, changes: [], now: exams.now() };
  const running = stored.kind === 'lab' ? null : await gradeRunningSitting(services, links);
  const gradeUnder = async (rule: GradingRule) => {
    const ruled = { ...stored, grading: { ...stored.grading, rule } };
    if (ruled.kind !== 'lab') {
      const calculated = toSeatGrade((await readColumn(context, ruled, links)).cells.get(trainee));
      return { calculated, unfinished: calculated !== null && rule === 'first' ? null : running };
    }
    const activity = describeActivity(ruled, course);
    const read = async (gradesUnfinished?: true) =>
      toSeatGrade((await readLabCells(context, ruled, activity, links, gradesUnfinished)).get(trainee));
    return { calculated: await read(), unfinished: await read(true) };
  };
  const calculated = new Map<GradingRule, SeatGrade | null>();
  const asItStands = new Map<GradingRule, SeatGrade | null>();
  for (const rule of gradingRules) {
    const grades = await gradeUnder(rule);
    calculated.set(rule, grades.calculated);
    asItStands.set(rule, withUnfinishedWork(grades.calculated, grades.unfinished));
  }
  return {
    rule: describeActivity(stored, course).grading.rule,
    calculated: toGradesByRule((rule) => calculated.get(rule)),
    asItStands: toGradesByRule((rule) => asItStands.get(rule)),
  };
}

function getGrade(
  { historyOf, changes, now }: GradebookContext,
  trainee: string,
  { activity, cells }: Column,
): Grade {
  const history = historyOf(trainee, activity.id);
  const kept = findKeptGradesOf(changes, trainee, activity.id)[activity.grading.rule];
  const adjusted = adjustActivity(activity, history.at(-1), now);
  return determineGrade(adjusted, cells.get(trainee) ?? null, history, now, kept);
}

function buildRow(
  context: GradebookContext,
  { code: personalCode, ...trainee }: Trainee,
  columns: readonly Column[],
): GradebookRow {
  const { course } = context;
  const cells = columns.map((column) => column.cells.get(trainee.id) ?? null);
  const grades = columns.map((column) => getGrade(context, trainee.id, column));
  const code = course === null || course.isLms ? '' : personalCode;
  const activities = columns.map(({ activity }) => activity);
  return { ...trainee, code, cells, grades, total: computeTotal(activities, grades) };
}

async function readColumn(
  context: GradebookContext,
  stored: Activity,
  seats: readonly ActivitySeat[],
): Promise<Column> {
  const activity = describeActivity(stored, context.course);
  if (stored.kind === 'lab') {
    const cells = await (getLabActivity(stored).isSlowToVerify
      ? readSlowCells(context, stored, seats)
      : readLabCells(context, stored, activity, seats));
    return { activity, cells: new Map([...cells].map(([id, cell]) => [id, withoutProvisionalGrade(cell)])) };
  }
  const adjustmentOf = (trainee: string) => context.historyOf(trainee, activity.id).at(-1);
  return { activity, cells: await readExamCells(context, activity, seats, adjustmentOf) };
}

const PENDING_CELL = { attempts: [], counted: null, percent: null, isVerifying: true } as const;

/** A grade that a report can still raise must not be mistaken for the result. */
const withoutProvisionalGrade = (cell: GradebookCell | null): GradebookCell | null =>
  cell?.reportDueAt === undefined ? cell : { ...cell, ...PENDING_CELL };

/** Marks the cells whose designs or years are still being verified, so that they do not hold up the gradebook. */
async function readSlowCells(
  context: GradebookContext,
  lab: Lab,
  seats: readonly ActivitySeat[],
): Promise<Column['cells']> {
  const activity = describeActivity(lab, context.course);
  const cells = seats.map(async (one): Promise<[string, GradebookCell | null]> => {
    const { seat, trainee } = one;
    const known = await context.services.attempts.waitFor(lab, readLabCells(context, lab, activity, [one]));
    return [trainee, known === null ? { seat, attempt: 1, ...PENDING_CELL } : (known.get(trainee) ?? null)];
  });
  return new Map(await Promise.all(cells));
}

async function readLabCells(
  { services, historyOf, now }: GradebookContext,
  lab: Lab,
  { grading }: CourseActivity,
  links: readonly ActivitySeat[],
  // Only a course can close a lab. Elsewhere, a trainee can leave a run for good at any time.
  gradesUnfinished = lab.parent === undefined,
): Promise<Column['cells']> {
  const seats = await withRunSeats(services.store.db, lab, links);
  const [first, second] = seats;
  if (first === undefined) return new Map();
  const records = await (second === undefined
    ? readLabRecords(services, 'seat', first.seat)
    : readLabRecords(services, 'class', lab.id));
  const work = seats.flatMap(({ seat, trainee, attendance }) => {
    const record = records.get(seat);
    const history = historyOf(trainee, lab.id);
    const policy = adjustPolicy(grading, history.at(-1));
    const deadlines = [
      ...(grading.earlierCutoffs ?? []),
      getCutoff(grading),
      ...history.map((one) => one.extendedUntil),
    ];
    const passed = lab.parent === undefined ? [] : deadlines.filter((time) => time !== undefined);
    const gradedAt = gradesUnfinished ? [...passed, now] : passed;
    return record === undefined ? [] : [{ seat, trainee, policy, gradedAt, attendance, ...record }];
  });
  const graded = await gradeLabWork(services, lab, work, now);
  return withParticipation(
    seats,
    work.map(({ trainee, policy: _, gradedAt: __, attendance: ___, state: ____, ...cell }, index) => {
      const { attempts = [], counted, reportDueAt } = graded[index] ?? {};
      const percent = counted?.score?.points ?? null;
      return [
        trainee,
        {
          ...cell,
          attempts,
          counted: counted?.attempt ?? null,
          percent,
          ...(reportDueAt && { reportDueAt }),
        },
      ];
    }),
  );
}
