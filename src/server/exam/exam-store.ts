import type {
  Appeal,
  ExamEvidence,
  ExamProgressUpdate,
  ExamSessionSettings,
  LabRun,
  ReceivedExamAction,
  StoredExamSettings,
  TimedExamAction,
  UnverifiedLabDecision,
  WithdrawnTask,
} from '#exam';
import { buildInserts, type Database, type SqlRow, type Statement } from '../store/sql.ts';
import { updateClassSettings, updateSettingsColumn } from '../store/update-settings.ts';

/** A candidate's enrollment and timing. Their actions are stored separately. */
export interface CandidateRecord {
  readonly seat: string;
  readonly seed: number;
  /** Determines how the answer options are shuffled. */
  readonly salt: number;
  readonly begunAt: number | null;
  readonly extraMinutes: number;
  readonly heard: number | null;
  readonly countsLate: boolean;
}

/** The time at which the server received a run of a lab. `room` is the lab's level ID. */
export interface LabRunReceipt {
  readonly room: string;
  readonly arrived: number;
}

export interface ReceivedLabRun extends LabRunReceipt {
  readonly run: LabRun;
}

/** One version of a candidate's graded result. */
export interface ResultRecord {
  readonly version: number;
  /** The public verification code. */
  readonly code: string;
  /** A hash of the grading inputs. The exam is regraded if it changes. */
  readonly basis: string;
  readonly evidence: ExamEvidence;
}

const text = (row: SqlRow | undefined, column: string): string => String(row?.[column] ?? '');
const orNull = (row: SqlRow, column: string): number | null =>
  row[column] === null ? null : Number(row[column]);

const candidateOf = (row: SqlRow): CandidateRecord => ({
  seat: text(row, 'seat'),
  seed: Number(row['seed']),
  salt: Number(row['salt']),
  begunAt: orNull(row, 'begun'),
  extraMinutes: Number(row['extra']),
  heard: orNull(row, 'heard'),
  countsLate: Number(row['late']) === 1,
});

const arrivalOf = (row: SqlRow): LabRunReceipt => ({
  room: text(row, 'room'),
  arrived: Number(row['arrived']),
});

const actionOf = (row: SqlRow): ReceivedExamAction => ({
  ...(JSON.parse(text(row, 'act')) as TimedExamAction),
  arrived: Number(row['arrived']),
});

const resultOf = (row: SqlRow): ResultRecord => ({
  version: Number(row['version']),
  code: text(row, 'code'),
  basis: text(row, 'basis'),
  evidence: JSON.parse(text(row, 'evidence')) as ExamEvidence,
});

/** Builds the SQL that enrolls a seat as a candidate. It does nothing for a missing or enrolled seat. */
export const buildCandidateInsert = (seat: string, seed: number, salt: number): Statement => ({
  text: `insert into exam_seats (seat, class, seed, salt, extra, late)
    select id, class, cast($2 as bigint), cast($3 as bigint), 0, 0 from seats where id = $1 on conflict do nothing`,
  values: [seat, seed, salt],
});

/** Stores exam sessions, candidates and results. */
export class ExamStore {
  private readonly database: Database;

  constructor(database: Database) {
    this.database = database;
  }

  async addExam(classId: string, settings: ExamSessionSettings, paper: string): Promise<void> {
    await this.database.all(
      'insert into exams values ($1, $2, $3) on conflict do nothing',
      classId,
      JSON.stringify(settings),
      paper,
    );
  }

  async settings(classId: string): Promise<StoredExamSettings | null> {
    const [row] = await this.database.all('select settings from exams where class = $1', classId);
    return row === undefined ? null : (JSON.parse(text(row, 'settings')) as StoredExamSettings);
  }

  async paper(classId: string): Promise<string> {
    const [row] = await this.database.all('select paper from exams where class = $1', classId);
    return text(row, 'paper');
  }

  changeSettings(classId: string, change: (settings: StoredExamSettings) => StoredExamSettings) {
    return updateSettingsColumn(this.database, 'exams', classId, change);
  }

  /** Keeps a session until at least the given time. A session in a course expires with the course. */
  extendRetention(classId: string, keptUntil: number): Promise<void> {
    return updateClassSettings(this.database, classId, (settings) =>
      settings.parent === undefined && keptUntil > (settings.exam?.keptUntil ?? 0)
        ? { ...settings, exam: { ...settings.exam, keptUntil } }
        : settings,
    );
  }

  /** Locks admission before releasing the review, so that nobody can join after reading the answers. */
  async releaseReview(classId: string): Promise<void> {
    await this.database.all('update classes set locked = 1 where id = $1', classId);
    await this.changeSettings(classId, (settings) => ({ ...settings, holdReview: false }));
  }

  async labDecisions(seat: string): Promise<ReadonlyMap<string, UnverifiedLabDecision>> {
    const rows = await this.database.all(
      'select * from exam_lab_decisions where seat = $1 order by room',
      seat,
    );
    return new Map(rows.map((row) => [text(row, 'room'), text(row, 'decision') as UnverifiedLabDecision]));
  }

  async decideLab(seat: string, room: string, decision: UnverifiedLabDecision): Promise<void> {
    await this.database.all(
      'insert into exam_lab_decisions select id, $2, class, $3 from seats where id = $1 on conflict do nothing',
      seat,
      room,
      decision,
    );
  }

  async candidate(seat: string): Promise<CandidateRecord | null> {
    const [row] = await this.database.all('select * from exam_seats where seat = $1', seat);
    return row === undefined ? null : candidateOf(row);
  }

  async candidates(classId: string): Promise<ReadonlyMap<string, CandidateRecord>> {
    const rows = await this.database.all('select * from exam_seats where class = $1', classId);
    return new Map(rows.map((row) => [text(row, 'seat'), candidateOf(row)]));
  }

  /** Records the start time. Repeated calls have no effect. */
  async begin(seat: string, at: number): Promise<void> {
    await this.database.all('update exam_seats set begun = $2 where seat = $1 and begun is null', seat, at);
  }

  async setExtraTime(seat: string, minutes: number): Promise<void> {
    await this.database.all('update exam_seats set extra = $2 where seat = $1', seat, minutes);
  }

  async acceptLateSubmissions(seat: string): Promise<void> {
    await this.database.all('update exam_seats set late = 1 where seat = $1', seat);
  }

  /** Stores a progress update. Existing actions are never overwritten. */
  async addUpdate(
    { classId, seat }: { readonly classId: string; readonly seat: string },
    { from, acts, rooms }: ExamProgressUpdate,
    { arrived, isLate }: { readonly arrived: number; readonly isLate: boolean },
  ): Promise<void> {
    await this.database.transaction([
      ...buildInserts(
        'exam_acts',
        ['seat', 'seq', 'class', 'arrived', 'act'],
        acts.map((act, index) => [seat, from + index, classId, arrived, JSON.stringify(act)]),
        'on conflict do nothing',
      ),
      ...buildInserts(
        'exam_runs',
        ['seat', 'room', 'late', 'class', 'arrived', 'run'],
        Object.entries(rooms).map(([room, run]) => [
          seat,
          room,
          isLate ? 1 : 0,
          classId,
          arrived,
          JSON.stringify(run),
        ]),
        'on conflict (seat, room, late) do update set arrived = excluded.arrived, run = excluded.run',
      ),
      { text: 'update exam_seats set heard = $2 where seat = $1', values: [seat, arrived] },
    ]);
  }

  async actions(seat: string): Promise<readonly ReceivedExamAction[]> {
    const rows = await this.database.all('select * from exam_acts where seat = $1 order by seq', seat);
    return rows.map(actionOf);
  }

  /** Returns when each lab run was received, oldest first within each lab. */
  async runArrivals(seat: string): Promise<readonly LabRunReceipt[]> {
    const rows = await this.database.all(
      'select room, arrived from exam_runs where seat = $1 order by room, late',
      seat,
    );
    return rows.map(arrivalOf);
  }

  async runs(seat: string): Promise<readonly ReceivedLabRun[]> {
    const rows = await this.database.all('select * from exam_runs where seat = $1 order by room, late', seat);
    return rows.map((row) => ({ ...arrivalOf(row), run: JSON.parse(text(row, 'run')) as LabRun }));
  }

  /** Returns the tasks that are excluded from grading, with the reasons. */
  async withdrawn(classId: string): Promise<readonly WithdrawnTask[]> {
    const rows = await this.database.all(
      'select * from exam_withdrawn where class = $1 order by task',
      classId,
    );
    return rows.map((row) => ({ task: text(row, 'task'), why: text(row, 'why') }));
  }

  async withdraw(classId: string, task: string, why: string, createdAt: number): Promise<void> {
    await this.database.all(
      'insert into exam_withdrawn values ($1, $2, $3, $4) on conflict do nothing',
      classId,
      task,
      createdAt,
      why,
    );
  }

  /** Stores an appeal. Returns false if the candidate has already appealed this task. */
  async appeal(
    { classId, seat }: { readonly classId: string; readonly seat: string },
    { task, said }: Pick<Appeal, 'task' | 'said'>,
    createdAt: number,
  ): Promise<boolean> {
    const rows = await this.database.all(
      'insert into exam_appeals values ($1, $2, $3, $4, $5, null) on conflict do nothing returning seat',
      seat,
      task,
      classId,
      createdAt,
      said,
    );
    return rows.length === 1;
  }

  async answerAppeal(seat: string, task: string, answer: string): Promise<void> {
    await this.database.all(
      'update exam_appeals set answer = $3 where seat = $1 and task = $2',
      seat,
      task,
      answer,
    );
  }

  /** Returns all appeals in an exam session, oldest first. */
  async appeals(classId: string): Promise<readonly (Appeal & { readonly seat: string })[]> {
    const rows = await this.database.all(
      'select * from exam_appeals where class = $1 order by made, seat, task',
      classId,
    );
    return rows.map((row) => ({
      seat: text(row, 'seat'),
      task: text(row, 'task'),
      said: text(row, 'said'),
      answer: row['answer'] === null ? null : text(row, 'answer'),
    }));
  }

  /** Returns the latest version of a candidate's result. */
  async result(seat: string): Promise<ResultRecord | null> {
    const [row] = await this.database.all(
      'select * from exam_results where seat = $1 order by version desc limit 1',
      seat,
    );
    return row === undefined ? null : resultOf(row);
  }

  /** Returns the ID of the seat whose result has this verification code. */
  async findSeatByCode(code: string): Promise<string | null> {
    const [row] = await this.database.all('select seat from exam_results where code = $1', code);
    return row === undefined ? null : text(row, 'seat');
  }

  /** Stores a result, unless another server has already stored the same version. */
  async addResult(
    { classId, seat }: { readonly classId: string; readonly seat: string },
    { version, code, basis, evidence }: ResultRecord,
    createdAt: number,
  ): Promise<void> {
    await this.database.all(
      'insert into exam_results values ($1, $2, $3, $4, $5, $6, $7) on conflict do nothing',
      seat,
      version,
      classId,
      code,
      createdAt,
      basis,
      JSON.stringify(evidence),
    );
  }
}
