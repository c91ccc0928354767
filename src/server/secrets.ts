import { createHash, randomBytes, randomInt, timingSafeEqual } from 'node:crypto';

/** Generates an unguessable 128-bit ID. */
export const newId = (): string => randomBytes(16).toString('base64url');

/** Hashes a token with SHA-256. Only hashes are stored, so that a copy of the database grants no access. */
export const hashToken = (token: string): string => createHash('sha256').update(token).digest('base64url');

/** The exclusive upper bound for seeds, which keeps them short enough to read aloud. */
export const SEED_UPPER_BOUND = 1_000_000;

/** Derives an unsigned 32-bit seed from a secret value. */
export const deriveSeed = (secret: string): number =>
  createHash('sha256').update(secret).digest().readUInt32BE();

/** Generates a six-digit PIN. */
export const newPin = (): string => String(randomInt(1_000_000)).padStart(6, '0');

/** Letters and digits, excluding those that look alike. */
const UNAMBIGUOUS_CHARS = 'abcdefghjkmnpqrstuvwxyz23456789';

const randomText = (length: number): string =>
  Array.from({ length }, () => UNAMBIGUOUS_CHARS[randomInt(UNAMBIGUOUS_CHARS.length)]).join('');

/** Generates a password that is easy to type, with 40 bits of entropy. */
export const newPassword = (): string => randomText(8);

/** Derives a password like that of `newPassword` from a secret value. */
export const derivePassword = (secret: string): string =>
  Array.from(
    createHash('sha256').update(secret).digest().subarray(0, 8),
    (byte) => UNAMBIGUOUS_CHARS[byte % UNAMBIGUOUS_CHARS.length],
  ).join('');

/** Generates the code printed on a certificate, with 59 bits of entropy. */
export const newVerificationCode = (): string => randomText(12);

/** Compares two secrets in constant time. */
export function constantTimeEquals(actual: string, expected: string): boolean {
  const [one, other] = [actual, expected].map((text) => createHash('sha256').update(text).digest());
  return one !== undefined && other !== undefined && timingSafeEqual(one, other);
}
