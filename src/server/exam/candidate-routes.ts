import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { Seat } from '#classroom';
import type { ExamResultAmendments, ExamScore, HostedExamResult } from '#exam';
import { type ExamSession, isExamSeat, type SeatIn } from '../class-kinds.ts';
import { getBearerToken, HttpError, parseRequest } from '../requests.ts';
import { hashToken } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import type { ExamGrader } from './exam-grader.ts';
import { appealSchema, progressUpdateSchema } from './exam-messages.ts';
import type { HostedExamService } from './hosted-exam-service.ts';
import { isReviewHeld } from './review-hold.ts';

/** The maximum size of a progress update. It is high because each update contains complete lab runs. */
const MAX_UPDATE_BYTES = 4_000_000;

/** Adds the routes that a candidate's browser uses to take an exam and get the result. */
export function addCandidateRoutes(
  app: FastifyInstance,
  { store, exams, grader, getDelay }: ServerServices,
): void {
  const seatOf = async (request: FastifyRequest): Promise<SeatIn<ExamSession>> => {
    const seat = await store.seatBy('token', hashToken(getBearerToken(request)));
    if (!isExamSeat(seat)) throw new HttpError(404, 'noSeat');
    return seat;
  };
  // Rejects the request while the review is withheld, because results and appeals can reveal answer keys.
  const reviewSeatOf = async (request: FastifyRequest): Promise<SeatIn<ExamSession>> => {
    const seat = await seatOf(request);
    if (await isReviewHeld(store, exams, seat.class)) throw new HttpError(409, 'reviewHeld');
    return seat;
  };
  app.get('/class/exam/score', async (request): Promise<ExamScore> => {
    const { points, isPassed } = (await grader.requireResult(await seatOf(request))).evidence.result;
    return { points, isPassed };
  });
  app.get('/class/exam', async (request) => exams.seat(await seatOf(request)));
  app.get('/class/exam/status', async (request) => (await exams.getProgress(await seatOf(request))).now);
  app.post('/class/exam/begin', async (request) => exams.begin(await seatOf(request)));
  app.post('/class/exam/news', { bodyLimit: MAX_UPDATE_BYTES }, async (request) => {
    // The time is taken before the first query, which can have to wait.
    const arrivedAt = exams.now() - getDelay();
    const seat = await seatOf(request);
    const update = parseRequest(progressUpdateSchema, request.body);
    if ((update.seatSeed ?? seat.seed) !== seat.seed) throw new HttpError(409, 'seatReplaced');
    return exams.receiveUpdate(seat, update, arrivedAt);
  });
  app.get('/class/exam/result', async (request) =>
    getCandidateResult(exams, grader, await reviewSeatOf(request)),
  );
  app.get('/class/exam/result/news', async (request): Promise<ExamResultAmendments> => {
    const { id, classId, name } = await reviewSeatOf(request);
    const result = await grader.requireResult({ id, classId, name });
    const appeals = await exams.store.appeals(classId);
    return {
      code: result.code,
      appeals: appeals.flatMap(({ seat, ...appeal }) => (seat === id ? [appeal] : [])),
      withdrawn: await exams.store.withdrawn(classId),
    };
  });
  app.post('/class/exam/appeals', async (request) => {
    const seat = await reviewSeatOf(request);
    const appeal = parseRequest(appealSchema, request.body);
    const result = await grader.requireResult(seat);
    if (!result.evidence.sitting.tasks.some(({ id }) => id === appeal.task))
      throw new HttpError(404, 'noTask');
    const isNew = await exams.store.appeal({ classId: seat.classId, seat: seat.id }, appeal, exams.now());
    if (!isNew) throw new HttpError(409, 'appealed');
    return {};
  });
}

/** Returns a candidate's result, with the questions and objectives needed to review it. */
export async function getCandidateResult(
  exams: HostedExamService,
  grader: ExamGrader,
  seat: Pick<Seat, 'id' | 'classId' | 'name'>,
): Promise<HostedExamResult> {
  const result = await grader.requireResult(seat);
  const { stock, levels } = await exams.getContent(seat.classId);
  const asked = new Set(result.evidence.sitting.tasks.map(({ id }) => id));
  return {
    code: result.code,
    evidence: result.evidence,
    items: stock.items.filter(({ id }) => asked.has(id)),
    skippedTasks: Object.values(levels).filter(
      ({ id, task }) => task !== undefined && asked.has(id) && !(id in result.evidence.rooms),
    ),
    objectives: stock.objectives,
  };
}
