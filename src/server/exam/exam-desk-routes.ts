import type { FastifyInstance } from 'fastify';
import type { ClassRecord } from '#classroom';
import type { ExamOffer } from '#exam';
import { Refusal, read } from '../requests.ts';
import type { ClassStore } from '../store/class-store.ts';
import { resultFor } from './candidate-routes.ts';
import { examOverview, makeExam } from './exam-desk.ts';
import {
  answerSchema,
  extraSchema,
  labDecisionSchema,
  newExamSchema,
  withdrawSchema,
} from './exam-messages.ts';
import type { ExamSource } from './full-paper.ts';
import type { HeldExams } from './held-exams.ts';
import type { Marks } from './marks.ts';

interface ById {
  readonly Params: { readonly id: string };
}

/** Adds the instructor's routes for managing exam sessions. */
export function addExamDeskRoutes(
  app: FastifyInstance,
  store: ClassStore,
  exams: HeldExams,
  marks: Marks,
  source: ExamSource,
): void {
  const examOf = async ({ params }: { readonly params: ById['Params'] }): Promise<ClassRecord> => {
    const found = await store.classBy('id', params.id);
    if (found?.settings.exam === undefined) throw new Refusal(404, 'noClass');
    return found;
  };

  app.get(
    '/exams',
    async (): Promise<{ exams: readonly ExamOffer[] }> => ({
      exams: source.exams().map(({ id, minutes, text }) => ({ id, minutes, text })),
    }),
  );

  app.post('/exams', async ({ body }) => makeExam(store, exams, source, read(newExamSchema, body)));

  app.get<ById>('/exams/:id', async (request) => examOverview(store, exams, marks, await examOf(request)));

  app.post<ById>('/exams/:id/release', async (request) => {
    const { id } = await examOf(request);
    await exams.store.releaseReview(id, await exams.settings(id));
    return {};
  });

  // Existing results are regraded the next time they are requested.
  app.post<ById>('/exams/:id/withdrawn', async (request) => {
    const { id } = await examOf(request);
    const { task, why } = read(withdrawSchema, request.body);
    await exams.store.withdraw(id, task, why, exams.now());
    return {};
  });

  app.get<{ Params: { readonly task: string } }>('/proofs/:task', async ({ params }) => {
    const proof = await source.prove(params.task);
    if (proof === null) throw new Refusal(404, 'noTask');
    return proof;
  });

  addCandidateActions(app, store, exams, marks);
}

function addCandidateActions(app: FastifyInstance, store: ClassStore, exams: HeldExams, marks: Marks): void {
  app.post<ById>('/candidates/:id/extra', async ({ params, body }) => {
    await exams.candidate(params.id);
    await exams.store.giveExtra(params.id, read(extraSchema, body).minutes);
    return {};
  });

  app.get<ById>('/candidates/:id/result', async ({ params }) => {
    const seat = await store.seatBy('id', params.id);
    if (seat === null) throw new Refusal(404, 'noSeat');
    return resultFor(exams, marks, seat);
  });

  app.post<ById>('/candidates/:id/answer', async ({ params, body }) => {
    const { task, answer } = read(answerSchema, body);
    await exams.store.answerAppeal(params.id, task, answer);
    return {};
  });

  app.post<ById>('/candidates/:id/lab', async ({ params, body }) => {
    const { task, decision } = read(labDecisionSchema, body);
    const seat = await store.seatBy('id', params.id);
    if (seat === null) throw new Refusal(404, 'noSeat');
    if (!(await marks.gradingOf(seat)).unverified.includes(task)) throw new Refusal(404, 'noTask');
    await exams.store.decideLab(seat.id, task, decision);
    return {};
  });

  app.post<ById>('/candidates/:id/late', async ({ params }) => {
    await exams.candidate(params.id);
    await exams.store.letLateCount(params.id);
    return {};
  });
}
