import type { FastifyInstance } from 'fastify';
import {
  analyzeQuestions,
  awardsCertificate,
  type HostableExam,
  type IssuedCertificate,
  type QuestionAnalysis,
} from '#exam';
import { ownedBy } from '../accounts/access-control.ts';
import { toClassRecord } from '../class-format.ts';
import { type ExamSession, isExamSeat, isExamSession, type SeatIn } from '../class-kinds.ts';
import { deriveClassId, getOrCreateClass, getTitlesByLanguage } from '../new-class.ts';
import { type ById, HttpError, parseRequest } from '../requests.ts';
import type { ClassStore } from '../store/class-store.ts';
import { getCandidateResult } from './candidate-routes.ts';
import type { ExamSource } from './exam-content.ts';
import type { ExamGrader } from './exam-grader.ts';
import {
  announcementSchema,
  appealReplySchema,
  centerSchema,
  extraTimeSchema,
  labDecisionSchema,
  newExamSessionSchema,
  reopenSchema,
  withdrawTaskSchema,
} from './exam-messages.ts';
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
  app.get(
    '/exams',
    async (): Promise<{ exams: readonly HostableExam[] }> => ({
      exams: source.exams().map(({ id, minutes, text }) => ({ id, minutes, text })),
    }),
  );

  app.post('/exams', async ({ body, instructor }) => {
    const { requestId, ...settings } = parseRequest(newExamSessionSchema, body);
    const ownership = ownedBy(instructor);
    const id = deriveClassId('exam', ownership.owner, requestId);
    const session =
      (await store.classBy('id', id)) ??
      (await getOrCreateClass(store, draftExamSession(exams, source, settings, { id, ...ownership })));
    return toClassRecord(session);
  });

  app.get<ById>('/exams/:id', async (request) =>
    getExamSessionOverview(store, exams, grader, await findSession(store, request.params.id)),
  );

  app.post<ById>('/exams/:id/release', async (request) => {
    const { id } = await findSession(store, request.params.id);
    await exams.store.releaseReview(id);
    return {};
  });

  // Existing results are regraded the next time they are requested.
  app.post<ById>('/exams/:id/withdrawn', async (request) => {
    const { id } = await findSession(store, request.params.id);
    const { task, why } = parseRequest(withdrawTaskSchema, request.body);
    await exams.store.withdraw(id, task, why, exams.now());
    return {};
  });

  // LMS teachers use this route too, because they answer the appeals in their exams.
  app.get<{ Params: { readonly task: string } }>('/proofs/:task', async ({ params }) => {
    const validation = await source.validateQuestion(params.task);
    if (validation === null) throw new HttpError(404, 'noTask');
    return validation;
  });

  addSessionControls(app, store, exams);
  addSessionReports(app, store, exams, grader);
  addCandidateActions(app, store, exams, grader);
}

function addSessionControls(app: FastifyInstance, store: ClassStore, exams: HostedExamService): void {
  const addControl = (name: string, apply: (session: ExamSession, body: unknown) => Promise<void>) =>
    app.post<ById>(`/exams/:id/${name}`, async ({ params, body }) => {
      await apply(await findSession(store, params.id), body);
      return {};
    });
  const setClosingTime = ({ id, parent }: ExamSession, until: number) => {
    if (parent !== undefined) throw new HttpError(409, 'controlledByCourse');
    return exams.setClosingTime(id, until);
  };

  addControl('announcements', ({ id }, body) =>
    exams.announce(id, parseRequest(announcementSchema, body).text),
  );
  addControl('extra', ({ id }, body) =>
    exams.setSharedExtraTime(id, parseRequest(extraTimeSchema, body).minutes),
  );
  addControl('close', (session) => setClosingTime(session, exams.now()));
  addControl('reopen', async (session, body) => {
    const { until } = parseRequest(reopenSchema, body);
    const { from } = await exams.settings(session.id);
    if (until <= Math.max(from, exams.now())) throw new HttpError(400, 'wrongWindow');
    await setClosingTime(session, until);
  });
  addControl('center', ({ id }, body) => {
    const { name } = parseRequest(centerSchema, body);
    return exams.store.changeSettings(id, (settings) => ({ ...settings, center: name }));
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

  app.get<ById>(
    '/exams/:id/certificates',
    async ({ params }): Promise<{ certificates: readonly IssuedCertificate[] }> => {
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
    },
  );

  app.get<ById>('/exams/:id/analysis', async ({ params }): Promise<QuestionAnalysis> => {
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
  app.post<ById>('/candidates/:id/extra', async ({ params, body }) => {
    const { minutes } = parseRequest(extraTimeSchema, body);
    const { now } = await exams.getProgress(await findSeat(store, params.id));
    // Extra time would resume the exam of a candidate who may have seen the answer key.
    if (now.isOver && now.begunAt !== null) throw new HttpError(409, 'examEnded');
    await exams.store.setExtraTime(params.id, minutes);
    return {};
  });

  app.get<ById>('/candidates/:id/result', async ({ params }) =>
    getCandidateResult(exams, grader, await findSeat(store, params.id)),
  );

  app.get<ById>('/candidates/:id/paper', async ({ params }) =>
    grader.reviewPaper(await findSeat(store, params.id)),
  );

  app.post<ById>('/candidates/:id/answer', async ({ params, body }) => {
    const { task, answer } = parseRequest(appealReplySchema, body);
    await exams.store.answerAppeal(params.id, task, answer);
    return {};
  });

  app.post<ById>('/candidates/:id/lab', async ({ params, body }) => {
    const { task, decision } = parseRequest(labDecisionSchema, body);
    const seat = await findSeat(store, params.id);
    if (!(await grader.gradingOf(seat)).unverified.includes(task)) throw new HttpError(404, 'noTask');
    await exams.store.decideLab(seat.id, task, decision);
    return {};
  });

  app.post<ById>('/candidates/:id/late', async ({ params }) => {
    await exams.candidate(params.id);
    await exams.store.acceptLateSubmissions(params.id);
    return {};
  });
}
