import type { FastifyInstance, FastifyReply } from 'fastify';
import type { CompiledLevel } from '#levels';
import { newId } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import { assignLtiSeat, deriveLtiSeatId, getOrCreateLtiClass } from './assign-seat.ts';
import { BINDING_SCRIPT, BrowserBinding } from './browser-binding.ts';
import { GradePassback } from './grade-passback.ts';
import { findGradePassbackProblem } from './grade-setup.ts';
import { LtiClient } from './lti-client.ts';
import { LtiStore } from './lti-store.ts';
import { getToolUrls, type LtiSettings } from './platforms.ts';
import { loadToolKey } from './tool-key.ts';
import {
  createSignedLoginState,
  LaunchError,
  type LaunchErrorCode,
  LOGIN_TIMEOUT_MS,
  unregisteredPlatformMessage,
  type VerifiedLaunch,
  verifyLaunch,
} from './verify-launch.ts';

export interface LtiOptions {
  readonly settings: LtiSettings;
  /** Loads the level that a link specifies. Returns null if the ID is unknown. */
  readonly loadLevel: (id: string) => CompiledLevel | null;
  /** Receives warnings for the administrator instead of the server log. */
  readonly onWarning?: (text: string) => void;
}

const statusOf: Readonly<Record<LaunchErrorCode, number>> = {
  old: 401,
  wrongBrowser: 401,
  malformed: 400,
  unknownPlatform: 403,
  wrongAudience: 403,
  wrongDeployment: 403,
  wrongKey: 401,
  platformAway: 502,
  noLearner: 400,
  noLevel: 404,
};

/** A request's query parameters or form fields. */
type Fields = Readonly<Record<string, string | undefined>>;

const fieldsOf = (value: unknown): Fields =>
  Object.fromEntries(
    Object.entries((value ?? {}) as object).filter(([, field]) => typeof field === 'string'),
  );

const REPEAT_WARNING_MS = 60_000;

/**
 * Wraps `warn` to drop repeats of the last warning for a minute. A whole class often has the same problem.
 */
function withoutRepeats(warn: (text: string) => void): (text: string) => void {
  let last = { text: '', until: 0 };
  return (text) => {
    if (text === last.text && Date.now() < last.until) return;
    last = { text, until: Date.now() + REPEAT_WARNING_MS };
    warn(text);
  };
}

/** Answers a login initiation with an OpenID Connect authentication request. */
function logIn(settings: LtiSettings, secret: string, fields: Fields, reply: FastifyReply): FastifyReply {
  const { iss, client_id: clientId, login_hint: hint, lti_message_hint: messageHint } = fields;
  const found = settings.platforms.find(
    (platform) => platform.issuer === iss && (clientId === undefined || platform.clientId === clientId),
  );
  if (found === undefined)
    throw new LaunchError('unknownPlatform', unregisteredPlatformMessage(iss, clientId));
  if (hint === undefined) throw new LaunchError('malformed');
  return new BrowserBinding(settings.address).start(reply, (nonce) => {
    const address = new URL(found.login);
    const parameters = {
      scope: 'openid',
      response_type: 'id_token',
      response_mode: 'form_post',
      prompt: 'none',
      client_id: found.clientId,
      redirect_uri: getToolUrls(settings).launch,
      login_hint: hint,
      ...(messageHint === undefined ? {} : { lti_message_hint: messageHint }),
      nonce,
      state: createSignedLoginState(secret, found, nonce),
    };
    for (const [name, text] of Object.entries(parameters)) address.searchParams.set(name, text);
    return address.href;
  });
}

/** Forwards to the game's page that explains the problem in the user's language. */
function sendProblem(reply: FastifyReply, { address }: LtiSettings, problem: LaunchErrorCode): FastifyReply {
  const page = `${address}#/class?problem=${problem}`;
  return reply
    .code(statusOf[problem])
    .type('text/html; charset=utf-8')
    .send(`<!doctype html><title>Cluster Room</title><meta http-equiv="refresh" content="0; url=${page}">`);
}

/** Adds the LTI endpoints and starts sending grades. Returns a function that stops sending. */
export async function addLtiRoutes(
  app: FastifyInstance,
  { store, overview }: Pick<ServerServices, 'store' | 'overview'>,
  { settings, loadLevel, onWarning = (text) => app.log.warn(text) }: LtiOptions,
): Promise<() => Promise<void>> {
  const lti = await LtiStore.open(store.database);
  const key = await loadToolKey(store);
  const secret = await store.getOrCreateSetting('secret', newId);
  const clients = settings.platforms.map((platform) => new LtiClient(platform, key));
  const binding = new BrowserBinding(settings.address);
  const warn = withoutRepeats(onWarning);
  const grades = new GradePassback(clients, { store, lti, overview }, warn);

  /** Admits a verified launch and returns where to redirect it: a learner's seat or the instructor's page. */
  const admit = async (launch: VerifiedLaunch): Promise<string> => {
    // biome-ignore lint/correctness/useHookAtTopLevel: this is a store method, not a React hook
    if (!(await lti.useNonce(launch.nonce, Date.now() + LOGIN_TIMEOUT_MS))) throw new LaunchError('old');
    const classRecord = await getOrCreateLtiClass({ store, lti, secret }, loadLevel, launch);
    const problem = await findGradePassbackProblem(launch);
    if (problem !== null) warn(problem.logMessage);
    if (launch.isLearner) {
      const seat = await assignLtiSeat({ store, lti, secret }, classRecord, launch);
      return `#/class/${seat.pin}?seat=${seat.token}`;
    }
    await lti.instructorLaunched(classRecord.id, deriveLtiSeatId(classRecord, launch));
    grades.retryNow();
    const { code = 'ready', detail = '' } = problem ?? {};
    return `#/class?${new URLSearchParams({ instructor: classRecord.id, level: launch.level, grades: code, detail })}`;
  };

  await app.register(async (tool) => {
    tool.addContentTypeParser(
      'application/x-www-form-urlencoded',
      { parseAs: 'string' },
      async (_request: unknown, body: string | Buffer) =>
        Object.fromEntries(new URLSearchParams(String(body))),
    );
    tool.setErrorHandler((error, _request, reply) => {
      if (!(error instanceof LaunchError)) throw error;
      if (error.remedy !== '') warn(error.remedy);
      return sendProblem(reply, settings, error.problem);
    });
    tool.get('/lti/keys', async () => ({ keys: [key.open] }));
    tool.get('/lti/key.pem', async () => key.pem);
    tool.get('/lti/binding.js', (_request, reply) => reply.type('text/javascript').send(BINDING_SCRIPT));
    tool.get('/lti/login', async ({ query }, reply) => logIn(settings, secret, fieldsOf(query), reply));
    tool.post('/lti/login', async ({ body }, reply) => logIn(settings, secret, fieldsOf(body), reply));
    // Reloading the page sends a GET request without the platform's launch data.
    tool.get('/lti/launch', async () => {
      throw new LaunchError('old');
    });
    tool.post('/lti/launch', async ({ body }, reply) => {
      const { id_token: token = '', state = '', proof } = fieldsOf(body);
      const launch = await verifyLaunch(clients, secret, { token, state });
      const verdict = binding.verify(reply, launch.nonce, proof);
      if (verdict === 'ask') return binding.ask(reply, launch.nonce, { id_token: token, state });
      if (verdict === 'invalid') {
        const remedy = `If this affects all users, check that the platform's login URL is ${getToolUrls(settings).login}.`;
        throw new LaunchError(
          'wrongBrowser',
          `A launch came from a browser that did not start it. ${remedy}`,
        );
      }
      return reply.redirect(settings.address + (await admit(launch)), 303);
    });
  });

  return () => grades.close();
}
