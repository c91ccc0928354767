import { createHmac } from 'node:crypto';
import { decodeJwt, errors, type JWTPayload, jwtVerify } from 'jose';
import { z } from 'zod/mini';
import { constantTimeEquals } from '../secrets.ts';
import { describeError } from './call-platform.ts';
import type { LtiClient } from './lti-client.ts';
import { getRegistrationId, isWebAddress, type Platform } from './platforms.ts';
import { getLaunchRole, type LaunchRole } from './roles.ts';

/** The time allowed for signing in to the platform between login initiation and launch. */
export const LOGIN_TIMEOUT_MS = 10 * 60_000;
/** The permitted clock skew between the platform and this server, in seconds. */
const TOLERANCE_S = 60;

/** The reason that a launch or registration was rejected. The client has a localized message for each code. */
export type LaunchErrorCode =
  | 'old'
  | 'wrongBrowser'
  | 'malformed'
  | 'unknownPlatform'
  | 'wrongAudience'
  | 'wrongDeployment'
  | 'wrongKey'
  | 'platformAway'
  | 'noLearner'
  | 'noLevel'
  | 'noExam'
  | 'wrongRule'
  | 'examLocked'
  | 'notInstructor'
  | 'noLinks'
  | 'notFromPlatform'
  | 'notInvited'
  | 'registrationFailed';

/** A rejected launch. `remedy` tells the server administrator how to fix the problem. */
export class LaunchError extends Error {
  readonly problem: LaunchErrorCode;
  readonly remedy: string;

  constructor(problem: LaunchErrorCode, remedy = '') {
    super(problem);
    this.problem = problem;
    this.remedy = remedy;
  }
}

export const CLAIM = 'https://purl.imsglobal.org/spec/lti/claim/';
export const DEEP_LINKING_CLAIM = 'https://purl.imsglobal.org/spec/lti-dl/claim/';
const GRADES = 'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint';

/** An optional string. Values of any other type are treated as missing. */
const text = z.catch(z.optional(z.string()), undefined);

/** Some platforms send Boolean values as strings. */
const flag = (fallback: boolean) => z.catch(z.union([z.boolean(), z.stringbool()]), fallback);

const commonClaims = {
  nonce: z.string().check(z.minLength(1), z.maxLength(200)),
  version: z.literal('1.3.0'),
  deployment: z.string(),
  roles: z.catch(z.array(z.string()), []),
};

const linkSchema = z.object({
  ...commonClaims,
  type: z.literal('LtiResourceLinkRequest'),
  sub: text,
  name: text,
  given_name: text,
  family_name: text,
  link: z.object({ id: z.string(), title: text }),
  context: z.catch(z.nullable(z.object({ id: z.string().check(z.minLength(1)), title: text })), null),
  custom: z.catch(z.object({ level: text, exam: text, rule: text, review: text }), {}),
  grades: z.catch(z.object({ lineitem: text }), { lineitem: undefined }),
});

const deepLinkingSchema = z.object({
  ...commonClaims,
  type: z.literal('LtiDeepLinkingRequest'),
  request: z.object({
    deep_link_return_url: z.string().check(z.refine(isWebAddress)),
    accept_types: z.array(z.string()),
    accept_multiple: flag(false),
    accept_lineitem: flag(true),
    /** An opaque value that the response must repeat. */
    data: z.optional(z.unknown()),
  }),
});

const launchSchema = z.discriminatedUnion('type', [linkSchema, deepLinkingSchema]);

/** Adds short aliases for the namespaced LTI claims. */
const namedClaims = (payload: JWTPayload) => ({
  ...payload,
  type: payload[`${CLAIM}message_type`],
  version: payload[`${CLAIM}version`],
  deployment: payload[`${CLAIM}deployment_id`],
  roles: payload[`${CLAIM}roles`],
  link: payload[`${CLAIM}resource_link`],
  custom: payload[`${CLAIM}custom`],
  context: payload[`${CLAIM}context`],
  grades: payload[GRADES],
  request: payload[`${DEEP_LINKING_CLAIM}deep_linking_settings`],
});

interface VerifiedMessage {
  readonly client: LtiClient;
  readonly role: LaunchRole;
  readonly nonce: string;
  readonly deployment: string;
}

/** The verified launch of a link. `context` is the LMS course. A missing name or column is an empty string. */
export interface LinkLaunch
  extends VerifiedMessage,
    Pick<z.infer<typeof linkSchema>, 'type' | 'link' | 'context' | 'custom'> {
  readonly user: string;
  readonly name: string;
  /** The URL of the gradebook column. */
  readonly lineItem: string;
}

/** A verified request to select content for an LMS course. */
export type DeepLinkingLaunch = VerifiedMessage & Pick<z.infer<typeof deepLinkingSchema>, 'type' | 'request'>;

const signState = (secret: string, platform: Platform, nonce: string, until: string): string =>
  createHmac('sha256', secret)
    .update(JSON.stringify([getRegistrationId(platform), nonce, until]))
    .digest('base64url');

/**
 * Creates the signed, expiring `state` parameter for a login, so that the server need not store the login.
 */
export function createSignedLoginState(secret: string, platform: Platform, nonce: string): string {
  const until = String(Date.now() + LOGIN_TIMEOUT_MS);
  return `${until}.${signState(secret, platform, nonce, until)}`;
}

/** The log message for a launch that matches no registered platform. */
export function unregisteredPlatformMessage(issuer: unknown, clientId: unknown): string {
  const quote = (value: unknown) => JSON.stringify(value ?? '').slice(0, 200);
  return `A launch with issuer ${quote(issuer)} and client ID ${quote(clientId)} was rejected. If this is your platform, register it, or correct "issuer" and "clientId" in lti.json.`;
}

/** Decodes a token without verifying its signature. */
function decodeUnverified(token: string): JWTPayload {
  try {
    return decodeJwt(token);
  } catch {
    throw new LaunchError('malformed');
  }
}

/** Finds the registered platform that matches a token's issuer and audience. */
function findClient(clients: readonly LtiClient[], { iss, aud = [] }: JWTPayload): LtiClient {
  const ofIssuer = clients.filter(({ platform }) => platform.issuer === iss);
  if (ofIssuer.length === 0) throw new LaunchError('unknownPlatform', unregisteredPlatformMessage(iss, aud));
  const found = ofIssuer.find(({ platform }) => [aud].flat().includes(platform.clientId));
  if (found === undefined) throw new LaunchError('wrongAudience', unregisteredPlatformMessage(iss, aud));
  return found;
}

function problemOf(error: unknown): LaunchErrorCode {
  if (error instanceof errors.JWTExpired) return 'old';
  if (error instanceof errors.JWTClaimValidationFailed) return 'malformed';
  if (error instanceof errors.JWSSignatureVerificationFailed || error instanceof errors.JWKSNoMatchingKey)
    return 'wrongKey';
  const isInvalidToken =
    error instanceof errors.JWSInvalid ||
    error instanceof errors.JWTInvalid ||
    error instanceof errors.JOSEAlgNotAllowed;
  return isInvalidToken ? 'malformed' : 'platformAway';
}

/** Verifies that the platform signed the token for this tool, and returns its claims. */
async function verifyClaims({ platform, keys }: LtiClient, token: string): Promise<JWTPayload> {
  try {
    const { payload } = await jwtVerify(token, keys, {
      issuer: platform.issuer,
      audience: platform.clientId,
      algorithms: ['RS256'],
      requiredClaims: ['exp', 'iat'],
      clockTolerance: TOLERANCE_S,
    });
    return payload;
  } catch (error) {
    const problem = problemOf(error);
    const remedy = problem === 'old' ? 'Check the clocks of both servers' : 'Check "keys" in lti.json';
    throw new LaunchError(
      problem,
      `A launch could not be verified with the keys at ${platform.keys}: ${describeError(error)}. ${remedy}.`,
    );
  }
}

/**
 * Verifies a launch and returns its details. Throws a `LaunchError` unless the platform signed it for this
 * tool in response to a login that this server started.
 */
export async function verifyLaunch(
  clients: readonly LtiClient[],
  secret: string,
  { token, state }: { readonly token: string; readonly state: string },
): Promise<LinkLaunch | DeepLinkingLaunch> {
  const client = findClient(clients, decodeUnverified(token));
  const { platform } = client;
  const payload = await verifyClaims(client, token);
  if (Array.isArray(payload.aud) && payload.aud.length > 1 && payload['azp'] !== platform.clientId)
    throw new LaunchError('wrongAudience', unregisteredPlatformMessage(payload.iss, payload['azp']));
  const parsed = launchSchema.safeParse(namedClaims(payload));
  if (!parsed.success) throw new LaunchError('malformed');
  const claims = parsed.data;
  const { nonce, deployment } = claims;
  const [until = '', signature = ''] = state.split('.');
  if (!constantTimeEquals(signature, signState(secret, platform, nonce, until)) || Number(until) < Date.now())
    throw new LaunchError('old');
  if (platform.deployments.length > 0 && !platform.deployments.includes(deployment))
    throw new LaunchError(
      'wrongDeployment',
      `${platform.issuer} sent a launch from the unregistered deployment ${JSON.stringify(deployment.slice(0, 200))}. If it is yours, add it to "deployments" in lti.json.`,
    );
  const message = { client, nonce, deployment, role: getLaunchRole(claims.roles) };
  if (claims.type === 'LtiDeepLinkingRequest')
    return { ...message, type: claims.type, request: claims.request };
  const { type, sub = '', link, context, custom, grades } = claims;
  const { lineitem = '' } = grades;
  if (sub === '') throw new LaunchError('noLearner');
  return {
    ...message,
    type,
    link,
    context,
    custom,
    user: sub,
    name: claims.name ?? [claims.given_name, claims.family_name].filter(Boolean).join(' '),
    lineItem: URL.canParse(lineitem) ? lineitem : '',
  };
}
