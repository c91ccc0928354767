import type { Selectable } from 'kysely';
import type {
  Appeal,
  ExamEvidence,
  ExamProgressUpdate,
  ExtensionChange,
  LabRun,
  ReceivedExamAction,
  StoredExamSettings,
  UnverifiedLabDecision,
  WithdrawnTask,
} from '#exam';
import { isExamSession } from '../classes/class-kinds.ts';
import { updateClass } from '../store/class-rows.ts';
import { type Database, inBatches, type Queries } from '../store/database.ts';
import { insertForSeat } from '../store/insert-for-seat.ts';
import { fromJson, toJson } from '../store/json.ts';
import type { Tables } from '../store/tables.ts';
import type { ExamSessionContent } from './exam-content.ts';

/**
 * The instructor's decision on work that arrived late, in the order of the stored numbers. A result is pending only
 * while work is `waiting`. Work without a decision that has not been marked so leaves the result as it was issued.
 */
const lateWorkStates = ['undecided', 'accepted', 'waiting', 'declined'] as const;
export type LateWorkState = (typeof lateWorkStates)[number];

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
  readonly lateWork: LateWorkState;
}

/** The time at which the server received a run of a lab. `room` is the lab's level ID. */
export interface LabRunReceipt {
  readonly room: string;
  readonly arrived: number;
}

export interface ReceivedLabRun extends LabRunReceipt {
  readonly run: LabRun;
}

/** The version of a result that an archive provided without its submissions. It cannot be regraded. */
export const ARCHIVED_RESULT_VERSION = 0;

/** One version of a candidate's graded result. */
export interface ResultRecord {
  readonly version: number;
  /** The public verification code. */
  readonly code: string;
  /** A hash of the grading inputs. The exam is regraded if it changes. */
  readonly basis: string;
  readonly evidence: ExamEvidence;
}

interface CandidateSeat {
  readonly classId: string;
  readonly seat: string;
}

const candidateOf = (row: Selectable<Tables['exam_seats']>): CandidateRecord => ({
  seat: row.seat,
  seed: row.seed,
  salt: row.salt,
  begunAt: row.begun,
  extraMinutes: row.extra,
  heard: row.heard,
  countsLate: lateWorkStates[row.late] === 'accepted',
  lateWork: lateWorkStates[row.late] ?? 'undecided',
});

/** Stores exam sessions, candidates and results. */
export class ExamStore {
  private readonly db: Queries;

  constructor(database: Database) {
    this.db = database.queries;
  }

  async settings(classId: string): Promise<StoredExamSettings | null> {
    const row = await this.selectExam(classId).select('settings').executeTakeFirst();
    return row === undefined ? null : fromJson(row.settings);
  }

  async paper(classId: string): Promise<ExamSessionContent> {
    return fromJson((await this.selectExam(classId).select('paper').executeTakeFirstOrThrow()).paper);
  }

  /** Changes a session's settings. If another request changes them first, `change` is called again. */
  async changeSettings(classId: string, change: (settings: StoredExamSettings) => StoredExamSettings) {
    for (;;) {
      const row = await this.selectExam(classId).select('settings').executeTakeFirst();
      if (row === undefined) return;
      const { numUpdatedRows } = await this.db
        .updateTable('exams')
        .set({ settings: toJson(change(fromJson(row.settings))) })
        .where('class', '=', classId)
        .where('settings', '=', row.settings)
        .executeTakeFirstOrThrow();
      if (numUpdatedRows > 0) return;
    }
  }

  private selectExam(classId: string) {
    return this.db.selectFrom('exams').where('class', '=', classId);
  }

  /** Keeps a session until at least the given time. A session in a course expires with the course. */
  extendRetention(classId: string, keptUntil: number): Promise<void> {
    return updateClass(this.db, classId, (one) =>
      isExamSession(one) && one.parent === undefined && keptUntil > one.resultsKeptUntil
        ? { ...one, resultsKeptUntil: keptUntil }
        : one,
    );
  }

  /** Locks admission before releasing the review, so that nobody can join after reading the answers. */
  async releaseReview(classId: string): Promise<void> {
    await this.db.updateTable('classes').set({ locked: 1 }).where('id', '=', classId).execute();
    await this.changeSettings(classId, (settings) => ({
      ...settings,
      holdReview: false,
      isReviewReleased: true,
    }));
  }

  async labDecisions(seat: string): Promise<ReadonlyMap<string, UnverifiedLabDecision>> {
    const rows = await this.db
      .selectFrom('exam_lab_decisions')
      .selectAll()
      .where('seat', '=', seat)
      .orderBy('room')
      .execute();
    return new Map(rows.map(({ room, decision }) => [room, decision]));
  }

  decideLab(seat: string, room: string, decision: UnverifiedLabDecision): Promise<void> {
    return insertForSeat(this.db, 'exam_lab_decisions', seat, { room, decision });
  }

  async candidate(seat: string): Promise<CandidateRecord | null> {
    const row = await this.db
      .selectFrom('exam_seats')
      .selectAll()
      .where('seat', '=', seat)
      .executeTakeFirst();
    return row === undefined ? null : candidateOf(row);
  }

  async candidates(classId: string): Promise<ReadonlyMap<string, CandidateRecord>> {
    const rows = await this.db.selectFrom('exam_seats').selectAll().where('class', '=', classId).execute();
    return new Map(rows.map((row) => [row.seat, candidateOf(row)]));
  }

  /** Returns the history of the extensions that a course grants to one seat or in one session, by seat. */
  async extensions(
    column: 'seat' | 'class',
    id: string,
  ): Promise<ReadonlyMap<string, readonly ExtensionChange[]>> {
    const rows = await this.db
      .selectFrom('activity_seats as link')
      .innerJoin('adjustments', (join) =>
        join.onRef('adjustments.seat', '=', 'link.trainee').onRef('adjustments.activity', '=', 'link.class'),
      )
      .select(['link.seat', 'adjustments.body'])
      .where(`link.${column}`, '=', id)
      .orderBy('adjustments.n')
      .execute();
    const bySeat = new Map<string, ExtensionChange[]>();
    for (const { seat, body } of rows) bySeat.set(seat, [...(bySeat.get(seat) ?? []), fromJson(body)]);
    return bySeat;
  }

  /** Records the start time. Repeated calls have no effect. */
  async begin(seat: string, at: number): Promise<void> {
    await this.updateCandidate(seat).set({ begun: at }).where('begun', 'is', null).execute();
  }

  async setExtraTime(seat: string, minutes: number): Promise<void> {
    await this.updateCandidate(seat).set({ extra: minutes }).execute();
  }

  /** Accepted work stays accepted, because it is part of a signed result. */
  async setLateWork(seat: string, state: LateWorkState): Promise<void> {
    await this.updateCandidate(seat)
      .set({ late: lateWorkStates.indexOf(state) })
      .where('late', '<>', lateWorkStates.indexOf('accepted'))
      .execute();
  }

  private updateCandidate(seat: string, db = this.db) {
    return db.updateTable('exam_seats').where('seat', '=', seat);
  }

  /** Stores a progress update. Existing actions are never overwritten. */
  async addUpdate(
    { classId, seat }: CandidateSeat,
    { from, acts, rooms }: ExamProgressUpdate,
    { arrived, isLate }: { readonly arrived: number; readonly isLate: boolean },
  ): Promise<void> {
    const receipt = { seat, class: classId, arrived };
    const actions = acts.map((act, index) => ({ ...receipt, seq: from + index, act: toJson(act) }));
    await this.db.transaction().execute(async (db) => {
      for (const batch of inBatches(actions))
        await db
          .insertInto('exam_acts')
          .values(batch)
          .onConflict((conflict) => conflict.doNothing())
          .execute();
      for (const [room, labRun] of Object.entries(rooms)) {
        const run = toJson(labRun);
        await db
          .insertInto('exam_runs')
          .values({ ...receipt, room, late: Number(isLate), run })
          .onConflict((conflict) => conflict.columns(['seat', 'room', 'late']).doUpdateSet({ arrived, run }))
          .execute();
      }
      await this.updateCandidate(seat, db).set({ heard: arrived }).execute();
    });
  }

  async actions(seat: string): Promise<readonly ReceivedExamAction[]> {
    const rows = await this.db
      .selectFrom('exam_acts')
      .selectAll()
      .where('seat', '=', seat)
      .orderBy('seq')
      .execute();
    return rows.map(({ act, arrived }) => ({ ...fromJson(act), arrived }));
  }

  /** Returns when each lab run was received, oldest first within each lab. */
  runArrivals(seat: string): Promise<readonly LabRunReceipt[]> {
    return this.selectRuns(seat).execute();
  }

  async runs(seat: string): Promise<readonly ReceivedLabRun[]> {
    const rows = await this.selectRuns(seat).select('run').execute();
    return rows.map((row) => ({ ...row, run: fromJson(row.run) }));
  }

  private selectRuns(seat: string) {
    return this.db
      .selectFrom('exam_runs')
      .select(['room', 'arrived'])
      .where('seat', '=', seat)
      .orderBy('room')
      .orderBy('late');
  }

  /** Returns the tasks that are excluded from grading, with the reasons. */
  withdrawn(classId: string): Promise<readonly WithdrawnTask[]> {
    return this.db
      .selectFrom('exam_withdrawn')
      .select(['task', 'why'])
      .where('class', '=', classId)
      .orderBy('task')
      .execute();
  }

  async withdraw(classId: string, task: string, why: string, createdAt: number): Promise<void> {
    await this.db
      .insertInto('exam_withdrawn')
      .values({ class: classId, task, made: createdAt, why })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
  }

  /** Stores an appeal. Returns false if the candidate has already appealed this task. */
  async appeal(
    { classId, seat }: CandidateSeat,
    { task, said }: Pick<Appeal, 'task' | 'said'>,
    createdAt: number,
  ): Promise<boolean> {
    const added = await this.db
      .insertInto('exam_appeals')
      .values({ seat, task, class: classId, made: createdAt, said })
      .onConflict((conflict) => conflict.doNothing())
      .returning('seat')
      .executeTakeFirst();
    return added !== undefined;
  }

  async answerAppeal(seat: string, task: string, answer: string): Promise<void> {
    await this.db
      .updateTable('exam_appeals')
      .set({ answer })
      .where('seat', '=', seat)
      .where('task', '=', task)
      .execute();
  }

  /** Returns all appeals in an exam session, oldest first. */
  appeals(classId: string): Promise<readonly (Appeal & { readonly seat: string })[]> {
    return this.db
      .selectFrom('exam_appeals')
      .select(['seat', 'task', 'said', 'answer'])
      .where('class', '=', classId)
      .orderBy('made')
      .orderBy('seat')
      .orderBy('task')
      .execute();
  }

  /** Returns the latest version of a candidate's result. */
  async result(seat: string): Promise<ResultRecord | null> {
    const row = await this.db
      .selectFrom('exam_results')
      .select(['version', 'code', 'basis', 'evidence'])
      .where('seat', '=', seat)
      .orderBy('version', 'desc')
      .limit(1)
      .executeTakeFirst();
    return row === undefined ? null : { ...row, evidence: fromJson(row.evidence) };
  }

  /** Returns the ID of the seat whose result has this verification code. */
  async findSeatByCode(code: string): Promise<string | null> {
    const row = await this.db
      .selectFrom('exam_results')
      .select('seat')
      .where('code', '=', code)
      .executeTakeFirst();
    return row?.seat ?? null;
  }

  /** Stores a result, unless another server has already stored the same version. */
  async addResult(
    { classId, seat }: CandidateSeat,
    { version, code, basis, evidence }: ResultRecord,
    createdAt: number,
  ): Promise<void> {
    await this.db
      .insertInto('exam_results')
      .values({ seat, version, class: classId, code, made: createdAt, basis, evidence: toJson(evidence) })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
  }
}
