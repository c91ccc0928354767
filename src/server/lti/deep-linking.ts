import type { FastifyInstance, FastifyRequest } from 'fastify';
import { type LtiSelection, ltiRoutes } from '#api';
import { getTitlesByLanguage } from '../classes/new-class.ts';
import { addRoute } from '../http/add-route.ts';
import { getBearerToken, HttpError } from '../http/requests.ts';
import { newId } from '../secrets.ts';
import { describeError } from './call-platform.ts';
import type { LtiContext } from './lti-context.ts';
import { getRegistrationId, getToolUrls, isMoodle } from './platforms.ts';
import { Tickets } from './tickets.ts';
import { CLAIM, DEEP_LINKING_CLAIM, type DeepLinkingLaunch, LaunchError } from './verify-launch.ts';

const PICKER_LIFETIME_MS = 3_600_000;

type PickerRequest = Pick<DeepLinkingLaunch, 'deployment' | 'request'> & { readonly registration: string };

/** Returns the title and custom parameters of each selected link. */
function describeLinks(
  { loadLevel, services }: LtiContext,
  { items, rule, holdReview, language }: LtiSelection,
) {
  const exams = items.some(({ kind }) => kind === 'exam') ? services.examSource.exams() : [];
  return items.map(({ kind, id }) => {
    const texts = kind === 'exam' ? exams.find((exam) => exam.id === id)?.text : loadLevel(id)?.texts;
    if (texts === undefined) throw new HttpError(404, kind === 'exam' ? 'noExam' : 'noLevel', id);
    const titles = getTitlesByLanguage(texts);
    return {
      title: titles[language] ?? titles['en'] ?? Object.values(titles)[0] ?? id,
      custom: kind === 'exam' ? { exam: id, review: holdReview ? 'held' : 'immediate' } : { level: id, rule },
    };
  });
}

/**
 * Adds the routes behind the activity picker of LTI Deep Linking. Returns a function that admits a verified
 * request and returns the picker's address.
 */
export function addDeepLinkingRoutes(
  app: FastifyInstance,
  context: LtiContext,
): (launch: DeepLinkingLaunch) => Promise<string> {
  const { settings, secret, platforms, services, loadLevel, warn } = context;
  const tickets = new Tickets<PickerRequest>(secret, 'picker', PICKER_LIFETIME_MS);
  const authorize = async (request: FastifyRequest) => {
    const ticket = await tickets.read(getBearerToken(request));
    const clients = await platforms.clients();
    const client = clients.find(({ platform }) => getRegistrationId(platform) === ticket.registration);
    if (client === undefined) throw new HttpError(401, 'launchExpired');
    return { ...ticket, client };
  };

  // The game already contains the index of built-in levels.
  addRoute(app, ltiRoutes.getCatalog, async ({ request }) => ({
    acceptsMultiple: (await authorize(request)).request.accept_multiple,
    customLevels: services.levels.ids().flatMap((id) => {
      const level = loadLevel(id);
      return level === null ? [] : [{ id, titles: getTitlesByLanguage(level.texts) }];
    }),
    exams: services.examSource.exams().map(({ id, minutes, text }) => ({ id, minutes, text })),
  }));

  addRoute(app, ltiRoutes.select, async ({ request, readBody }) => {
    const { client, deployment, request: picker } = await authorize(request);
    const selection = readBody();
    if (selection.items.length > 1 && !picker.accept_multiple)
      throw new HttpError(400, 'malformed', 'items: The platform accepts only one item');
    const items = describeLinks(context, selection).map(({ title, custom }) => ({
      type: 'ltiResourceLink',
      title,
      custom,
      // Moodle detaches a link that has its own URL from the tool, and then guesses the tool from that URL.
      ...(isMoodle(client.platform) ? {} : { url: getToolUrls(settings).launch }),
      ...(picker.accept_lineitem ? { lineItem: { label: title, scoreMaximum: 100 } } : {}),
    }));
    const jwt = await client.sign({
      aud: client.platform.issuer,
      nonce: newId(),
      [`${CLAIM}message_type`]: 'LtiDeepLinkingResponse',
      [`${CLAIM}version`]: '1.3.0',
      [`${CLAIM}deployment_id`]: deployment,
      [`${DEEP_LINKING_CLAIM}content_items`]: items,
      [`${DEEP_LINKING_CLAIM}data`]: picker.data,
    });
    return { returnUrl: picker.deep_link_return_url, jwt };
  });

  return async ({ client, role, deployment, request }) => {
    if (role === 'learner') throw new LaunchError('notInstructor');
    if (!request.accept_types.includes('ltiResourceLink')) throw new LaunchError('noLinks');
    const registration = getRegistrationId(client.platform);
    const page = `#/class?picker=${await tickets.issue({ registration, deployment, request })}`;
    // A platform that cannot get this server's key would reject the selection with an obscure error.
    try {
      await client.requestToken();
      return page;
    } catch (error) {
      warn(`${client.platform.issuer} does not authorize this server: ${describeError(error)}.`);
      return `${page}&grades=noToken`;
    }
  };
}
