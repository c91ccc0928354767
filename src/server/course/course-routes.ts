import type { FastifyInstance, FastifyRequest } from 'fastify';
import { classRoutes, courseRoutes, deskRoutes, traineeRoutes } from '#api';
import { type CourseCatalog, formatSeatToken } from '#classroom';
import { ownedBy } from '../accounts/access-control.ts';
import { getSession, requireSeat } from '../admission/seat-sessions.ts';
import { toClassRecord } from '../classes/class-format.ts';
import { type Course, isCourseSeat, type SeatIn } from '../classes/class-kinds.ts';
import { getTitlesByLanguage } from '../classes/new-class.ts';
import { getAuthorship } from '../history/authorship.ts';
import { withRecordedChanges } from '../history/policy-changes.ts';
import { removeActivity } from '../history/remove.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import { isAwaitedByTeam } from '../team/team-seats.ts';
import { castVote, findBallot } from '../votes/ballots.ts';
import { buildClassFindings } from './class-findings.ts';
import { exportPlan } from './export-plan.ts';
import { buildCourseProgress, buildGradebook } from './gradebook.ts';
import { describeQuizContent } from './quiz.ts';
import { isReportDue } from './report-deadline.ts';
import { sendGradebook } from './send-gradebook.ts';
import { readTestResults } from './test-results.ts';

/** An LMS controls the activities and trainees of its courses. */
async function getEditable(courses: ServerServices['courses'], id: string): Promise<Course> {
  const course = await courses.get(id);
  if (course.isLms) throw new HttpError(409, 'managedByLms');
  return course;
}

/** Adds the instructor's routes for managing courses. */
export function addCourseRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store, courses } = services;

  addRoute(app, courseRoutes.getCatalog, async () => buildCatalog(services));

  addRoute(app, courseRoutes.create, async ({ instructor, readBody }) =>
    toClassRecord(await courses.create(readBody(), ownedBy(instructor))),
  );

  addRoute(
    app,
    classRoutes.getGradebook,
    async ({ params }) => {
      const found = await store.classBy('id', params.id);
      if (found === null) throw new HttpError(404, 'noClass');
      return buildGradebook(services, found);
    },
    sendGradebook,
  );

  addRoute(app, classRoutes.getFindings, async ({ params }) => {
    const found = await store.classBy('id', params.id);
    if (found === null) throw new HttpError(404, 'noClass');
    return buildClassFindings(services, found);
  });

  addRoute(app, courseRoutes.getTestResults, async ({ params }) =>
    readTestResults(services, await courses.get(params.id)),
  );

  addRoute(app, courseRoutes.getPlan, async ({ params }) => exportPlan(store, await courses.get(params.id)));

  addRoute(app, courseRoutes.update, async ({ params, instructor, readBody }) => {
    await withRecordedChanges(store, params.id, await getAuthorship(services, instructor), async () =>
      courses.update(await getEditable(courses, params.id), readBody()),
    );
    return {};
  });

  addRosterRoutes(app, services);

  addRoute(app, courseRoutes.addActivity, async ({ params, readBody }) => {
    await courses.addActivity(await getEditable(courses, params.id), readBody());
    return {};
  });

  addRoute(app, courseRoutes.updateActivity, async ({ params, instructor, readBody }) => {
    const update = readBody();
    await withRecordedChanges(store, params.activity, await getAuthorship(services, instructor), async () =>
      courses.updateActivity(await getEditable(courses, params.id), params.activity, update),
    );
    return {};
  });

  addRoute(app, courseRoutes.removeActivity, async ({ params, instructor }) => {
    const course = await courses.get(params.id);
    const activity = await courses.getActivity(course, params.activity);
    await removeActivity(store, course, activity, await getAuthorship(services, instructor));
    return {};
  });
}

function addRosterRoutes(app: FastifyInstance, { store, courses }: ServerServices): void {
  addRoute(app, courseRoutes.updateRoster, async ({ params, readBody }) => {
    const course = await getEditable(courses, params.id);
    const { names, details = [], lockAdmission = names.length > 0 } = readBody();
    await courses.roster.add(course.id, names);
    if (details.length > 0) await courses.roster.changeDetails(course.id, details);
    if (lockAdmission && names.length + details.length > 0) await store.setLocked(course.id, true);
    return {};
  });

  addRoute(app, deskRoutes.rename, async ({ params, readBody }) => {
    const trainee = await store.seatBy('id', params.id);
    if (!isCourseSeat(trainee)) throw new HttpError(404, 'noSeat');
    await getEditable(courses, trainee.classId);
    if (!(await courses.roster.rename(trainee, readBody().name))) throw new HttpError(409, 'nameTaken');
    return {};
  });
}

function buildCatalog({ levels, examSource }: ServerServices): CourseCatalog {
  return {
    levels: levels.ids().map((id) => ({ id, titles: getTitlesByLanguage(levels.load(id)?.texts ?? {}) })),
    exams: examSource
      .exams()
      .map(({ id, minutes, text }) => ({ id, minutes, titles: getTitlesByLanguage(text) })),
    ...describeQuizContent(examSource),
  };
}

/** Adds the routes that a trainee uses with the token of their seat in a course. */
export function addTraineeCourseRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store, courses } = services;
  const traineeOf = async (request: FastifyRequest): Promise<SeatIn<Course>> => {
    const seat = await requireSeat(store, request);
    if (!isCourseSeat(seat)) throw new HttpError(404, 'noSeat');
    return seat;
  };

  addRoute(app, traineeRoutes.getCourse, async ({ request }) =>
    buildCourseProgress(services, await traineeOf(request)),
  );

  // Browsers request this route repeatedly during a lab, so it must not build the gradebook.
  addRoute(app, traineeRoutes.getCourseStatus, async ({ request }) => {
    const trainee = await traineeOf(request);
    const { current } = trainee.class;
    const isAwaited = current !== null && (await isAwaitedByTeam(services.store.db, trainee.id, current.id));
    return { current, ballot: await findBallot(services, trainee), ...(isAwaited && { isAwaited }) };
  });

  addRoute(app, traineeRoutes.vote, async ({ request, readBody }) => {
    await castVote(services, await traineeOf(request), readBody());
    return {};
  });

  addRoute(app, traineeRoutes.enterActivity, async ({ request, params, readBody }) => {
    const trainee = await traineeOf(request);
    const { isFollowing, attempt } = readBody();
    if (isFollowing && (await courses.roster.isTakingExam(trainee.id)))
      throw new HttpError(409, 'examInProgress');
    if (isFollowing && (await isReportDue(services, trainee.id))) throw new HttpError(409, 'reportDue');
    const { pin, key } = await courses.roster.enter(trainee, params.id, attempt);
    return { pin, token: formatSeatToken(key, getSession(request)) };
  });
}
