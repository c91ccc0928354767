import { randomBytes, scrypt } from 'node:crypto';
import { constantTimeEquals, hashToken, newId, newPassword } from './secrets.ts';
import type { Database } from './store/sql.ts';

export const SESSION_LIFETIME_MS = 12 * 3_600_000;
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

async function hashPassword(password: string, ignoreCase: boolean): Promise<string> {
  const parameters = { cost: SCRYPT_COST, salt: randomBytes(16).toString('base64url'), ignoreCase };
  return JSON.stringify({ ...parameters, hash: await derive(password, parameters) });
}

/**
 * The instructor's password and sessions. Both are stored only as hashes, and all servers on a database share
 * them.
 */
export class InstructorAccount {
  private readonly database: Database;

  constructor(database: Database) {
    this.database = database;
  }

  /**
   * Generates the first password, or hashes the one that release 8a3d0fce stored in clear text. Returns it so
   * that it can be shown once, or null if a hash already exists.
   */
  async initialize(): Promise<string | null> {
    if ((await this.setting('passwordHash')) !== null) return null;
    const password = (await this.setting('password')) ?? newPassword();
    const hash = await hashPassword(password, true);
    await this.database.transaction([
      { text: "insert into facts values ('passwordHash', $1) on conflict do nothing", values: [hash] },
      { text: "delete from facts where name = 'password'", values: [] },
    ]);
    return (await this.setting('passwordHash')) === hash ? password : null;
  }

  async verifyPassword(password: string): Promise<boolean> {
    const stored = JSON.parse((await this.setting('passwordHash')) ?? 'null') as PasswordHash | null;
    return stored !== null && constantTimeEquals(await derive(password, stored), stored.hash);
  }

  /** Sets the given password, or a generated one, and ends all sessions. */
  async setPassword(chosen?: string): Promise<string> {
    const password = chosen ?? newPassword();
    await this.database.transaction([
      { text: "delete from facts where name in ('password', 'passwordHash')", values: [] },
      {
        text: "insert into facts values ('passwordHash', $1)",
        values: [await hashPassword(password, chosen === undefined)],
      },
      { text: 'delete from instructor_sessions', values: [] },
    ]);
    return password;
  }

  async startSession(): Promise<string> {
    const token = newId();
    await this.database.transaction([
      { text: 'delete from instructor_sessions where expires <= $1', values: [Date.now()] },
      {
        text: 'insert into instructor_sessions values ($1, $2)',
        values: [hashToken(token), Date.now() + SESSION_LIFETIME_MS],
      },
    ]);
    return token;
  }

  async hasSession(token: string): Promise<boolean> {
    const rows = await this.database.all(
      'select token from instructor_sessions where token = $1 and expires > $2',
      hashToken(token),
      Date.now(),
    );
    return rows.length === 1;
  }

  async endSession(token: string): Promise<void> {
    await this.database.all('delete from instructor_sessions where token = $1', hashToken(token));
  }

  private async setting(name: string): Promise<string | null> {
    const [row] = await this.database.all('select value from facts where name = $1', name);
    return row === undefined ? null : String(row['value']);
  }
}
