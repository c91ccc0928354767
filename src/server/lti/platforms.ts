import { z } from 'zod/mini';
import { err, ok, type Result } from '#kernel';

const isWebAddress = (text: string): boolean =>
  URL.canParse(text) && /^https?:$/.test(new URL(text).protocol);

const name = z.string().check(z.minLength(1), z.maxLength(500));
const webAddress = name.check(
  z.refine(isWebAddress, { error: 'has to be an address with https:// or http://' }),
);

const platformSchema = z.strictObject({
  /** What the platform calls itself. */
  issuer: name,
  /** What it calls this tool. */
  clientId: name,
  deployments: z.array(name).check(z.minLength(1)),
  /** Its addresses: where learners are sent to log on, where a token is had, and where its keys are. */
  login: webAddress,
  token: webAddress,
  keys: webAddress,
  /** For whom a request for a token is meant, where that is not the address for it. */
  audience: z.optional(name),
  /** Where grades may go besides the hosts above. */
  grades: z.optional(z.array(webAddress)),
});

/** The contents of `lti.json`. */
export const ltiSettingsSchema = z.strictObject({
  /** Where browsers reach this server. */
  address: z.pipe(
    webAddress,
    z.transform((text) => new URL(text).href.replace(/\/*$/, '/')),
  ),
  platforms: z.array(platformSchema),
});

/** A learning platform that may launch levels here, as `lti.json` has it. */
export type Platform = z.infer<typeof platformSchema>;
export type LtiSettings = z.infer<typeof ltiSettingsSchema>;

/** Reads `lti.json`, or says what is wrong in it and where. */
export function readLtiSettings(text: string): Result<LtiSettings, string> {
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

/** Where the tool answers platforms: what has to be entered there. */
export const toolAddresses = ({ address }: Pick<LtiSettings, 'address'>) => ({
  login: `${address}lti/login`,
  launch: `${address}lti/launch`,
  keys: `${address}lti/keys`,
});

/** The lines that the server prints at startup. */
export function ltiStartupText(settings: LtiSettings): string {
  const { login, launch, keys } = toolAddresses(settings);
  return `
For learning platforms (LTI 1.3), ${settings.platforms.length} registered:
  login ${login}  launch ${launch}  keys ${keys}
  If a platform cannot reach the keys URL (Moodle blocks private addresses and unusual ports),
  paste the PEM public key from ${settings.address}lti/key.pem instead.`;
}

/** One platform may know this tool by several names. */
export const keyOf = ({ issuer, clientId }: Pick<Platform, 'issuer' | 'clientId'>): string =>
  JSON.stringify([issuer, clientId]);

/** Hosted Canvas has one login host for all institutions, but accepts grades on each institution's own host. */
const CANVAS_LOGIN = /^https:\/\/[\w.-]+\.(?:canvaslms|instructure)\.com$/;
const CANVAS_INSTITUTION = /^https:\/\/[\w.-]+\.instructure\.com$/;

/** Whether a grade may go there: a launch names the address, and the server calls no host that is not registered. */
export function takesGradesAt(platform: Platform, address: string): boolean {
  const { login, token, keys, grades = [] } = platform;
  if (!isWebAddress(address)) return false;
  const { origin } = new URL(address);
  if (CANVAS_LOGIN.test(new URL(login).origin) && CANVAS_INSTITUTION.test(origin)) return true;
  return [login, token, keys, ...grades].some((known) => new URL(known).origin === origin);
}
