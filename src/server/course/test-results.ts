import { type Assessment, type CourseTestResults, type FormResult, gradeForm } from '#exam';
import type { Course } from '../classes/class-kinds.ts';
import { listSittings } from '../exam/sittings.ts';
import type { ServerServices } from '../services.ts';
import { loadActivities } from './course-record.ts';

interface TimedResult {
  readonly begunAt: number;
  readonly result: FormResult;
}

/** Collects each trainee's results in a course's pretest and posttest. */
export async function readTestResults(services: ServerServices, course: Course): Promise<CourseTestResults> {
  const { store, exams, courses } = services;
  const quizzes = (await loadActivities(store, course)).filter((one) => one.kind === 'quiz');
  const idsOf = (kind: Assessment) => quizzes.filter((one) => one.assessment === kind).map(({ id }) => id);
  const ids = [...idsOf('pretest'), ...idsOf('posttest')];
  const withdrawn = await listWithdrawnPoints(services, ids);
  const pretests = await readFirstResults(services, idsOf('pretest'), withdrawn);
  const posttests = await readFirstResults(services, idsOf('posttest'), withdrawn);
  const topics = ids[0] === undefined ? [] : (await exams.getContent(ids[0])).stock.objectives;
  return {
    topics: topics.map(({ id, text }) => ({ id, titles: text })),
    trainees: (await courses.roster.list(course.id)).map(({ id, name }) => {
      const [before, after] = [pretests.get(id), posttests.get(id)];
      // A pretest that follows the posttest is not a baseline.
      const isBaseline = before !== undefined && before.begunAt <= (after?.begunAt ?? before.begunAt);
      return { id, name, pretest: isBaseline ? before.result : null, posttest: after?.result ?? null };
    }),
  };
}

/** A withdrawn question takes its counterpart with it, so that the forms remain parallel. */
async function listWithdrawnPoints({ exams }: ServerServices, ids: readonly string[]) {
  const points = new Set<string | undefined>();
  for (const id of ids) {
    const { items } = (await exams.getContent(id)).stock;
    for (const { task } of await exams.store.withdrawn(id))
      points.add(items.find((item) => item.id === task)?.point);
  }
  return points;
}

/**
 * Returns each trainee's first finished attempt, because a later one repeats the same form. The tests are
 * optional, so an attempt without any answer counts as not taken.
 */
async function readFirstResults(
  { store, exams, grader }: ServerServices,
  ids: readonly string[],
  withdrawn: ReadonlySet<string | undefined>,
): Promise<ReadonlyMap<string, TimedResult>> {
  const results = new Map<string, TimedResult>();
  for (const id of ids) {
    const items = (await exams.getContent(id)).stock.items.filter(({ point }) => !withdrawn.has(point));
    const seats = new Map((await store.seatsOf(id)).map((seat) => [seat.id, seat]));
    for (const { seat: seatId, trainee, begunAt } of await listSittings(store.db, id)) {
      const seat = seats.get(seatId);
      if (seat === undefined || begunAt === null) continue;
      if ((results.get(trainee)?.begunAt ?? Number.POSITIVE_INFINITY) <= begunAt) continue;
      const tasks = await grader.listSettledTasks(seat);
      const answers = tasks.filter((task) => task.kind === 'item');
      const result = answers.some(({ answer }) => answer.length > 0) ? gradeForm(answers, items) : null;
      if (result !== null) results.set(trainee, { begunAt, result });
    }
  }
  return results;
}
