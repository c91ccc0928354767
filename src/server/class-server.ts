import type { IncomingMessage, ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { FastifyBaseLogger, FastifyInstance } from 'fastify';
import { WebSocketServer } from 'ws';
import { publicRoutes } from '#api';
import { getLabActivity, isGradableAttempt, MAX_CLIENT_MESSAGE_LENGTH } from '#classroom';
import { restrictToInstructors } from './accounts/access-control.ts';
import { addAccountRoutes, addSignInRoutes } from './accounts/account-routes.ts';
import { InstructorAccounts } from './accounts/instructor-accounts.ts';
import { addAdmissionRoutes } from './admission/admission-routes.ts';
import { addArchiveRoutes } from './archive/archive-routes.ts';
import { type SnapshotOptions, SnapshotService } from './backup/snapshot-service.ts';
import { addClassRoutes, addSeatManagementRoutes } from './classes/instructor-routes.ts';
import type { LevelProvider } from './classes/level-provider.ts';
import { addLevelRoutes } from './classes/level-routes.ts';
import { deleteExpiredClasses } from './classes/retention.ts';
import { addRetentionRoutes } from './classes/retention-routes.ts';
import { addCourseRoutes, addTraineeCourseRoutes } from './course/course-routes.ts';
import { CourseService } from './course/course-service.ts';
import { addGradingRoutes } from './course/grading-routes.ts';
import type { QuizSource } from './course/quiz.ts';
import { addOwnResultRoute, addResultsRoute } from './course/result-routes.ts';
import { addScormRoute, type ScormPackager } from './course/scorm-route.ts';
import { DeskSocketServer } from './desk/desk-socket-server.ts';
import { addTraineeSeatRoutes } from './desk/seat-routes.ts';
import { addCandidateRoutes } from './exam/candidate-routes.ts';
import { addCertificateRoutes } from './exam/certificate-routes.ts';
import { ExamGrader } from './exam/exam-grader.ts';
import { addExamSessionRoutes } from './exam/exam-session-routes.ts';
import { ExamStore } from './exam/exam-store.ts';
import { HostedExamService } from './exam/hosted-exam-service.ts';
import { loadSigningKey } from './exam/signing.ts';
import { eraseTrainee } from './history/erase.ts';
import { addHistoryRoutes } from './history/history-routes.ts';
import { addRoute } from './http/add-route.ts';
import { GuessRateLimiter } from './http/guess-rate-limiter.ts';
import { addHealthRoute } from './http/health.ts';
import { createHttpApp, type HttpOptions } from './http/http-app.ts';
import { AttemptVerifier } from './lab/attempt-verifier.ts';
import { addCommandRoutes } from './lab/command-routes.ts';
import { ClassOverviewService } from './lab/overview.ts';
import { addGradeDeliveryRoutes } from './lti/delivery-routes.ts';
import { addLtiRoutes, type LtiOptions } from './lti/lti-routes.ts';
import type { NetworkInterfaces } from './network/adapters.ts';
import { addAddressRoutes, ServerAddresses } from './network/server-addresses.ts';
import { addSignInPolicy } from './network/sign-in-policy.ts';
import type { ServerServices } from './services.ts';
import type { StallMonitor } from './stall-monitor.ts';
import type { ClassStore } from './store/class-store.ts';
import { DetachedRows } from './store/detached-rows.ts';
import type { DatabaseDamagedError } from './store/storage-error.ts';
import { addLineupRoutes } from './team/lineup-routes.ts';
import { addTeamRoutes } from './team/team-routes.ts';
import { AttemptAnalyzer } from './verifier/attempt-analyzer.ts';
import type { VerifierProcess } from './verifier/verifier-process.ts';
import { addPollRoutes } from './votes/poll-routes.ts';

export interface ClassServerOptions extends HttpOptions {
  readonly store: ClassStore;
  readonly verifier: VerifierProcess;
  /** Serves the built game. */
  readonly serveFile: (request: IncomingMessage, response: ServerResponse) => void;
  readonly levels: LevelProvider;
  readonly exams: QuizSource;
  readonly createScormPackage: ScormPackager;
  /** Returns the wall-clock time in ms. Used for exam timing. */
  readonly now?: () => number;
  /** Keeps work from being late because the server was stalled. The server must have its own process. */
  readonly stalls?: Pick<StallMonitor, 'getDelay'>;
  /** How long a request waits for designs and years before it reports their results as pending. */
  readonly verificationWaitMs?: number;
  /** Absent if the server has no data folder. */
  readonly snapshots?: SnapshotOptions;
  /** Deletes courses, classes and exam sessions when they expire. By default, only a person deletes them. */
  readonly deleteExpired?: boolean | undefined;
  /** Enables LTI launches from the configured platforms. */
  readonly lti?: LtiOptions | null;
  /** Lets instructors sign in over plain HTTP from other computers. */
  readonly allowHttpSignIn?: boolean | undefined;
  readonly getNetworkInterfaces?: () => NetworkInterfaces;
}

export interface ClassServer {
  readonly app: FastifyInstance;
  /** The administrator's password, if it was generated or first hashed at this startup. Otherwise empty. */
  readonly password: string;
  /** The damage that was found at startup. The undamaged classes keep working. */
  readonly damage: DatabaseDamagedError | null;
  readonly addresses: ServerAddresses;
  close(): Promise<void>;
}

const CLEANUP_INTERVAL_MS = 10 * 60_000;

/** Creates the class server, which serves the game, the HTTP API and the desks' WebSockets on one port. */
export async function createClassServer(options: ClassServerOptions): Promise<ClassServer> {
  const { store, verifier, serveFile, lti } = options;
  const app = createHttpApp(options);
  const services = await createServices(options, app.log);
  const { accounts, attempts, snapshots } = services;
  app.addHook('onError', async (_request, _reply, error) => snapshots.report(error));
  app.setNotFoundHandler((request, reply) => {
    reply.hijack();
    serveFile(request.raw, reply.raw);
  });
  const getBinding = () => app.server.address() as AddressInfo;
  const addresses = new ServerAddresses(
    store.db,
    getBinding,
    options.getNetworkInterfaces ?? networkInterfaces,
  );
  addSignInPolicy(app, addresses, options.allowHttpSignIn === true);
  await addApiRoutes(app, services, addresses, options);
  const password = (await accounts.initialize()) ?? '';
  const stopLti = lti && (await addLtiRoutes(app, services, lti));

  const desks = new DeskSocketServer(services, app.log, (seat, state) => {
    attempts
      .verifyThrough(seat, state)
      .catch((error: unknown) =>
        app.log.warn({ err: error }, 'A result could not be verified and will be retried'),
      );
  });
  const sockets = new WebSocketServer({ noServer: true, maxPayload: 4 * MAX_CLIENT_MESSAGE_LENGTH });
  app.server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
    if (request.url === '/class/line')
      sockets.handleUpgrade(request, socket, head, (webSocket) => desks.add(webSocket));
    else socket.destroy();
  });

  await snapshots.start();
  const cleaning = await startCleanup(app, services, options);

  return {
    app,
    password,
    damage: await snapshots.findDamage(),
    addresses,
    async close() {
      clearInterval(cleaning);
      sockets.close();
      for (const socket of sockets.clients) socket.terminate();
      await desks.close();
      await stopLti?.();
      await app.close();
      await attempts.close();
      await services.analyzer.close();
      await verifier.close();
      await snapshots.close();
      await store.database.close();
    },
  };
}

async function createServices(options: ClassServerOptions, log: FastifyBaseLogger): Promise<ServerServices> {
  const { store, verifier, levels, exams: examSource, now = Date.now, stalls } = options;
  const analyzer = new AttemptAnalyzer(store, verifier.createBackgroundProcess(), log);
  const attempts = new AttemptVerifier(store, verifier, log, {
    waitMs: options.verificationWaitMs,
    onFinalized(seat, result) {
      if (getLabActivity(seat.class).score === 'downtime' && isGradableAttempt(result))
        analyzer.enqueue({ seat: seat.id, result });
    },
  });
  const exams = new HostedExamService(new ExamStore(store.database), now);
  const signingKey = await loadSigningKey(store);
  return {
    store,
    snapshots: new SnapshotService(store.database, log, options.snapshots, (request) =>
      eraseTrainee(store, log, request),
    ),
    attempts,
    analyzer,
    exams,
    examSource,
    levels,
    signingKey,
    getDelay: () => stalls?.getDelay() ?? 0,
    accounts: new InstructorAccounts(store.database),
    overview: new ClassOverviewService(store, verifier, attempts),
    grader: new ExamGrader(exams, verifier, signingKey, log),
    courses: await CourseService.open({ store, exams, examSource, levels }, attempts.yearProcess),
  };
}

async function addApiRoutes(
  app: FastifyInstance,
  services: ServerServices,
  addresses: ServerAddresses,
  options: ClassServerOptions,
): Promise<void> {
  const { store, accounts, exams, examSource, grader, signingKey: key } = services;
  const passwordGuesses = new GuessRateLimiter();
  addRoute(app, publicRoutes.getAbout, async () => ({
    classServer: 1,
    deletesExpired: options.deleteExpired === true,
  }));
  addHealthRoute(app, services);
  addSignInRoutes(app, accounts, passwordGuesses);
  addTraineeSeatRoutes(app, services);
  addTeamRoutes(app, services);
  addTraineeCourseRoutes(app, services);
  addOwnResultRoute(app, services);
  addCandidateRoutes(app, services);
  addCertificateRoutes(app, store, { exams, marks: grader, key });
  await app.register(async (instructor) => {
    restrictToInstructors(instructor, accounts, store);
    addAccountRoutes(instructor, accounts, passwordGuesses);
    addCommandRoutes(instructor, store);
    addLevelRoutes(instructor, services);
    addClassRoutes(instructor, services);
    addAdmissionRoutes(instructor, services);
    addAddressRoutes(instructor, addresses);
    addSeatManagementRoutes(instructor, store);
    addHistoryRoutes(instructor, services);
    addLineupRoutes(instructor, services);
    addCourseRoutes(instructor, services);
    addScormRoute(instructor, services, options.createScormPackage);
    addGradingRoutes(instructor, services);
    addResultsRoute(instructor, services);
    addPollRoutes(instructor, services);
    addGradeDeliveryRoutes(instructor, store);
    addRetentionRoutes(instructor, services);
    addArchiveRoutes(instructor, services);
    addExamSessionRoutes(instructor, store, exams, grader, examSource);
  });
}

/** Completes interrupted tasks and renews the snapshot, now and then periodically. Returns the timer. */
async function startCleanup(
  { log }: FastifyInstance,
  { store, attempts, analyzer, snapshots }: ServerServices,
  { deleteExpired }: ClassServerOptions,
) {
  const cleanUp = async () => {
    attempts.evictIdle();
    analyzer.evictIdle();
    const renewing = snapshots.renewIfDue();
    try {
      await DetachedRows.cleanUp(store.database);
      if (!deleteExpired) return;
      // The snapshot is the way back from a wrong clock, and a damaged course hides which activities are its own.
      await renewing;
      if ((await snapshots.findDamage()) === null) await deleteExpiredClasses(store, log, Date.now());
    } catch (error) {
      log.error({ err: error }, 'The periodic cleanup failed');
    }
  };
  await cleanUp();
  return setInterval(() => void cleanUp(), CLEANUP_INTERVAL_MS);
}
