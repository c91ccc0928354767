import type { FastifyInstance } from 'fastify';
import type { ClassRecord } from '#classroom';
import type { HostableExam } from '#exam';
import { ownedBy } from '../accounts/access-control.ts';
import { type ById, HttpError, parseRequest } from '../requests.ts';
import type { ClassStore } from '../store/class-store.ts';
import { getCandidateResult } from './candidate-routes.ts';
import type { ExamSource } from './exam-content.ts';
import type { ExamGrader } from './exam-grader.ts';
import {
  appealReplySchema,
  extraTimeSchema,
  labDecisionSchema,
  newExamSessionSchema,
  withdrawTaskSchema,
} from './exam-messages.ts';
import { createExamSession, getExamSessionOverview } from './exam-session.ts';
import type { HostedExamService } from './hosted-exam-service.ts';

/** Adds the instructor's routes for managing exam sessions. */
export function addExamSessionRoutes(
  app: FastifyInstance,
  store: ClassStore,
  exams: HostedExamService,
  grader: ExamGrader,
  source: ExamSource,
): void {
  const examOf = async ({ params }: { readonly params: ById['Params'] }): Promise<ClassRecord> => {
    const found = await store.classBy('id', params.id);
    if (found?.settings.exam === undefined) throw new HttpError(404, 'noClass');
    return found;
  };

  app.get(
    '/exams',
    async (): Promise<{ exams: readonly HostableExam[] }> => ({
      exams: source.exams().map(({ id, minutes, text }) => ({ id, minutes, text })),
    }),
  );

  app.post('/exams', async ({ body, instructor }) =>
    createExamSession(store, exams, source, parseRequest(newExamSessionSchema, body), ownedBy(instructor)),
  );

  app.get<ById>('/exams/:id', async (request) =>
    getExamSessionOverview(store, exams, grader, await examOf(request)),
  );

  app.post<ById>('/exams/:id/release', async (request) => {
    const { id } = await examOf(request);
    await exams.store.releaseReview(id);
    return {};
  });

  // Existing results are regraded the next time they are requested.
  app.post<ById>('/exams/:id/withdrawn', async (request) => {
    const { id } = await examOf(request);
    const { task, why } = parseRequest(withdrawTaskSchema, request.body);
    await exams.store.withdraw(id, task, why, exams.now());
    return {};
  });

  app.get<{ Params: { readonly task: string } }>('/proofs/:task', async ({ params }) => {
    const validation = await source.validateQuestion(params.task);
    if (validation === null) throw new HttpError(404, 'noTask');
    return validation;
  });

  addCandidateActions(app, store, exams, grader);
}

function addCandidateActions(
  app: FastifyInstance,
  store: ClassStore,
  exams: HostedExamService,
  grader: ExamGrader,
): void {
  app.post<ById>('/candidates/:id/extra', async ({ params, body }) => {
    await exams.candidate(params.id);
    await exams.store.setExtraTime(params.id, parseRequest(extraTimeSchema, body).minutes);
    return {};
  });

  app.get<ById>('/candidates/:id/result', async ({ params }) => {
    const seat = await store.seatBy('id', params.id);
    if (seat === null) throw new HttpError(404, 'noSeat');
    return getCandidateResult(exams, grader, seat);
  });

  app.post<ById>('/candidates/:id/answer', async ({ params, body }) => {
    const { task, answer } = parseRequest(appealReplySchema, body);
    await exams.store.answerAppeal(params.id, task, answer);
    return {};
  });

  app.post<ById>('/candidates/:id/lab', async ({ params, body }) => {
    const { task, decision } = parseRequest(labDecisionSchema, body);
    const seat = await store.seatBy('id', params.id);
    if (seat === null) throw new HttpError(404, 'noSeat');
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
