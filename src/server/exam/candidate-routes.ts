import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { Seat } from '#classroom';
import type { ExamScore, HeldResult, ResultNews } from '#exam';
import { Refusal, read, tokenOf } from '../requests.ts';
import { hashOfToken } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import { appealSchema, newsSchema } from './exam-messages.ts';
import type { HeldExams } from './held-exams.ts';
import type { Marks } from './marks.ts';

/** The limit is high because each update contains complete lab runs. */
const LONGEST_NEWS = 4_000_000;

/** Adds the routes that a candidate's browser uses to take an exam and get the result. */
export function addCandidateRoutes(
  app: FastifyInstance,
  store: ClassStore,
  exams: HeldExams,
  marks: Marks,
): void {
  const seatOf = async (request: FastifyRequest): Promise<Seat> => {
    const seat = await store.seatBy('token', hashOfToken(tokenOf(request)));
    if (seat?.settings.exam === undefined) throw new Refusal(404, 'noSeat');
    return seat;
  };
  // The review, the evidence, the instructor's answers and even the real question ids can all reveal answer keys.
  const reviewSeatOf = async (request: FastifyRequest): Promise<Seat> => {
    const seat = await seatOf(request);
    if (await exams.isReviewHeld(seat.classId)) throw new Refusal(409, 'reviewHeld');
    return seat;
  };
  app.get('/class/exam/score', async (request): Promise<ExamScore> => {
    const { points, isPassed } = (await marks.requireResult(await seatOf(request))).evidence.result;
    return { points, isPassed };
  });
  app.get('/class/exam', async (request) => exams.seat(await seatOf(request)));
  app.post('/class/exam/begin', async (request) => exams.begin(await seatOf(request)));
  app.post('/class/exam/news', { bodyLimit: LONGEST_NEWS }, async (request) =>
    exams.take(await seatOf(request), read(newsSchema, request.body)),
  );
  app.get('/class/exam/result', async (request) => resultFor(exams, marks, await reviewSeatOf(request)));
  app.get('/class/exam/result/news', async (request): Promise<ResultNews> => {
    const { id, classId, name } = await reviewSeatOf(request);
    const result = await marks.requireResult({ id, classId, name });
    const appeals = await exams.store.appeals(classId);
    return {
      code: result.code,
      appeals: appeals.flatMap(({ seat, ...appeal }) => (seat === id ? [appeal] : [])),
      withdrawn: await exams.store.withdrawn(classId),
    };
  });
  app.post('/class/exam/appeals', async (request) => {
    const seat = await reviewSeatOf(request);
    const appeal = read(appealSchema, request.body);
    const result = await marks.requireResult(seat);
    if (!result.evidence.sitting.tasks.some(({ id }) => id === appeal.task)) throw new Refusal(404, 'noTask');
    const isNew = await exams.store.appeal({ classId: seat.classId, seat: seat.id }, appeal, exams.now());
    if (!isNew) throw new Refusal(409, 'appealed');
    return {};
  });
}

/** Returns a candidate's result, with the questions and objectives needed to review it. */
export async function resultFor(
  exams: HeldExams,
  marks: Marks,
  seat: Pick<Seat, 'id' | 'classId' | 'name'>,
): Promise<HeldResult> {
  const result = await marks.requireResult(seat);
  const { stock } = await exams.paper(seat.classId);
  const asked = new Set(result.evidence.sitting.tasks.map(({ id }) => id));
  return {
    code: result.code,
    evidence: result.evidence,
    items: stock.items.filter(({ id }) => asked.has(id)),
    objectives: stock.objectives,
  };
}
