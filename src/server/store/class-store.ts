import {
  getLevelStorageKey,
  type InstructorCommand,
  type InstructorCommandBody,
  type LogAck,
  type LogEntry,
  type ReportedDeskState,
} from '#classroom';
import type { CompiledLevel } from '#levels';
import type { RecordedRun } from '#session';
import type { Activity, AnyClass, SeatIn } from '../classes/class-kinds.ts';
import { newId } from '../secrets.ts';
import { AttemptResultStore } from './attempt-result-store.ts';
import { type ClassRow, exists, fromClassRow, toSettingsColumn } from './class-rows.ts';
import { hasValidSettings } from './damage.ts';
import type { Database, Queries } from './database.ts';
import { DetachedRows } from './detached-rows.ts';
import { insertForSeat } from './insert-for-seat.ts';
import { fromJson, toJson } from './json.ts';
import { type ChunkFilter, type LogChunk, saveChunks } from './log-chunks.ts';
import { migrate } from './migrate.ts';
import {
  deleteRemovedActivities,
  getRemovalPrefix,
  isRemovedKey,
  REMOVED_KEY_PATTERN,
} from './removed-rows.ts';
import { SEAT_TABLES } from './tables.ts';

/** The random numbers that determine a candidate's tasks (`seed`) and the order of the answer options (`salt`). */
export interface Enrollment {
  readonly seed: number;
  readonly salt: number;
}

/** The records that are created together with a seat. */
export interface SeatLinks {
  /** The ID of the trainee's seat in the course that the class belongs to. */
  readonly trainee?: string;
  readonly enrollment?: Enrollment | undefined;
  /** The level that the seat plays instead of its lab's. */
  readonly level?: CompiledLevel | undefined;
  /** Marks a further seat of the same trainee. Its ID takes the place of its name as the unique key. */
  readonly isRetake?: boolean;
}

/** Stores classes, seats, instructor commands and logs. Commands and log entries are append-only. */
export class ClassStore {
  readonly database: Database;
  readonly db: Queries;
  readonly results: AttemptResultStore;

  private constructor(database: Database) {
    this.database = database;
    this.db = database.queries;
    this.results = new AttemptResultStore(this.db);
  }

  static async open(database: Database): Promise<ClassStore> {
    await migrate(database);
    return new ClassStore(database);
  }

  /**
   * Returns a setting, creating it if necessary. If several servers try to create it, the first value wins.
   */
  async getOrCreateSetting(name: string, create: () => string): Promise<string> {
    const setting = this.db.selectFrom('facts').select('value').where('name', '=', name);
    // Creating a value can be slow, as it is for an RSA key.
    if ((await setting.executeTakeFirst()) === undefined)
      await this.db
        .insertInto('facts')
        .values({ name, value: create() })
        .onConflict((conflict) => conflict.doNothing())
        .execute();
    return (await setting.executeTakeFirstOrThrow()).value;
  }

  async level(hash: string): Promise<CompiledLevel | null> {
    const row = await this.db.selectFrom('levels').select('body').where('hash', '=', hash).executeTakeFirst();
    return row === undefined ? null : fromJson(row.body);
  }

  /** Adds a class. Returns false if a class with this ID or PIN already exists. */
  async addClass(one: AnyClass, db = this.db): Promise<boolean> {
    const { id, pin, created } = one;
    const added = await db
      .insertInto('classes')
      .values({ id, pin, created, settings: toSettingsColumn(one), orders: 0 })
      .onConflict((conflict) => conflict.doNothing())
      .returning('id')
      .executeTakeFirst();
    return added !== undefined;
  }

  /** Lists the classes, newest first. Damaged ones are omitted, so that they do not hide the others. */
  async classes(): Promise<readonly AnyClass[]> {
    const rows = await this.db.selectFrom('classes').selectAll().orderBy('created', 'desc').execute();
    return rows.filter((row) => !isRemovedKey(row.id) && hasValidSettings(row)).map(fromClassRow);
  }

  async classBy(column: 'id' | 'pin', value: string, db = this.db): Promise<AnyClass | null> {
    const row = await db.selectFrom('classes').selectAll().where(column, '=', value).executeTakeFirst();
    return row === undefined || isRemovedKey(row.id) ? null : fromClassRow(row);
  }

  async activityById(id: string): Promise<Activity | null> {
    const found = await this.classBy('id', id);
    return found?.kind === 'course' ? null : found;
  }

  async setLocked(id: string, isLocked: boolean): Promise<void> {
    await this.db
      .updateTable('classes')
      .set({ locked: Number(isLocked) })
      .where('id', '=', id)
      .execute();
  }

  /** Deletes classes, and returns their remaining rows, which include anything that was removed from them. */
  detachClasses(ids: readonly string[]): Promise<DetachedRows | null> {
    return this.db.transaction().execute(async (db) => {
      const withHistory = await db
        .selectFrom('history')
        .select('class')
        .distinct()
        .where('class', 'in', ids)
        .execute();
      const prefixes = withHistory.map((one) => getRemovalPrefix(one.class));
      await db.deleteFrom('classes').where('id', 'in', ids).execute();
      for (const prefix of prefixes) await deleteRemovedActivities(db, prefix);
      return DetachedRows.lease(this.database, newId(), { classIds: ids, prefixes }, db);
    });
  }

  async removeUnusedLevels(): Promise<void> {
    // A removed activity needs its level when it is restored.
    const all = (await this.db.selectFrom('classes').selectAll().execute()).map(fromClassRow);
    const labs = all.filter((one) => one.kind === 'lab');
    const played = new Set(labs.map(getLevelStorageKey));
    for (const { hash } of await this.db.selectFrom('levels').select('hash').execute())
      if (!played.has(hash)) await this.db.deleteFrom('levels').where('hash', '=', hash).execute();
  }

  /** Adds a seat and its links in one transaction. Returns false if the name is taken or the class is gone. */
  async addSeat(
    { id, classId, name, seed }: Omit<SeatIn, 'class'>,
    tokenHash: string,
    joined: number,
    { trainee, enrollment, level, isRetake }: SeatLinks = {},
  ): Promise<boolean> {
    const names = { ...toNameColumns(name), ...(isRetake && { called: id }) };
    await this.db.transaction().execute(async (db) => {
      if (!(await exists(db, 'classes', classId))) return;
      await db
        .insertInto('seats')
        .values({ id, class: classId, ...names, token: tokenHash, seed, joined })
        .onConflict((conflict) => conflict.doNothing())
        .execute();
      if (trainee !== undefined) await insertForSeat(db, 'activity_seats', id, { trainee });
      if (level !== undefined) await insertForSeat(db, 'seat_levels', id, { body: toJson(level) });
      if (enrollment !== undefined)
        await insertForSeat(db, 'exam_seats', id, { ...enrollment, extra: 0, late: 0 });
    });
    return (await this.seatBy('token', tokenHash))?.id === id;
  }

  /** Renames a seat. Returns false if a seat in the class already has this name. */
  async renameSeat({ id, classId }: Pick<SeatIn, 'id' | 'classId'>, name: string): Promise<boolean> {
    const columns = toNameColumns(name);
    const namesake = this.db
      .selectFrom('seats')
      .select('id')
      .where('class', '=', classId)
      .where('called', '=', columns.called);
    const { numUpdatedRows } = await this.db
      .updateTable('seats')
      .set(columns)
      .where('id', '=', id)
      .where((eb) => eb.not(eb.exists(namesake)))
      .executeTakeFirstOrThrow();
    return numUpdatedRows > 0;
  }

  async seatBy(column: 'id' | 'token', value: string): Promise<SeatIn | null> {
    const row = await this.selectSeats().where(`seats.${column}`, '=', value).executeTakeFirst();
    return row === undefined ? null : fromSeatRow(row);
  }

  /** Returns the seats that have these token hashes, each with the state that its desk last reported. */
  async desksByToken(tokens: readonly string[]) {
    const rows = await this.selectSeats()
      .leftJoin('states', 'states.seat', 'seats.id')
      .select(['seats.token', 'states.body'])
      .where('seats.token', 'in', tokens)
      .execute();
    return new Map(
      rows.map(({ token, body, ...row }) => [
        token,
        { seat: fromSeatRow(row), state: body === null ? null : fromJson(body) },
      ]),
    );
  }

  async seatsOf(classId: string): Promise<readonly SeatIn[]> {
    const rows = await this.selectSeats()
      .where('class', '=', classId)
      .orderBy('joined')
      .orderBy('seats.id')
      .execute();
    return rows.map(fromSeatRow);
  }

  private selectSeats() {
    return this.db
      .selectFrom('seats')
      .innerJoin('classes', 'classes.id', 'seats.class')
      .where('seats.id', 'not like', REMOVED_KEY_PATTERN)
      .select(['seats.id', 'seats.class as classId', 'name', 'seed', 'pin', 'created', 'locked', 'settings']);
  }

  /** Deletes a seat permanently and without a record. An instructor's removal is in `history/remove.ts`. */
  async removeSeat(id: string): Promise<void> {
    await this.db.transaction().execute(async (db) => {
      for (const table of SEAT_TABLES) await db.deleteFrom(table).where('seat', '=', id).execute();
      await db.deleteFrom('seats').where('id', '=', id).execute();
    });
  }

  /**
   * Stores an instructor command and returns its number. A duplicate returns the existing number. Returns null if
   * the class has been deleted.
   */
  async addCommand(classId: string, body: InstructorCommandBody, given: number): Promise<number | null> {
    const stored = this.db
      .selectFrom('orders')
      .select('n')
      .where('class', '=', classId)
      .where('id', '=', body.id);
    const duplicate = await stored.executeTakeFirst();
    if (duplicate !== undefined) return duplicate.n;
    await this.db.transaction().execute((db) => appendCommand(db, classId, body, given));
    return (await stored.executeTakeFirst())?.n ?? null;
  }

  async commandsAfter(classId: string, after: number): Promise<readonly InstructorCommand[]> {
    const rows = await this.db
      .selectFrom('orders')
      .select(['body', 'n', 'given'])
      .where('class', '=', classId)
      .where('n', '>', after)
      .orderBy('n')
      .execute();
    return rows.map(({ body, n, given }) => ({ ...fromJson(body), n, given }));
  }

  /** Stores log chunks from many desks in one transaction. Returns those that it has omitted as rejected. */
  addChunks(batch: readonly LogChunk[], findRejected?: ChunkFilter): Promise<ReadonlySet<LogChunk>> {
    return this.db.transaction().execute(async (db) => {
      const rejected = (await findRejected?.(db)) ?? new Set();
      const accepted = batch.filter((chunk) => !rejected.has(chunk));
      await saveChunks(db, accepted);
      return rejected;
    });
  }

  async state(seat: string): Promise<ReportedDeskState | null> {
    const row = await this.db.selectFrom('states').select('body').where('seat', '=', seat).executeTakeFirst();
    return row === undefined ? null : fromJson(row.body);
  }

  async entries(seat: string, { attempt, seq }: LogAck): Promise<readonly LogEntry[]> {
    const rows = await this.db
      .selectFrom('pieces')
      .select('entries')
      .where('seat', '=', seat)
      .where('attempt', '=', attempt)
      .where('last', '>', seq)
      .orderBy('first')
      .execute();
    // Remove duplicate entries, because resent chunks can overlap.
    const entries = rows.flatMap((row) => fromJson(row.entries)).filter((entry) => entry.seq > seq);
    return [...new Map(entries.map((entry) => [entry.seq, entry])).values()];
  }

  /** The run that a state describes, omitting the first `after` entries. */
  async run(
    seat: string,
    { attempt, seq, simVersion, earlier, now, hash }: ReportedDeskState,
    after = 0,
  ): Promise<RecordedRun> {
    const entries = seq > after ? await this.entries(seat, { attempt, seq: after }) : [];
    return { simVersion, earlier, now, hash, entries: entries.filter((entry) => entry.seq <= seq) };
  }

  /**
   * Returns the final states of a seat's attempts, starting at attempt `from` and excluding attempt `before`.
   */
  async pastStates(seat: string, from: number, before: number): Promise<readonly ReportedDeskState[]> {
    const rows = await this.db
      .selectFrom('past_states')
      .select('body')
      .where('seat', '=', seat)
      .where('next', '>', from)
      .where('next', '<=', before)
      .orderBy('next')
      .execute();
    return rows.map(({ body }) => fromJson(body));
  }

  /** Returns the latest state of each desk in a class, by seat ID. */
  async states(classId: string): Promise<ReadonlyMap<string, ReportedDeskState>> {
    const rows = await this.db.selectFrom('states').selectAll().where('class', '=', classId).execute();
    return new Map(rows.map(({ seat, body }) => [seat, fromJson(body)]));
  }
}

/** Stores an instructor command under the class's next number. Call it within a transaction. */
export async function appendCommand(
  db: Queries,
  classId: string,
  body: InstructorCommandBody,
  given: number,
) {
  const counter = await db
    .updateTable('classes')
    .set((eb) => ({ orders: eb('orders', '+', 1) }))
    .where('id', '=', classId)
    .returning('orders')
    .executeTakeFirst();
  if (counter === undefined) return;
  await db
    .insertInto('orders')
    .values({ class: classId, n: counter.orders, id: body.id, given, body: toJson(body) })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}

/** Returns the columns that store a seat's name. Names are unique within a class, regardless of letter case. */
export const toNameColumns = (name: string) => ({ name, called: name.toLowerCase() });

function fromSeatRow({ id, classId, name, seed, ...classRow }: Omit<SeatIn, 'class'> & ClassRow): SeatIn {
  return { id, classId, name, seed, class: fromClassRow({ ...classRow, id: classId }) };
}
