import type { InstructorRecord } from '#api';
import { ADMINISTRATOR_NAME } from '#classroom';
import { hashToken, newId, newPassword } from '../secrets.ts';
import type { Database, Queries, SqlRow } from '../store/database.ts';
import { hashPassword, matchesPasswordHash } from './password-hash.ts';

export const SESSION_LIFETIME_MS = 12 * 3_600_000;
/** The ID of the built-in account, which manages the other accounts and can open every class. */
export const ADMINISTRATOR = '';

/** The settings that hold the administrator's password: as a hash, and in clear text in release 8a3d0fce. */
const PASSWORD_HASH = 'passwordHash';
const CLEAR_TEXT_PASSWORD = 'password';

/** Returns a row of `facts` as a copy of the database may hold it: with a hash instead of a clear-text password. */
export const concealPassword = async (fact: SqlRow): Promise<SqlRow> =>
  fact['name'] === CLEAR_TEXT_PASSWORD
    ? { name: PASSWORD_HASH, value: await hashPassword(String(fact['value']), true) }
    : fact;

const endSessionsOf = (db: Queries, id: string) =>
  db.deleteFrom('instructor_sessions').where('instructor', '=', id).execute();

/**
 * The accounts, passwords and sessions of the administrator and the instructors. Passwords and sessions are
 * stored only as hashes, and all servers on a database share them.
 */
export class InstructorAccounts {
  private readonly db: Queries;

  constructor(database: Database) {
    this.db = database.queries;
  }

  /**
   * Generates the administrator's first password, or hashes the one that release 8a3d0fce stored in clear
   * text. Returns it so that it can be shown once, or null if a hash already exists.
   */
  async initialize(): Promise<string | null> {
    if ((await this.passwordHashOf(ADMINISTRATOR)) !== null) return null;
    const password = (await this.setting(CLEAR_TEXT_PASSWORD)) ?? newPassword();
    const hash = await hashPassword(password, true);
    await this.db.transaction().execute(async (db) => {
      await db
        .insertInto('facts')
        .values({ name: PASSWORD_HASH, value: hash })
        .onConflict((conflict) => conflict.doNothing())
        .execute();
      await db.deleteFrom('facts').where('name', '=', CLEAR_TEXT_PASSWORD).execute();
    });
    return (await this.passwordHashOf(ADMINISTRATOR)) === hash ? password : null;
  }

  /** Lists the accounts other than the administrator's. */
  list(): Promise<readonly InstructorRecord[]> {
    return this.db.selectFrom('instructors').select(['id', 'name']).orderBy('login').execute();
  }

  /** Whether a session's owner has an account, which a teacher who signed in through an LMS does not. */
  async exists(id: string): Promise<boolean> {
    return (await this.passwordHashOf(id)) !== null;
  }

  /** Returns the ID of the account with this user name, in any letter case, or null. */
  async findId(name: string): Promise<string | null> {
    const login = toLogin(name);
    if (login === ADMINISTRATOR_NAME) return ADMINISTRATOR;
    return (await this.accountBy('login', login))?.id ?? null;
  }

  /** Adds an account and returns its generated password. Returns null if the user name is taken. */
  async add(name: string): Promise<(InstructorRecord & { readonly password: string }) | null> {
    if (toLogin(name) === ADMINISTRATOR_NAME) return null;
    const [id, password] = [newId(), newPassword()];
    const added = await this.db
      .insertInto('instructors')
      .values({ id, name, login: toLogin(name), password: await hashPassword(password, true) })
      .onConflict((conflict) => conflict.doNothing())
      .returning('id')
      .executeTakeFirst();
    return added === undefined ? null : { id, name, password };
  }

  /** Removes an account and ends its sessions. The administrator can still open its classes. */
  async remove(id: string): Promise<void> {
    await this.db.transaction().execute(async (db) => {
      await db.deleteFrom('instructors').where('id', '=', id).execute();
      await endSessionsOf(db, id);
    });
  }

  /** `id` is null for an unknown user name. */
  async verifyPassword(id: string | null, password: string): Promise<boolean> {
    return matchesPasswordHash(password, id === null ? null : await this.passwordHashOf(id));
  }

  /** Sets the given password, or a generated one, and ends the account's sessions. */
  async setPassword(id: string, chosen?: string): Promise<string> {
    const password = chosen ?? newPassword();
    const hash = await hashPassword(password, chosen === undefined);
    await this.db.transaction().execute(async (db) => {
      if (id === ADMINISTRATOR) {
        await db.deleteFrom('facts').where('name', 'in', [CLEAR_TEXT_PASSWORD, PASSWORD_HASH]).execute();
        await db.insertInto('facts').values({ name: PASSWORD_HASH, value: hash }).execute();
      } else await db.updateTable('instructors').set({ password: hash }).where('id', '=', id).execute();
      await endSessionsOf(db, id);
    });
    return password;
  }

  /** Starts a session and returns its token. The owner of an LMS course has sessions but no account. */
  async startSession(instructor: string): Promise<string> {
    const token = newId();
    await this.db.deleteFrom('instructor_sessions').where('expires', '<=', Date.now()).execute();
    await this.db
      .insertInto('instructor_sessions')
      .values({ token: hashToken(token), expires: Date.now() + SESSION_LIFETIME_MS, instructor })
      .execute();
    return token;
  }

  /** Returns the ID of the instructor who is signed in with this token, or null. */
  async findSession(token: string): Promise<string | null> {
    const session = await this.db
      .selectFrom('instructor_sessions')
      .select('instructor')
      .where('token', '=', hashToken(token))
      .where('expires', '>', Date.now())
      .executeTakeFirst();
    return session?.instructor ?? null;
  }

  async endSession(token: string): Promise<void> {
    await this.db.deleteFrom('instructor_sessions').where('token', '=', hashToken(token)).execute();
  }

  private async passwordHashOf(id: string): Promise<string | null> {
    if (id === ADMINISTRATOR) return this.setting(PASSWORD_HASH);
    return (await this.accountBy('id', id))?.password ?? null;
  }

  private accountBy(column: 'id' | 'login', value: string) {
    return this.db.selectFrom('instructors').selectAll().where(column, '=', value).executeTakeFirst();
  }

  private async setting(name: string): Promise<string | null> {
    const row = await this.db.selectFrom('facts').select('value').where('name', '=', name).executeTakeFirst();
    return row?.value ?? null;
  }
}

const toLogin = (name: string): string => name.trim().normalize().toLowerCase();
