import { createHash } from 'node:crypto';
import { hashToken, newId } from '../secrets.ts';
import type { Database, Queries } from '../store/database.ts';
import { getRegistrationId, type Platform } from './platforms.ts';

const REGISTRATION = 'ltiPlatform:';
const INVITATION = 'ltiInvitation:';
export const INVITATION_HOURS = 24;

/** A platform that has registered itself through LTI Dynamic Registration. */
export interface StoredRegistration {
  /** A short ID by which the administrator can remove the registration. */
  readonly id: string;
  readonly created: number;
  readonly platform: Platform;
}

/** Stores dynamic registrations and the single-use invitations that authorize them. */
export class RegistrationStore {
  private readonly db: Queries;

  constructor(database: Database) {
    this.db = database.queries;
  }

  async list(): Promise<readonly StoredRegistration[]> {
    const rows = await this.db
      .selectFrom('facts')
      .select('value')
      .where('name', 'like', `${REGISTRATION}%`)
      .execute();
    return rows
      .map(({ value }): StoredRegistration => JSON.parse(value))
      .sort((a, b) => a.created - b.created);
  }

  /** Adds a registration, or replaces the one with the same issuer and client ID. */
  async save(platform: Platform): Promise<void> {
    const id = createHash('sha256').update(getRegistrationId(platform)).digest('hex').slice(0, 16);
    await this.set(REGISTRATION + id, JSON.stringify({ id, created: Date.now(), platform }));
  }

  /** Returns false if there is no such registration. */
  async remove(id: string): Promise<boolean> {
    return (await this.take(REGISTRATION + id)) !== null;
  }

  /** Returns the secret part of a new registration URL. Only its hash is stored. */
  async createInvitation(): Promise<string> {
    const key = newId();
    await this.set(INVITATION + hashToken(key), String(Date.now() + INVITATION_HOURS * 3_600_000));
    return key;
  }

  /**
   * Uses up an invitation and runs `register`. Returns false if the invitation is not valid. If `register`
   * fails, the invitation can be used again.
   */
  async redeemInvitation(key: string, register: () => Promise<void>): Promise<boolean> {
    const name = INVITATION + hashToken(key);
    const expires = await this.take(name);
    if (expires === null || Number(expires) < Date.now()) return false;
    try {
      await register();
      return true;
    } catch (error) {
      await this.set(name, expires);
      throw error;
    }
  }

  private async set(name: string, value: string): Promise<void> {
    await this.db
      .insertInto('facts')
      .values({ name, value })
      .onConflict((conflict) => conflict.column('name').doUpdateSet({ value }))
      .execute();
  }

  private async take(name: string): Promise<string | null> {
    const row = await this.db
      .deleteFrom('facts')
      .where('name', '=', name)
      .returning('value')
      .executeTakeFirst();
    return row?.value ?? null;
  }
}
