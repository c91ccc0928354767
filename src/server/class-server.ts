import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';
import { WebSocketServer } from 'ws';
import { LONGEST_MESSAGE } from '#classroom';
import { addAccountRoutes, requireInstructor } from './account-routes.ts';
import { Attempts } from './attempts.ts';
import { Desks } from './desks.ts';
import { addCandidateRoutes } from './exam/candidate-routes.ts';
import { addCertificateRoutes } from './exam/certificate-routes.ts';
import { addExamDeskRoutes } from './exam/exam-desk-routes.ts';
import { ExamStore } from './exam/exam-store.ts';
import type { ExamSource } from './exam/full-paper.ts';
import { HeldExams } from './exam/held-exams.ts';
import { Marks } from './exam/marks.ts';
import { signingKey } from './exam/signing.ts';
import { addHealthRoute } from './health.ts';
import { createHttpApp, type HttpOptions } from './http-app.ts';
import { InstructorAccount } from './instructor-account.ts';
import type { JudgeProcess } from './judge/judge-process.ts';
import { addLtiRoutes, type LtiParts } from './lti/lti-routes.ts';
import { Overview } from './overview.ts';
import { addSeatRoutes } from './seat-routes.ts';
import type { ClassStore } from './store/class-store.ts';
import { addClassRoutes, addDeskRoutes, type Levels } from './trainer-routes.ts';

export interface ClassServerParts extends HttpOptions {
  readonly store: ClassStore;
  readonly judge: JudgeProcess;
  /** Serves the built game. */
  readonly serveFile: (request: IncomingMessage, response: ServerResponse) => void;
  readonly levels: Levels;
  readonly exams: ExamSource;
  /** Returns the wall-clock time in ms. Used for exam timing. */
  readonly now?: () => number;
  /** Enables LTI launches from the configured platforms. */
  readonly lti?: LtiParts | null;
}

export interface ClassServer {
  readonly app: FastifyInstance;
  /** The instructor password if this start generated or first hashed it. Otherwise empty, because only a hash is stored. */
  readonly password: string;
  close(): Promise<void>;
}

const CLEANUP_INTERVAL_MS = 10 * 60_000;

/** Creates the class server, which serves the game, the HTTP API and the desks' WebSockets on one port. */
export async function makeClassServer(parts: ClassServerParts): Promise<ClassServer> {
  const { store, judge, serveFile, levels, lti, now = Date.now } = parts;
  const app = createHttpApp(parts);
  const account = new InstructorAccount(store.database);
  const attempts = new Attempts(store, judge, app.log);
  const overview = new Overview(store, judge, attempts);
  const exams = new HeldExams(new ExamStore(store.database), now);
  const key = await signingKey(store);
  const marks = new Marks(exams, judge, key, app.log);
  app.setNotFoundHandler((request, reply) => {
    reply.hijack();
    serveFile(request.raw, reply.raw);
  });
  app.get('/class/about', async () => ({ classServer: 1 }));
  addHealthRoute(app, store.database);
  addAccountRoutes(app, account);
  addSeatRoutes(app, store, exams);
  addCandidateRoutes(app, store, exams, marks);
  addCertificateRoutes(app, store, { exams, marks, key });
  await app.register(
    async (trainer) => {
      trainer.addHook('onRequest', requireInstructor(account));
      addClassRoutes(trainer, store, overview, levels);
      addDeskRoutes(trainer, store);
      addExamDeskRoutes(trainer, store, exams, marks, parts.exams);
    },
    { prefix: '/class/trainer' },
  );

  const password = (await account.initialize()) ?? '';
  const endLti = lti && (await addLtiRoutes(app, store, overview, lti));

  const desks = new Desks(store, app.log, (seat, state) => {
    attempts
      .through(seat, state)
      .catch((error: unknown) =>
        app.log.warn({ err: error }, 'A result could not be verified and will be retried'),
      );
  });
  const sockets = new WebSocketServer({ noServer: true, maxPayload: 4 * LONGEST_MESSAGE });
  app.server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
    if (request.url === '/class/line')
      sockets.handleUpgrade(request, socket, head, (line) => desks.add(line));
    else socket.destroy();
  });

  const cleanUp = async () => {
    attempts.evictIdle();
    await store
      .removeOldClasses(Date.now())
      .catch((error: unknown) => app.log.error({ err: error }, 'Expired classes could not be deleted'));
  };
  await cleanUp();
  const cleaning = setInterval(() => void cleanUp(), CLEANUP_INTERVAL_MS);

  return {
    app,
    password,
    async close() {
      clearInterval(cleaning);
      sockets.close();
      for (const socket of sockets.clients) socket.terminate();
      await desks.close();
      await endLti?.();
      await app.close();
      await judge.close();
      await store.database.close();
    },
  };
}
