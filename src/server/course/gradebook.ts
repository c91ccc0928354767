import {
  type CourseActivity,
  type CourseProgress,
  computeTotal,
  type Gradebook,
  type GradebookCell,
  type GradebookRow,
  selectCountedAttempt,
} from '#classroom';
import { toClassRecord } from '../class-format.ts';
import type { AnyClass, Course, SeatIn } from '../class-kinds.ts';
import type { ServerServices } from '../services.ts';
import { type ActivitySeat, listActivitySeats } from './activity-seats.ts';
import { describeActivity, loadActivities } from './course-record.ts';
import type { Trainee } from './course-roster.ts';
import { type LabRecord, readLabRecords } from './lab-records.ts';

/** An activity's cells, by trainee ID. */
type Column = ReadonlyMap<string, GradebookCell | null>;

/** Builds the gradebook of a course, class or exam session from stored results. */
export async function buildGradebook(services: ServerServices, record: AnyClass): Promise<Gradebook> {
  const { store, courses } = services;
  const course = record.kind === 'course' ? record : null;
  const activities = (await loadActivities(store, record)).map((one) => describeActivity(one, course));
  const trainees = await courses.roster.list(record.id);
  const columns: Column[] = [];
  for (const activity of activities) {
    const seats =
      course !== null
        ? await listActivitySeats(store.db, 'class', activity.id)
        : trainees.map(({ id }) => ({ seat: id, classId: record.id, trainee: id }));
    columns.push(await readColumn(services, activity, seats));
  }
  const rows = trainees.map((trainee) => buildRow(services, course, trainee, activities, columns));
  return { course: toClassRecord(record), activities, rows };
}

/** Builds one trainee's view of their course. */
export async function buildCourseProgress(
  services: ServerServices,
  { id, name, class: course }: SeatIn<Course>,
): Promise<CourseProgress> {
  const activities = (await loadActivities(services.store, course)).map((one) =>
    describeActivity(one, course),
  );
  const seats = await listActivitySeats(services.store.db, 'trainee', id);
  const columns = await Promise.all(
    activities.map((one) =>
      readColumn(
        services,
        one,
        seats.filter(({ classId }) => classId === one.id),
      ),
    ),
  );
  const trainee = buildRow(services, course, { id, name, hasJoined: true }, activities, columns);
  const { title, rule } = course;
  return { title, rule, activities, trainee, clock: services.exams.now() };
}

function buildRow(
  { courses }: ServerServices,
  course: Course | null,
  trainee: Trainee,
  activities: readonly CourseActivity[],
  columns: readonly Column[],
): GradebookRow {
  const cells = columns.map((column) => column.get(trainee.id) ?? null);
  const code = course === null || course.isLms ? '' : courses.roster.personalCodeOf(trainee.id);
  return { ...trainee, code, cells, total: computeTotal(activities, cells) };
}

async function readColumn(
  services: ServerServices,
  activity: CourseActivity,
  seats: readonly ActivitySeat[],
): Promise<Column> {
  const column = new Map<string, GradebookCell | null>();
  const [first, second] = seats;
  if (first === undefined) return column;
  if (activity.kind === 'lab') {
    const records = await (second === undefined
      ? readLabRecords(services, 'seat', first.seat)
      : readLabRecords(services, 'class', activity.id));
    for (const { seat, trainee } of seats) column.set(trainee, toLabCell(activity, seat, records.get(seat)));
  } else for (const { seat, trainee } of seats) column.set(trainee, await readExamCell(services, seat));
  return column;
}

function toLabCell(
  { grading }: CourseActivity,
  seat: string,
  record: LabRecord | undefined,
): GradebookCell | null {
  if (record === undefined) return null;
  const counted = selectCountedAttempt(record.attempts, grading.rule, grading);
  return { seat, ...record, counted: counted?.attempt ?? null, percent: counted?.score?.points ?? null };
}

async function readExamCell(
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
