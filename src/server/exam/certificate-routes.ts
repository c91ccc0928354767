import type { FastifyInstance } from 'fastify';
import { publicRoutes } from '#api';
import { isExamSeat } from '../classes/class-kinds.ts';
import { addRoute } from '../http/add-route.ts';
import { GuessRateLimiter } from '../http/guess-rate-limiter.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { ExamGrader } from './exam-grader.ts';
import type { HostedExamService } from './hosted-exam-service.ts';
import type { SigningKey } from './signing.ts';

/** Adds the public routes for verifying a certificate and downloading the server's public key. */
export function addCertificateRoutes(
  app: FastifyInstance,
  store: ClassStore,
  {
    exams,
    marks,
    key,
  }: { readonly exams: HostedExamService; readonly marks: ExamGrader; readonly key: SigningKey },
): void {
  const limiter = new GuessRateLimiter();
  addRoute(app, publicRoutes.getSigningKey, async () => ({ key: key.open }));

  addRoute(app, publicRoutes.getCertificate, async ({ request, params }) => {
    const code = params.code.toLowerCase().replace(/[^a-z0-9]/g, '');
    const seat = await limiter.check(request, 'noCertificate', async () => {
      const id = await exams.store.findSeatByCode(code);
      const found = id === null ? null : await store.seatBy('id', id);
      return isExamSeat(found) && found.class.kind === 'exam' ? found : null;
    });
    // Use the latest result: withdrawing a question may have changed it since the certificate was printed.
    const newest = await marks.requireResult(seat);
    const { finishedAt, result } = newest.evidence;
    const { center } = await exams.settings(seat.classId);
    return {
      ...(center ? { center } : {}),
      isChanged: newest.code !== code,
      name: seat.name,
      titles: seat.class.titles,
      finishedAt,
      points: result.points,
      isPassed: result.isPassed,
      keptUntil: seat.class.resultsKeptUntil,
    };
  });
}
