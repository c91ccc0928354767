import {
  type ClassRecord,
  getDeletionTime,
  getLevelStorageKey,
  type InstructorCommand,
  type InstructorCommandBody,
  type LogAck,
  type LogEntry,
  type LogUploadMessage,
  omitActivities,
  type Seat,
} from '#classroom';
import type { RecordedRun } from '#session';
import { AttemptResultStore } from './attempt-result-store.ts';
import { migrate } from './migrate.ts';
import { buildInserts, type Database, type SqlRow, type SqlValue, type Statement } from './sql.ts';
import { CLASS_TABLES, SEAT_TABLES } from './tables.ts';

/** The last state that a desk reported. */
export type ReportedDeskState = Omit<LogUploadMessage, 't' | 'from' | 'entries'> & {
  readonly simVersion: number;
  readonly seq: number;
  /** The wall-clock times of the last message (`heard`) and the trainee's last action (`acted`). */
  readonly heard: number;
  readonly acted: number;
  /** The wall-clock time at which the end of the run first arrived. */
  readonly finished?: number | undefined;
};

/** A chunk of a desk's log that is waiting to be stored. */
export interface LogChunk extends ReportedDeskState {
  readonly seat: string;
  readonly classId: string;
  readonly entries: readonly LogEntry[];
  /** Whether this chunk starts a new attempt. */
  readonly isNewAttempt?: boolean;
}

const text = (row: SqlRow | undefined, column: string): string => String(row?.[column] ?? '');
const parsed = <T>(row: SqlRow, column = 'body'): T => JSON.parse(text(row, column)) as T;

function classOf(row: SqlRow): ClassRecord {
  return {
    id: text(row, 'id'),
    pin: text(row, 'pin'),
    created: Number(row['created']),
    ...(row['locked'] === 1 ? { isLocked: true } : {}),
    settings: parsed(row, 'settings'),
  };
}

const commandOf = (row: SqlRow): InstructorCommand => ({
  ...parsed<InstructorCommandBody>(row),
  n: Number(row['n']),
  given: Number(row['given']),
});

/** Stores classes, seats, instructor commands and logs. Commands and log entries are append-only. */
export class ClassStore {
  readonly database: Database;
  readonly results: AttemptResultStore;

  private constructor(database: Database) {
    this.database = database;
    this.results = new AttemptResultStore(database);
  }

  static async open(database: Database): Promise<ClassStore> {
    await migrate(database);
    return new ClassStore(database);
  }

  /**
   * Returns a setting, creating it if necessary. If several servers try to create it, the first value wins.
   */
  async getOrCreateSetting(name: string, create: () => string): Promise<string> {
    // Creating a value can be slow, as it is for an RSA key.
    const [stored] = await this.database.all('select value from facts where name = $1', name);
    if (stored !== undefined) return text(stored, 'value');
    await this.database.all(
      'insert into facts values ($1, $2) on conflict (name) do nothing',
      name,
      create(),
    );
    const [row] = await this.database.all('select value from facts where name = $1', name);
    return text(row, 'value');
  }

  async saveLevel(hash: string, body: string): Promise<void> {
    await this.database.all('insert into levels values ($1, $2) on conflict (hash) do nothing', hash, body);
  }

  /** A compiled level as JSON. */
  async level(hash: string): Promise<string | null> {
    const [row] = await this.database.all('select body from levels where hash = $1', hash);
    return row === undefined ? null : text(row, 'body');
  }

  /** Adds a class. Returns false if a class with this ID or PIN already exists. */
  async addClass({ id, pin, created, settings }: ClassRecord): Promise<boolean> {
    const rows = await this.database.all(
      'insert into classes (id, pin, created, settings, orders) values ($1, $2, $3, $4, 0) on conflict do nothing returning id',
      id,
      pin,
      created,
      JSON.stringify(settings),
    );
    return rows.length === 1;
  }

  async classes(): Promise<readonly ClassRecord[]> {
    return (await this.database.all('select * from classes order by created desc')).map(classOf);
  }

  async classBy(column: 'id' | 'pin', value: string): Promise<ClassRecord | null> {
    const [row] = await this.database.all(`select * from classes where ${column} = $1`, value);
    return row === undefined ? null : classOf(row);
  }

  async setLocked(id: string, isLocked: boolean): Promise<void> {
    await this.database.all('update classes set locked = $2 where id = $1', id, Number(isLocked));
  }

  /** Deletes a class and, if it is a course, its activities. */
  async removeClass(id: string): Promise<void> {
    const activities = (await this.classBy('id', id))?.settings.course?.activities ?? [];
    await this.database.transaction(
      [...activities, id].flatMap((classId) =>
        [...CLASS_TABLES, 'classes'].map((table) => ({
          text: `delete from ${table} where ${table === 'classes' ? 'id' : 'class'} = $1`,
          values: [classId],
        })),
      ),
    );
  }

  /** Deletes the classes that are due for deletion, and any levels that are no longer used. */
  async removeOldClasses(now: number): Promise<void> {
    const old = omitActivities(await this.classes()).filter((one) => getDeletionTime(one) < now);
    if (old.length === 0) return;
    for (const { id } of old) await this.removeClass(id);
    const played = new Set((await this.classes()).map(({ settings }) => getLevelStorageKey(settings)));
    for (const row of await this.database.all('select hash from levels'))
      if (!played.has(text(row, 'hash')))
        await this.database.all('delete from levels where hash = $1', text(row, 'hash'));
  }

  /** Adds a seat, and runs `related` in the same transaction. Returns false if the name is taken. */
  async addSeat(
    seat: Omit<Seat, 'settings'>,
    tokenHash: string,
    joined: number,
    related: readonly Statement[] = [],
  ): Promise<boolean> {
    await this.database.transaction([
      {
        text: 'insert into seats values ($1, $2, $3, $4, $5, $6, $7, null) on conflict do nothing',
        values: [seat.id, seat.classId, seat.name, seat.name.toLowerCase(), tokenHash, seat.seed, joined],
      },
      ...related,
    ]);
    return (await this.seatBy('token', tokenHash))?.id === seat.id;
  }

  /** Renames a seat. Returns false if a seat in the class already has this name. */
  async renameSeat({ id, classId }: Pick<Seat, 'id' | 'classId'>, name: string): Promise<boolean> {
    const rows = await this.database.all(
      `update seats set name = $3, called = $4 where id = $1
        and not exists (select 1 from seats where class = $2 and called = $4) returning id`,
      id,
      classId,
      name,
      name.toLowerCase(),
    );
    return rows.length === 1;
  }

  async seatBy(column: 'id' | 'token' | 'asks', value: string): Promise<Seat | null> {
    const [row] = await this.database.all(
      `select seats.*, classes.settings from seats join classes on classes.id = seats.class where seats.${column} = $1`,
      value,
    );
    return row === undefined ? null : seatOf(row);
  }

  async seatsOf(classId: string): Promise<readonly Seat[]> {
    const rows = await this.database.all(
      `select seats.*, classes.settings from seats join classes on classes.id = seats.class
        where class = $1 order by joined, seats.id`,
      classId,
    );
    return rows.map(seatOf);
  }

  /**
   * Records another browser's request for the seat with this name. Returns false if there is no such seat.
   */
  async requestSeat(classId: string, name: string, tokenHash: string): Promise<boolean> {
    const rows = await this.database.all(
      'update seats set asks = $3 where class = $1 and called = $2 returning id',
      classId,
      name.toLowerCase(),
      tokenHash,
    );
    return rows.length === 1;
  }

  /** Moves the seat to the browser that last requested it. Returns false if no request is pending. */
  async grantSeatRequest(id: string): Promise<boolean> {
    const rows = await this.database.all(
      'update seats set token = asks, asks = null where id = $1 and asks is not null returning id',
      id,
    );
    return rows.length === 1;
  }

  async clearSeatRequest(column: 'id' | 'asks', value: string): Promise<void> {
    await this.database.all(`update seats set asks = null where ${column} = $1`, value);
  }

  /** Returns the IDs of the seats that another browser has requested. */
  async requestedSeats(classId: string): Promise<ReadonlySet<string>> {
    const rows = await this.database.all(
      'select id from seats where class = $1 and asks is not null',
      classId,
    );
    return new Set(rows.map((row) => text(row, 'id')));
  }

  async removeSeat(id: string): Promise<void> {
    await this.database.transaction(
      [...SEAT_TABLES, 'seats'].map((table) => ({
        text: `delete from ${table} where ${table === 'seats' ? 'id' : 'seat'} = $1`,
        values: [id],
      })),
    );
  }

  /** Stores an instructor command and returns its number. A duplicate returns the existing number. */
  async addCommand(classId: string, body: InstructorCommandBody, receivedAt: number): Promise<number> {
    const known = () =>
      this.database.all('select n from orders where class = $1 and id = $2', classId, body.id);
    const [before] = await known();
    if (before !== undefined) return Number(before['n']);
    const count = 'update classes set orders = orders + 1 where id = $1';
    const add = `insert into orders select $1, orders, $2, cast($3 as bigint), $4 from classes where id = $1
      on conflict do nothing`;
    await this.database.transaction([
      { text: count, values: [classId] },
      { text: add, values: [classId, body.id, receivedAt, JSON.stringify(body)] },
    ]);
    const [row] = await known();
    return Number(row?.['n']);
  }

  async commandsAfter(classId: string, n: number): Promise<readonly InstructorCommand[]> {
    const rows = await this.database.all(
      'select * from orders where class = $1 and n > $2 order by n',
      classId,
      n,
    );
    return rows.map(commandOf);
  }

  /** Stores log chunks from many desks in one transaction. */
  async addChunks(batch: readonly LogChunk[]): Promise<void> {
    const newest = new Map(batch.map((chunk) => [chunk.seat, chunk]));
    const chunks = new Map(
      batch
        .filter(({ entries }) => entries.length > 0)
        .map((chunk) => [`${chunk.seat} ${chunk.attempt} ${chunk.entries[0]?.seq}`, chunk]),
    );
    const statements: Statement[] = [
      ...batch
        .filter(({ isNewAttempt }) => isNewAttempt)
        .map(({ seat, attempt }) => ({
          text: `insert into past_states select seat, cast($2 as integer), class, body from states where seat = $1
          on conflict do nothing`,
          values: [seat, attempt],
        })),
      ...buildInserts(
        'pieces',
        ['seat', 'attempt', 'first', 'last', 'class', 'entries'],
        [...chunks.values()].map(chunkValues),
        // Keep the longer chunk: after a lost acknowledgment, a desk resends it, possibly with more entries.
        `on conflict (seat, attempt, first) do update set last = excluded.last, entries = excluded.entries
          where excluded.last > pieces.last`,
      ),
      ...buildInserts(
        'states',
        ['seat', 'class', 'body'],
        [...newest.values()].map(({ seat, classId, entries: _, isNewAttempt: __, ...state }) => [
          seat,
          classId,
          JSON.stringify(state),
        ]),
        'on conflict (seat) do update set body = excluded.body',
      ),
    ];
    await this.database.transaction(statements);
  }

  async state(seat: string): Promise<ReportedDeskState | null> {
    const [row] = await this.database.all('select body from states where seat = $1', seat);
    return row === undefined ? null : parsed<ReportedDeskState>(row);
  }

  async entries(seat: string, { attempt, seq }: LogAck): Promise<readonly LogEntry[]> {
    const rows = await this.database.all(
      'select entries from pieces where seat = $1 and attempt = $2 and last > $3 order by first',
      seat,
      attempt,
      seq,
    );
    // Remove duplicate entries, because resent chunks can overlap.
    const entries = rows
      .flatMap((row) => parsed<readonly LogEntry[]>(row, 'entries'))
      .filter((entry) => entry.seq > seq);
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
    const rows = await this.database.all(
      'select body from past_states where seat = $1 and next > $2 and next <= $3 order by next',
      seat,
      from,
      before,
    );
    return rows.map((row) => parsed<ReportedDeskState>(row));
  }

  /** Returns the latest state of each desk in a class, by seat ID. */
  async states(classId: string): Promise<ReadonlyMap<string, ReportedDeskState>> {
    const rows = await this.database.all('select seat, body from states where class = $1', classId);
    return new Map(rows.map((row) => [text(row, 'seat'), parsed<ReportedDeskState>(row)]));
  }
}

function seatOf(row: SqlRow): Seat {
  return {
    id: text(row, 'id'),
    classId: text(row, 'class'),
    name: text(row, 'name'),
    seed: Number(row['seed']),
    settings: parsed(row, 'settings'),
  };
}

function chunkValues({ seat, attempt, classId, entries }: LogChunk): readonly SqlValue[] {
  const first = entries[0]?.seq ?? 0;
  return [seat, attempt, first, first + entries.length - 1, classId, JSON.stringify(entries)];
}
