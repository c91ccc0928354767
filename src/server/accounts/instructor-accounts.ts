import { ADMINISTRATOR_NAME } from '#classroom';
import { hashToken, newId, newPassword } from '../secrets.ts';
import type { Database, Statement } from '../store/sql.ts';
import { hashPassword, matchesPasswordHash } from './password-hash.ts';

export const SESSION_LIFETIME_MS = 12 * 3_600_000;
/** The ID of the built-in account, which manages the other accounts and can open every class. */
export const ADMINISTRATOR = '';

export interface InstructorRecord {
  readonly id: string;
  readonly name: string;
}

const endSessionsOf = (id: string): Statement => ({
  text: 'delete from instructor_sessions where instructor = $1',
  values: [id],
});

/**
 * The accounts, passwords and sessions of the administrator and the instructors. Passwords and sessions are
 * stored only as hashes, and all servers on a database share them.
 */
export class InstructorAccounts {
  private readonly database: Database;

  constructor(database: Database) {
    this.database = database;
  }

  /**
   * Generates the administrator's first password, or hashes the one that release 8a3d0fce stored in clear
   * text. Returns it so that it can be shown once, or null if a hash already exists.
   */
  async initialize(): Promise<string | null> {
    if ((await this.passwordHashOf(ADMINISTRATOR)) !== null) return null;
    const password = (await this.value("select value from facts where name = 'password'")) ?? newPassword();
    const hash = await hashPassword(password, true);
    await this.database.transaction([
      { text: "insert into facts values ('passwordHash', $1) on conflict do nothing", values: [hash] },
      { text: "delete from facts where name = 'password'", values: [] },
    ]);
    return (await this.passwordHashOf(ADMINISTRATOR)) === hash ? password : null;
  }

  /** Lists the accounts other than the administrator's. */
  async list(): Promise<readonly InstructorRecord[]> {
    const rows = await this.database.all('select id, name from instructors order by login');
    return rows.map((row) => ({ id: String(row['id']), name: String(row['name']) }));
  }

  /** Whether a session's owner has an account, which a teacher who signed in through an LMS does not. */
  async exists(id: string): Promise<boolean> {
    return (await this.passwordHashOf(id)) !== null;
  }

  /** Returns the ID of the account with this user name, in any letter case, or null. */
  async findId(name: string): Promise<string | null> {
    const login = toLogin(name);
    if (login === ADMINISTRATOR_NAME) return ADMINISTRATOR;
    return this.value('select id as value from instructors where login = $1', login);
  }

  /** Adds an account and returns its generated password. Returns null if the user name is taken. */
  async add(name: string): Promise<(InstructorRecord & { readonly password: string }) | null> {
    if (toLogin(name) === ADMINISTRATOR_NAME) return null;
    const [id, password] = [newId(), newPassword()];
    const rows = await this.database.all(
      'insert into instructors values ($1, $2, $3, $4) on conflict do nothing returning id',
      id,
      name,
      toLogin(name),
      await hashPassword(password, true),
    );
    return rows.length === 1 ? { id, name, password } : null;
  }

  /** Removes an account and ends its sessions. The administrator can still open its classes. */
  async remove(id: string): Promise<void> {
    await this.database.transaction([
      { text: 'delete from instructors where id = $1', values: [id] },
      endSessionsOf(id),
    ]);
  }

  /** `id` is null for an unknown user name. */
  async verifyPassword(id: string | null, password: string): Promise<boolean> {
    return matchesPasswordHash(password, id === null ? null : await this.passwordHashOf(id));
  }

  /** Sets the given password, or a generated one, and ends the account's sessions. */
  async setPassword(id: string, chosen?: string): Promise<string> {
    const password = chosen ?? newPassword();
    const hash = await hashPassword(password, chosen === undefined);
    const updates: readonly Statement[] =
      id === ADMINISTRATOR
        ? [
            { text: "delete from facts where name in ('password', 'passwordHash')", values: [] },
            { text: "insert into facts values ('passwordHash', $1)", values: [hash] },
          ]
        : [{ text: 'update instructors set password = $2 where id = $1', values: [id, hash] }];
    await this.database.transaction([...updates, endSessionsOf(id)]);
    return password;
  }

  /** Starts a session and returns its token. The owner of an LMS course has sessions but no account. */
  async startSession(instructor: string): Promise<string> {
    const token = newId();
    await this.database.transaction([
      { text: 'delete from instructor_sessions where expires <= $1', values: [Date.now()] },
      {
        text: 'insert into instructor_sessions values ($1, $2, $3)',
        values: [hashToken(token), Date.now() + SESSION_LIFETIME_MS, instructor],
      },
    ]);
    return token;
  }

  /** Returns the ID of the instructor who is signed in with this token, or null. */
  findSession(token: string): Promise<string | null> {
    const query = 'select instructor as value from instructor_sessions where token = $1 and expires > $2';
    return this.value(query, hashToken(token), Date.now());
  }

  async endSession(token: string): Promise<void> {
    await this.database.all('delete from instructor_sessions where token = $1', hashToken(token));
  }

  private passwordHashOf(id: string): Promise<string | null> {
    return id === ADMINISTRATOR
      ? this.value("select value from facts where name = 'passwordHash'")
      : this.value('select password as value from instructors where id = $1', id);
  }

  private async value(...query: Parameters<Database['all']>): Promise<string | null> {
    const [row] = await this.database.all(...query);
    return row === undefined ? null : String(row['value']);
  }
}

const toLogin = (name: string): string => name.trim().normalize().toLowerCase();
