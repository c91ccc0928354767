import type { FastifyInstance, FastifyRequest } from 'fastify';
import { candidateRoutes } from '#api';
import type { Seat } from '#classroom';
import type { HostedExamResult } from '#exam';
import type { CompiledLevel } from '#levels';
import { lockAtFirstStart } from '../admission/lock-at-first-start.ts';
import { requireSeat } from '../admission/seat-sessions.ts';
import { type ExamSession, isExamSeat, type SeatIn } from '../classes/class-kinds.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import type { ExamGrader } from './exam-grader.ts';
import type { HostedExamService } from './hosted-exam-service.ts';
import { guardAnswerKeys } from './key-guard.ts';
import { isOwnReviewHeld, listSharingPapers } from './review-hold.ts';

/** Adds the routes that a candidate's browser uses to take an exam and get the result. */
export function addCandidateRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store, exams, grader, getDelay } = services;
  guardAnswerKeys(app, services);
  const seatOf = async (request: FastifyRequest): Promise<SeatIn<ExamSession>> => {
    const seat = await requireSeat(store, request);
    if (!isExamSeat(seat)) throw new HttpError(404, 'noSeat');
    return seat;
  };
  // Rejects the request while the review is withheld, because results and appeals can reveal answer keys.
  const reviewSeatOf = async (request: FastifyRequest): Promise<SeatIn<ExamSession>> => {
    const seat = await seatOf(request);
    if (await isOwnReviewHeld(store, exams, seat.class)) throw new HttpError(409, 'reviewHeld');
    const sharing = await listSharingPapers(store, exams, seat.class);
    if (sharing.length > 0) throw new HttpError(409, 'reviewHeld', 'shared');
    return seat;
  };
  addRoute(app, candidateRoutes.getScore, async ({ request }) => {
    const { points, isPassed } = (await grader.requireResult(await seatOf(request))).evidence.result;
    return { points, isPassed };
  });
  addRoute(app, candidateRoutes.open, async ({ request }) => exams.seat(await seatOf(request)));
  addRoute(
    app,
    candidateRoutes.getStatus,
    async ({ request }) => (await exams.getProgress(await seatOf(request))).now,
  );
  addRoute(app, candidateRoutes.begin, async ({ request }) => {
    const seat = await seatOf(request);
    return exams.begin(seat, () => lockAtFirstStart(store, seat.class));
  });
  addRoute(app, candidateRoutes.sync, async ({ request, readBody }) => {
    // The time is taken before the first query, which can have to wait.
    const arrivedAt = exams.now() - getDelay();
    const seat = await seatOf(request);
    const update = readBody();
    if ((update.seatSeed ?? seat.seed) !== seat.seed) throw new HttpError(409, 'seatReplaced');
    return exams.receiveUpdate(seat, update, arrivedAt);
  });
  addRoute(app, candidateRoutes.getResult, async ({ request }) =>
    getCandidateResult(exams, grader, await reviewSeatOf(request)),
  );
  addRoute(app, candidateRoutes.getAmendments, async ({ request }) => {
    const { id, classId, name } = await reviewSeatOf(request);
    const result = await grader.requireResult({ id, classId, name });
    const appeals = await exams.store.appeals(classId);
    return {
      code: result.code,
      appeals: appeals.flatMap(({ seat, ...appeal }) => (seat === id ? [appeal] : [])),
      withdrawn: await exams.store.withdrawn(classId),
    };
  });
  addRoute(app, candidateRoutes.appeal, async ({ request, readBody }) => {
    const seat = await reviewSeatOf(request);
    const appeal = readBody();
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
): Promise<HostedExamResult<CompiledLevel>> {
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
