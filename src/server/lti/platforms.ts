import { z } from 'zod/mini';
import { err, ok, type Result } from '#kernel';

export const isWebAddress = (text: string): boolean =>
  URL.canParse(text) && /^https?:$/.test(new URL(text).protocol);

const name = z.string().check(z.minLength(1), z.maxLength(500));
export const webAddress = name.check(
  z.refine(isWebAddress, { error: 'must be a URL that starts with https:// or http://' }),
);

const platformSchema = z.strictObject({
  /** The platform's issuer identifier. */
  issuer: name,
  /** The client ID that the platform assigned to this tool. */
  clientId: name,
  /** Empty in a dynamic registration, which accepts every deployment of its client ID. */
  deployments: z.array(name).check(z.minLength(1)),
  /** The platform's authentication, access token and key set URLs. */
  login: webAddress,
  token: webAddress,
  keys: webAddress,
  /** The audience for access token requests, if it differs from the token URL. */
  audience: z.optional(name),
  /** Additional origins to which grades may be sent. */
  grades: z.optional(z.array(webAddress)),
});

/** The contents of `lti.json`. */
export const ltiSettingsSchema = z.strictObject({
  /** This server's public URL. */
  address: z.pipe(
    webAddress,
    z.transform((text) => new URL(text).href.replace(/\/*$/, '/')),
  ),
  platforms: z._default(z.array(platformSchema), []),
});

/** An LMS that can launch labs and exams. */
export type Platform = z.infer<typeof platformSchema>;
export type LtiSettings = z.infer<typeof ltiSettingsSchema>;

/** Parses `lti.json`. On failure, returns the first error and its location. */
export function parseLtiSettings(text: string): Result<LtiSettings, string> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    return err((error as Error).message);
  }
  const parsed = ltiSettingsSchema.safeParse(value);
  if (parsed.success) return ok(parsed.data);
  const [issue] = parsed.error.issues;
  return err(`${issue?.path.join('.') || 'the file'}: ${issue?.message}`);
}

/** Returns the tool URLs that an administrator registers with a platform. */
export const getToolUrls = ({ address }: Pick<LtiSettings, 'address'>) => ({
  login: `${address}lti/login`,
  launch: `${address}lti/launch`,
  keys: `${address}lti/keys`,
  /** Must be followed by an invitation key. */
  register: `${address}lti/register/`,
});

/** The lines that the server prints at startup. */
export function ltiStartupText(settings: LtiSettings): string {
  const { login, launch, keys } = getToolUrls(settings);
  return `
LTI 1.3 tool URLs (platforms in lti.json: ${settings.platforms.length}):
  login ${login}  launch ${launch}  keys ${keys}
  If a platform cannot reach the keys URL (Moodle blocks private addresses and unusual ports),
  paste the PEM public key from ${settings.address}lti/key.pem instead.
  To let an LMS register itself, run "npx cluster-room class lti-register".`;
}

/** Identifies a registration. One platform can register this tool under several client IDs. */
export const getRegistrationId = ({ issuer, clientId }: Pick<Platform, 'issuer' | 'clientId'>): string =>
  JSON.stringify([issuer, clientId]);

export const isMoodle = ({ token }: Platform): boolean =>
  new URL(token).pathname.endsWith('/mod/lti/token.php');

/** Origins of hosted Canvas, which has one login host but accepts grades on each institution's own host. */
const CANVAS_LOGIN = /^https:\/\/[\w.-]+\.(?:canvaslms|instructure)\.com$/;
const CANVAS_INSTITUTION = /^https:\/\/[\w.-]+\.instructure\.com$/;

/** Whether grades may be sent to a URL from a launch. The server contacts only registered hosts. */
export function isAllowedGradeUrl(platform: Platform, address: string): boolean {
  const { login, token, keys, grades = [] } = platform;
  if (!isWebAddress(address)) return false;
  const { origin } = new URL(address);
  if (CANVAS_LOGIN.test(new URL(login).origin) && CANVAS_INSTITUTION.test(origin)) return true;
  return [login, token, keys, ...grades].some((known) => new URL(known).origin === origin);
}
