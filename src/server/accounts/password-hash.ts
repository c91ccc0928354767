import { randomBytes, scrypt } from 'node:crypto';
import { constantTimeEquals } from '../secrets.ts';

const SCRYPT_COST = { N: 2 ** 14, r: 8, p: 5 };

interface PasswordHash {
  readonly cost: typeof SCRYPT_COST;
  readonly salt: string;
  readonly hash: string;
  /** Whether letter case is ignored. True for generated passwords, which are typed from a screen. */
  readonly ignoreCase: boolean;
}

function derive(password: string, { cost, salt, ignoreCase }: Omit<PasswordHash, 'hash'>): Promise<string> {
  const normalized = (ignoreCase ? password.toLowerCase() : password).trim().normalize();
  return new Promise((resolve, reject) => {
    scrypt(normalized, salt, 32, cost, (error, key) =>
      error ? reject(error) : resolve(key.toString('base64url')),
    );
  });
}

export async function hashPassword(password: string, ignoreCase: boolean): Promise<string> {
  const parameters = { cost: SCRYPT_COST, salt: randomBytes(16).toString('base64url'), ignoreCase };
  return JSON.stringify({ ...parameters, hash: await derive(password, parameters) });
}

/** Checks a password against the result of `hashPassword`. An unknown account takes as long as a known one. */
export async function matchesPasswordHash(password: string, stored: string | null): Promise<boolean> {
  if (stored === null) return hashPassword(password, false).then(() => false);
  const expected = JSON.parse(stored) as PasswordHash;
  return constantTimeEquals(await derive(password, expected), expected.hash);
}
