import type { FastifyInstance, FastifyReply } from 'fastify';
import { newId } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import { addLinkLaunchRoutes } from './admit-launch.ts';
import { BINDING_SCRIPT, BrowserBinding } from './browser-binding.ts';
import { addDeepLinkingRoutes } from './deep-linking.ts';
import { registerDynamically } from './dynamic-registration.ts';
import { GradePassback } from './grade-passback.ts';
import type { LtiContext } from './lti-context.ts';
import { LtiStore } from './lti-store.ts';
import { PlatformRegistry } from './platform-registry.ts';
import { getToolUrls, type LtiSettings } from './platforms.ts';
import { RegistrationStore } from './registration-store.ts';
import { loadToolKey } from './tool-key.ts';
import {
  createSignedLoginState,
  LaunchError,
  type LaunchErrorCode,
  LOGIN_TIMEOUT_MS,
  unregisteredPlatformMessage,
  verifyLaunch,
} from './verify-launch.ts';

export interface LtiOptions extends Pick<LtiContext, 'settings' | 'loadLevel'> {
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
  noExam: 404,
  wrongRule: 400,
  examLocked: 403,
  notInstructor: 403,
  noLinks: 400,
  notFromPlatform: 400,
  notInvited: 403,
  registrationFailed: 502,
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
async function logIn({ settings, secret, platforms }: LtiContext, fields: Fields, reply: FastifyReply) {
  const { iss, client_id: clientId, login_hint: hint, lti_message_hint: messageHint } = fields;
  const found = (await platforms.clients()).find(
    ({ platform }) => platform.issuer === iss && (clientId === undefined || platform.clientId === clientId),
  )?.platform;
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
  services: ServerServices,
  { settings, loadLevel, onWarning = (text) => app.log.warn(text) }: LtiOptions,
): Promise<() => Promise<void>> {
  const { store } = services;
  const lti = new LtiStore(store.database);
  const key = await loadToolKey(store);
  const secret = await store.getOrCreateSetting('secret', newId);
  const registrations = new RegistrationStore(store.database);
  const platforms = new PlatformRegistry(settings.platforms, registrations, key);
  const binding = new BrowserBinding(settings.address);
  const warn = withoutRepeats(onWarning);
  const context = { services, settings, lti, platforms, secret, loadLevel, warn };
  const grades = new GradePassback(context);
  const admitToLink = addLinkLaunchRoutes(app, context);
  const admitToPicker = addDeepLinkingRoutes(app, context);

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
    tool.get('/lti/login', async ({ query }, reply) => logIn(context, fieldsOf(query), reply));
    tool.post('/lti/login', async ({ body }, reply) => logIn(context, fieldsOf(body), reply));
    tool.get<{ Params: { readonly key: string } }>('/lti/register/:key', async ({ params, query }, reply) => {
      await registerDynamically(settings, registrations, params.key, fieldsOf(query));
      return reply.redirect(`${settings.address}#/class?registered`, 303);
    });
    // Reloading the page sends a GET request without the platform's launch data.
    tool.get('/lti/launch', async () => {
      throw new LaunchError('old');
    });
    tool.post('/lti/launch', async ({ body }, reply) => {
      const { id_token: token = '', state = '', proof } = fieldsOf(body);
      const launch = await verifyLaunch(await platforms.clients(), secret, { token, state });
      const verdict = binding.verify(reply, launch.nonce, proof);
      if (verdict === 'ask') return binding.ask(reply, launch.nonce, { id_token: token, state });
      if (verdict === 'invalid') {
        const remedy = `If this affects all users, check that the platform's login URL is ${getToolUrls(settings).login}.`;
        throw new LaunchError(
          'wrongBrowser',
          `A launch came from a browser that did not start it. ${remedy}`,
        );
      }
      // biome-ignore lint/correctness/useHookAtTopLevel: this is a store method, not a React hook
      if (!(await lti.useNonce(launch.nonce, Date.now() + LOGIN_TIMEOUT_MS))) throw new LaunchError('old');
      const page = launch.type === 'LtiDeepLinkingRequest' ? admitToPicker(launch) : admitToLink(launch);
      return reply.redirect(settings.address + (await page), 303);
    });
  });

  return () => grades.close();
}
