import { createHash, randomBytes, randomInt, timingSafeEqual } from 'node:crypto';

/** Generates an unguessable 128-bit ID. */
export const newId = (): string => randomBytes(16).toString('base64url');

/** Only token hashes are stored, so that a copy of the database does not grant access to any seat. */
export const hashOfToken = (token: string): string => createHash('sha256').update(token).digest('base64url');

/** The exclusive upper bound for seeds, which keeps them short enough to read aloud. */
export const SEEDS = 1_000_000;

/** Generates a six-digit PIN. */
export const newPin = (): string => String(randomInt(1_000_000)).padStart(6, '0');

/** Letters and digits, excluding those that look alike. */
const CLEAR = 'abcdefghjkmnpqrstuvwxyz23456789';

const clearText = (length: number): string =>
  Array.from({ length }, () => CLEAR[randomInt(CLEAR.length)]).join('');

/** Generates a password that is easy to type, with 40 bits of entropy. */
export const newPassword = (): string => clearText(8);

/** Generates the code printed on a certificate, with 59 bits of entropy. */
export const newCode = (): string => clearText(12);

/** Compares two secrets in constant time. */
export function isSame(given: string, wanted: string): boolean {
  const [one, other] = [given, wanted].map((text) => createHash('sha256').update(text).digest());
  return one !== undefined && other !== undefined && timingSafeEqual(one, other);
}
