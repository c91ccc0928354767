import { z } from 'zod/mini';
import { callPlatform, describeError, describeResponse } from './call-platform.ts';
import { SCORE_SCOPE } from './lti-client.ts';
import { getToolUrls, type LtiSettings, type Platform, webAddress } from './platforms.ts';
import type { RegistrationStore } from './registration-store.ts';
import { LaunchError } from './verify-launch.ts';

const TOOL_NAME = 'Cluster Room';

const configurationSchema = z.object({
  issuer: webAddress,
  authorization_endpoint: webAddress,
  token_endpoint: webAddress,
  jwks_uri: webAddress,
  registration_endpoint: webAddress,
  authorization_server: z.optional(z.string()),
  'https://purl.imsglobal.org/spec/lti-platform-configuration': z.optional(
    z.object({ product_family_code: z.optional(z.string()) }),
  ),
});

const registrationSchema = z.object({ client_id: z.string().check(z.minLength(1), z.maxLength(500)) });

/** Whether a configuration URL consists of the issuer and a path, which proves that the issuer controls it. */
export function isIssuersConfiguration(issuer: string, configurationUrl: string): boolean {
  if (/[?#]/.test(issuer) || configurationUrl.includes('#')) return false;
  const [base, url] = [new URL(issuer), new URL(configurationUrl)];
  return url.origin === base.origin && url.pathname.startsWith(base.pathname.replace(/\/?$/, '/'));
}

function describeTool(settings: LtiSettings, isCanvas: boolean): object {
  const { login, launch, keys } = getToolUrls(settings);
  const picker = { type: 'LtiDeepLinkingRequest', target_link_uri: launch, label: TOOL_NAME };
  const canvasPlacements = ['assignment_selection', 'link_selection', 'module_index_menu_modal'];
  return {
    application_type: 'web',
    response_types: ['id_token'],
    grant_types: ['implicit', 'client_credentials'],
    token_endpoint_auth_method: 'private_key_jwt',
    client_name: TOOL_NAME,
    initiate_login_uri: login,
    redirect_uris: [launch],
    jwks_uri: keys,
    scope: SCORE_SCOPE,
    'https://purl.imsglobal.org/spec/lti-tool-configuration': {
      domain: new URL(launch).host,
      target_link_uri: launch,
      claims: ['iss', 'sub', 'name', 'given_name', 'family_name'],
      messages: [isCanvas ? { ...picker, placements: canvasPlacements } : picker],
      ...(isCanvas ? { 'https://canvas.instructure.com/lti/privacy_level': 'name_only' } : {}),
    },
  };
}

/** Gets JSON from a platform or, if there is a body, posts it. */
async function request<T>(url: string, token: string, schema: z.ZodMiniType<T>, body?: object): Promise<T> {
  const headers = {
    accept: 'application/json',
    ...(token === '' ? {} : { authorization: `Bearer ${token}` }),
    ...(body === undefined ? {} : { 'content-type': 'application/json' }),
  };
  const sent = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) };
  const response = await callPlatform(url, { headers, ...sent });
  if (!response.ok) throw new Error(await describeResponse(response, token));
  const parsed = schema.safeParse(await response.json().catch(() => null));
  if (parsed.success) return parsed.data;
  throw new Error(`The response has no valid ${parsed.error.issues[0]?.path.join('.') || 'JSON object'}`);
}

async function registerTool(settings: LtiSettings, url: string, token: string): Promise<Platform> {
  const requireHttps = (...urls: readonly string[]) => {
    if (settings.address.startsWith('https:') && urls.some((one) => new URL(one).protocol !== 'https:'))
      throw new Error('The platform must use HTTPS because this server does');
  };
  requireHttps(url);
  const configuration = await request(url, token, configurationSchema);
  const { issuer, registration_endpoint: endpoint, authorization_server: audience } = configuration;
  if (!isIssuersConfiguration(issuer, url))
    throw new Error(`The configuration URL does not belong to the issuer ${JSON.stringify(issuer)}`);
  const urls = {
    login: configuration.authorization_endpoint,
    token: configuration.token_endpoint,
    keys: configuration.jwks_uri,
  };
  requireHttps(endpoint, ...Object.values(urls));
  const isCanvas =
    configuration['https://purl.imsglobal.org/spec/lti-platform-configuration']?.product_family_code ===
    'canvas';
  const tool = describeTool(settings, isCanvas);
  const { client_id: clientId } = await request(endpoint, token, registrationSchema, tool);
  // Canvas names a bare host as its authorization server, but accepts its token URL as the audience.
  return { issuer, clientId, deployments: [], ...urls, ...(audience && !isCanvas && { audience }) };
}

/**
 * Handles a platform's request for LTI Dynamic Registration. No URL is fetched unless `key` is a valid
 * invitation from the server administrator.
 */
export async function registerDynamically(
  settings: LtiSettings,
  registrations: RegistrationStore,
  key: string,
  query: Readonly<Record<string, string | undefined>>,
): Promise<void> {
  const { openid_configuration: url = '', registration_token: token = '' } = query;
  if (!webAddress.safeParse(url.split('?')[0]).success) throw new LaunchError('notFromPlatform');
  const isInvited = await registrations.redeemInvitation(key, async () => {
    const platform = await registerTool(settings, url, token).catch((error: unknown) => {
      const remedy = `The registration with ${new URL(url).origin} failed: ${describeError(error)}.`;
      throw new LaunchError('registrationFailed', remedy);
    });
    await registrations.save(platform);
  });
  if (!isInvited) throw new LaunchError('notInvited');
}
