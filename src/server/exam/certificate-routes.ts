import type { FastifyInstance } from 'fastify';
import type { CertificateAnswer } from '#exam';
import { Guard } from '../guard.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { HeldExams } from './held-exams.ts';
import type { Marks } from './marks.ts';
import type { SigningKey } from './signing.ts';

interface ByCode {
  readonly Params: { readonly code: string };
}

/** Adds the public routes for verifying a certificate and downloading the server's public key. */
export function addCertificateRoutes(
  app: FastifyInstance,
  store: ClassStore,
  { exams, marks, key }: { readonly exams: HeldExams; readonly marks: Marks; readonly key: SigningKey },
): void {
  const guard = new Guard();
  app.get('/class/key', async () => ({ key: key.open }));

  app.get<ByCode>('/class/certificates/:code', async (request): Promise<CertificateAnswer> => {
    const code = request.params.code.toLowerCase().replace(/[^a-z0-9]/g, '');
    const seat = await guard.check(request, 'noCertificate', async () => {
      const id = await exams.store.seatOfCode(code);
      return id === null ? null : store.seatBy('id', id);
    });
    // Withdrawing a question may have changed the result since the certificate was printed.
    const newest = await marks.requireResult(seat);
    const { finishedAt, result } = newest.evidence;
    return {
      isChanged: newest.code !== code,
      name: seat.name,
      titles: seat.settings.levelTitles,
      finishedAt,
      points: result.points,
      isPassed: result.isPassed,
      keptUntil: seat.settings.exam?.keptUntil ?? 0,
    };
  });
}
