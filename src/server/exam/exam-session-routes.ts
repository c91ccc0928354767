import type { FastifyInstance } from 'fastify';
import { examRoutes } from '#api';
import { analyzeQuestions, awardsCertificate } from '#exam';
import { ownedBy } from '../accounts/access-control.ts';
import { toClassRecord } from '../classes/class-format.ts';
import { type ExamSession, isExamSeat, isExamSession, type SeatIn } from '../classes/class-kinds.ts';
import { deriveClassId, getOrCreateClass, getTitlesByLanguage } from '../classes/new-class.ts';
import { listBuiltInQuizQuestions } from '../course/quiz.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ClassStore } from '../store/class-store.ts';
import { getCandidateResult } from './candidate-routes.ts';
import type { ExamSource } from './exam-content.ts';
import type { ExamGrader } from './exam-grader.ts';
import { draftExamSession, getExamSessionOverview } from './exam-session.ts';
import type { HostedExamService } from './hosted-exam-service.ts';

async function findSession(store: ClassStore, id: string): Promise<ExamSession> {
  const found = await store.classBy('id', id);
  if (!isExamSession(found)) throw new HttpError(404, 'noClass');
  return found;
}

async function findSeat(store: ClassStore, id: string): Promise<SeatIn<ExamSession>> {
  const found = await store.seatBy('id', id);
  if (!isExamSeat(found)) throw new HttpError(404, 'noSeat');
  return found;
}

/** Adds the instructor's routes for managing exam sessions. */
export function addExamSessionRoutes(
  app: FastifyInstance,
  store: ClassStore,
  exams: HostedExamService,
  grader: ExamGrader,
  source: ExamSource,
): void {
  addRoute(app, examRoutes.listHostable, async () => ({
    exams: source.exams().map(({ id, minutes, text }) => ({ id, minutes, text })),
  }));

  // The instructor's pages cannot read the game's copy of the bank, which is withheld while a paper is running.
  addRoute(app, examRoutes.listQuizQuestions, async () => ({ questions: listBuiltInQuizQuestions(source) }));

  addRoute(app, examRoutes.create, async ({ instructor, readBody }) => {
    const { requestId, ...settings } = readBody();
    const ownership = ownedBy(instructor);
    const id = deriveClassId('exam', ownership.owner, requestId);
    const session =
      (await store.classBy('id', id)) ??
      (await getOrCreateClass(store, draftExamSession(exams, source, settings, { id, ...ownership })));
    return toClassRecord(session);
  });

  addRoute(app, examRoutes.getOverview, async ({ params, instructor }) =>
    getExamSessionOverview(store, exams, grader, await findSession(store, params.id), instructor),
  );

  addRoute(app, examRoutes.releaseReview, async ({ params }) => {
    const { id } = await findSession(store, params.id);
    await exams.store.releaseReview(id);
    return {};
  });

  // Existing results are regraded the next time they are requested.
  addRoute(app, examRoutes.withdrawTask, async ({ params, readBody }) => {
    const { id } = await findSession(store, params.id);
    const { task, why } = readBody();
    await exams.store.withdraw(id, task, why, exams.now());
    return {};
  });

  // LMS teachers use this route too, because they answer the appeals in their exams.
  addRoute(app, examRoutes.validateAnswerKey, async ({ params }) => {
    const validation = await source.validateQuestion(params.task);
    if (validation === null) throw new HttpError(404, 'noTask');
    return validation;
  });

  addSessionControls(app, store, exams);
  addSessionReports(app, store, exams, grader);
  addCandidateActions(app, store, exams, grader);
}

function addSessionControls(app: FastifyInstance, store: ClassStore, exams: HostedExamService): void {
  const setClosingTime = ({ id, parent }: ExamSession, until: number) => {
    if (parent !== undefined) throw new HttpError(409, 'controlledByCourse');
    return exams.setClosingTime(id, until);
  };

  addRoute(app, examRoutes.announce, async ({ params, readBody }) => {
    const { id } = await findSession(store, params.id);
    await exams.announce(id, readBody().text);
    return {};
  });

  addRoute(app, examRoutes.setSharedExtraTime, async ({ params, readBody }) => {
    const { id } = await findSession(store, params.id);
    await exams.setSharedExtraTime(id, readBody().minutes);
    return {};
  });

  addRoute(app, examRoutes.close, async ({ params }) => {
    const session = await findSession(store, params.id);
    await setClosingTime(session, exams.now());
    return {};
  });

  addRoute(app, examRoutes.reopen, async ({ params, readBody }) => {
    const session = await findSession(store, params.id);
    const { until } = readBody();
    const { from } = await exams.settings(session.id);
    if (until <= Math.max(from, exams.now())) throw new HttpError(400, 'wrongWindow');
    await setClosingTime(session, until);
    return {};
  });

  addRoute(app, examRoutes.setCenter, async ({ params, readBody }) => {
    const { id } = await findSession(store, params.id);
    const { name } = readBody();
    await exams.store.changeSettings(id, (settings) => ({ ...settings, center: name }));
    return {};
  });
}

function addSessionReports(
  app: FastifyInstance,
  store: ClassStore,
  exams: HostedExamService,
  grader: ExamGrader,
): void {
  const loadResults = async (id: string) => {
    await findSession(store, id);
    const results = [];
    for (const seat of await store.seatsOf(id)) {
      const { result } = await grader.gradingOf(seat);
      if (result !== null) results.push({ name: seat.name, ...result });
    }
    return { results, ...(await exams.getContent(id)) };
  };

  addRoute(app, examRoutes.listCertificates, async ({ params }) => {
    const { results } = await loadResults(params.id);
    return {
      certificates: results
        .filter(({ evidence }) => awardsCertificate(evidence))
        .map(({ name, code, evidence: { result, finishedAt } }) => ({
          name,
          code,
          points: result.points,
          finishedAt,
        })),
    };
  });

  addRoute(app, examRoutes.getAnalysis, async ({ params }) => {
    const { results, stock, levels } = await loadResults(params.id);
    return analyzeQuestions(
      results.map(({ evidence }) => evidence),
      stock.items,
      (id) => getTitlesByLanguage(levels[id]?.texts ?? {}),
    );
  });
}

function addCandidateActions(
  app: FastifyInstance,
  store: ClassStore,
  exams: HostedExamService,
  grader: ExamGrader,
): void {
  addRoute(app, examRoutes.setExtraTime, async ({ params, readBody }) => {
    const { minutes } = readBody();
    const { now } = await exams.getProgress(await findSeat(store, params.id));
    // Extra time would resume the exam of a candidate who may have seen the answer key.
    if (now.isOver && now.begunAt !== null) throw new HttpError(409, 'examEnded');
    await exams.store.setExtraTime(params.id, minutes);
    return {};
  });

  addRoute(app, examRoutes.getResult, async ({ params }) =>
    getCandidateResult(exams, grader, await findSeat(store, params.id)),
  );

  addRoute(app, examRoutes.getPaper, async ({ params }) =>
    grader.reviewPaper(await findSeat(store, params.id)),
  );

  addRoute(app, examRoutes.answerAppeal, async ({ params, readBody }) => {
    const { task, answer } = readBody();
    await exams.store.answerAppeal(params.id, task, answer);
    return {};
  });

  addRoute(app, examRoutes.decideLab, async ({ params, readBody }) => {
    const { task, decision } = readBody();
    const seat = await findSeat(store, params.id);
    if (!(await grader.gradingOf(seat)).unverified.includes(task)) throw new HttpError(404, 'noTask');
    await exams.store.decideLab(seat.id, task, decision);
    return {};
  });

  addRoute(app, examRoutes.acceptLateWork, async ({ params }) => {
    await exams.candidate(params.id);
    await exams.store.setLateWork(params.id, 'accepted');
    return {};
  });

  addRoute(app, examRoutes.declineLateWork, async ({ params }) => {
    await exams.candidate(params.id);
    await exams.store.setLateWork(params.id, 'declined');
    return {};
  });
}
