import { type ExpressionBuilder, type NotNull, sql } from 'kysely';
import type { DeliveryProblem, GradingRule } from '#classroom';
import type { Activity } from '../classes/class-kinds.ts';
import { newId } from '../secrets.ts';
import { updateActivity } from '../store/class-rows.ts';
import type { Database, Queries } from '../store/database.ts';
import { type Json, toJson } from '../store/json.ts';
import { REMOVED_KEY_PATTERN } from '../store/removed-rows.ts';
import type { Tables } from '../store/tables.ts';
import { parseStoredScore } from './result.ts';

/** Makes a rejected grade due for delivery again. */
const RETRY = { rejections: 0, retry_at: 0 };

/** Builds a text that changes whenever an input to a candidate's result does. */
function summarizeExamState(eb: ExpressionBuilder<Tables, 'exam_seats'>) {
  const count = eb.fn.countAll().as('count');
  const inputs = [
    eb.fn.coalesce('exam_seats.heard', eb.lit(0)),
    eb.ref('exam_seats.extra'),
    eb.ref('exam_seats.late'),
    eb.selectFrom('exam_withdrawn').select(count).whereRef('exam_withdrawn.class', '=', 'exam_seats.class'),
    eb
      .selectFrom('exam_lab_decisions')
      .select(count)
      .whereRef('exam_lab_decisions.seat', '=', 'exam_seats.seat'),
    eb.selectFrom('exams').select('settings').whereRef('exams.class', '=', 'exam_seats.class'),
  ];
  return sql<string>`${sql.join(
    inputs.map((input) => eb.cast(input, 'text')),
    sql` || ' ' || `,
  )}`;
}

/** Whether the platform has accepted a grade for the seat that has taken the place of a removed one. */
const hasNewerGrade = (eb: ExpressionBuilder<Tables, 'lti_seats'>) =>
  eb.exists(
    eb
      .selectFrom('lti_seats as newer')
      .select('newer.seat')
      .whereRef('newer.learner', '=', 'lti_seats.learner')
      .whereRef('newer.line_item', '=', 'lti_seats.line_item')
      .where('newer.seat', 'not like', REMOVED_KEY_PATTERN)
      .where('newer.sent', '<>', ''),
  );

const updateSeatsOf = (db: Queries, classId: string) =>
  db
    .updateTable('lti_seats')
    .where('seat', 'in', db.selectFrom('seats').select('id').where('class', '=', classId));

const postponeExpiry = (db: Queries, classId: string) =>
  db.updateTable('classes').set({ created: Date.now() }).where('id', '=', classId).execute();

/** Links a seat to a platform user and tracks the delivery of their grade. */
export interface LtiSeat {
  readonly seat: string;
  readonly platform: string;
  readonly learner: string;
  readonly lineItem: string;
  readonly result: string;
  readonly sent: string;
  /** When the learner achieved the result; 0 if unknown. */
  readonly submittedAt: number;
  /** A result that was achieved by this time is a regrade. It is 0 until a submission has been delivered. */
  readonly regradeUntil: number;
  readonly problem: Json<DeliveryProblem> | null;
  readonly rejections: number;
  readonly retryAt: number;
  /** The desk's latest state as JSON or, in an exam, a summary of the grading inputs. */
  readonly state: string;
  /** The state from which `result` was computed. Any other text causes it to be computed again. */
  readonly seen: string;
}

/** Stores LTI nonces and the grade delivery status of each seat. */
export class LtiStore {
  private readonly db: Queries;

  constructor(database: Database) {
    this.db = database.queries;
  }

  /** Marks a nonce as used. Returns false if it has been used before. */
  async useNonce(nonce: string, until: number): Promise<boolean> {
    await this.db.deleteFrom('lti_nonces').where('until', '<', Date.now()).execute();
    const added = await this.db
      .insertInto('lti_nonces')
      .values({ nonce, until })
      .onConflict((conflict) => conflict.doNothing())
      .returning('nonce')
      .executeTakeFirst();
    return added !== undefined;
  }

  /** Sets the grade column for a class's seats. If it has changed, their results are sent again. */
  async setGradeColumn(classId: string, lineItem: string): Promise<void> {
    await updateSeatsOf(this.db, classId)
      .set({ line_item: lineItem, sent: '', regrade_until: 0, problem: null, ...RETRY })
      .where('line_item', '<>', lineItem)
      .execute();
  }

  /** Sets the rule that selects the graded attempt. If it has changed, the class's scores are computed again. */
  async setGradingRule({ id, grading }: Activity, rule: GradingRule): Promise<void> {
    if (rule === grading?.rule) return;
    await this.db.transaction().execute(async (db) => {
      await updateActivity(db, id, (one) => ({ ...one, grading: { ...one.grading, rule } }));
      // A unique text makes `saveResult` discard a score that is still being computed with the previous rule.
      await updateSeatsOf(db, id).set({ seen: newId() }).execute();
      await updateSeatsOf(db, id).set({ regrade_until: Date.now() }).where('regrade_until', '>', 0).execute();
    });
  }

  /** Returns the learners' seats that are not in a gradebook yet, including those from earlier releases. */
  listUnlinkedSeats(classId: string): Promise<readonly Record<'id' | 'name' | 'learner', string>[]> {
    return this.db
      .selectFrom('seats')
      .innerJoin('lti_seats', 'lti_seats.seat', 'seats.id')
      .leftJoin('activity_seats', 'activity_seats.seat', 'seats.id')
      .select(['id', 'name', 'learner'])
      .where('seats.class', '=', classId)
      .where('activity_seats.seat', 'is', null)
      .orderBy('joined')
      .execute();
  }

  /** Retries the class's rejected grades, and stops grading any seat that the instructor had as a learner. */
  async instructorLaunched(classId: string, seat: string): Promise<void> {
    await this.db.transaction().execute(async (db) => {
      await db.deleteFrom('lti_seats').where('seat', '=', seat).execute();
      await updateSeatsOf(db, classId).set(RETRY).execute();
      await postponeExpiry(db, classId);
    });
  }

  /**
   * Records a seat's grade column, grants the launching browser access to the seat, and postpones the class's
   * expiry.
   */
  async seatLaunched(
    { seat, platform, learner, lineItem }: Pick<LtiSeat, 'seat' | 'platform' | 'learner' | 'lineItem'>,
    { classId, tokenHash }: { readonly classId: string; readonly tokenHash: string },
  ): Promise<void> {
    await this.db.transaction().execute(async (db) => {
      await db
        .insertInto('lti_seats')
        .values({ seat, platform, learner, line_item: lineItem, seen: '', result: '', sent: '' })
        .onConflict((conflict) => conflict.column('seat').doUpdateSet({ line_item: lineItem, ...RETRY }))
        .execute();
      await db.updateTable('seats').set({ token: tokenHash }).where('id', '=', seat).execute();
      await postponeExpiry(db, classId);
    });
  }

  /**
   * Returns the seats whose result may have changed or has not been delivered. A removed seat comes first,
   * so that its grade never replaces a newer one. Also removes the rows of deleted seats.
   */
  async listPendingSeats(): Promise<readonly LtiSeat[]> {
    const { db } = this;
    await db.deleteFrom('lti_seats').where('seat', 'not in', db.selectFrom('seats').select('id')).execute();
    const labs = db.selectFrom('states').select(['seat', 'body as state']);
    const exams = db
      .selectFrom('exam_seats')
      .select((eb) => ['seat', summarizeExamState(eb).as('state')])
      .where('begun', 'is not', null);
    return db
      .selectFrom('lti_seats')
      .innerJoin(exams.unionAll(labs).as('started'), 'started.seat', 'lti_seats.seat')
      .select(['lti_seats.seat', 'platform', 'learner', 'result', 'sent', 'rejections', 'state', 'seen'])
      .select(['line_item as lineItem', 'submitted as submittedAt', 'retry_at as retryAt'])
      .select(['regrade_until as regradeUntil', 'problem'])
      .where('line_item', '<>', '')
      .where((eb) => {
        const isDue = eb('result', '<>', eb.ref('sent')).and('retry_at', '<=', Date.now());
        return eb
          .case()
          .when('lti_seats.seat', 'like', REMOVED_KEY_PATTERN)
          .then(isDue.and(eb.not(hasNewerGrade(eb))))
          .else(eb.or([eb('seen', '<>', eb.ref('state')), isDue]))
          .end();
      })
      .orderBy((eb) => eb('lti_seats.seat', 'not like', REMOVED_KEY_PATTERN))
      .execute();
  }

  /** Stores the result for a pending seat's state. Returns false if the seat has changed since it was listed. */
  saveResult({ seat, seen, state }: LtiSeat, result: string, submittedAt: number): Promise<boolean> {
    return this.db.transaction().execute(async (db) => {
      const update = db.updateTable('lti_seats').where('seat', '=', seat);
      const { numUpdatedRows } = await update
        .set({ seen: state })
        .where('seen', '=', seen)
        .executeTakeFirstOrThrow();
      if (numUpdatedRows === 0n) return false;
      await update
        .set({ result, submitted: submittedAt, ...RETRY })
        .where((eb) => eb('result', '<>', result).or('submitted', '=', 0))
        .execute();
      return true;
    });
  }

  /** Records that a result was delivered. It has no effect if the grade column has been replaced. */
  async markSent({ seat, lineItem, result, submittedAt }: LtiSeat): Promise<void> {
    await this.db.transaction().execute(async (db) => {
      const update = db.updateTable('lti_seats').where((eb) => eb.and({ seat, line_item: lineItem }));
      await update.set({ sent: result, problem: null }).execute();
      if (parseStoredScore(result).progress === 'Completed')
        await update.set({ regrade_until: submittedAt }).where('regrade_until', '<', submittedAt).execute();
    });
  }

  async recordProblem(seat: LtiSeat, problem: DeliveryProblem): Promise<void> {
    if (toJson(problem) !== seat.problem)
      await this.updateDelivery(seat)
        .set({ problem: toJson(problem) })
        .execute();
  }

  async recordRejection(seat: LtiSeat, detail: string, retryAt: number): Promise<void> {
    const problem = toJson<DeliveryProblem>({ kind: 'rejected', detail });
    await this.updateDelivery(seat)
      .set({ problem, rejections: seat.rejections + 1, retry_at: retryAt })
      .execute();
  }

  private updateDelivery({ seat, lineItem, result }: LtiSeat) {
    return this.db.updateTable('lti_seats').where((eb) => eb.and({ seat, line_item: lineItem, result }));
  }

  /** Returns the seats of a class whose result could not be delivered. */
  listUndelivered(classId: string) {
    return this.db
      .selectFrom('seats')
      .innerJoin('lti_seats', 'lti_seats.seat', 'seats.id')
      .select(['seat', 'name', 'result', 'problem'])
      .where('class', '=', classId)
      .whereRef('result', '<>', 'sent')
      .where('problem', 'is not', null)
      .$narrowType<{ problem: NotNull }>()
      .orderBy('called')
      .execute();
  }

  async retryRejected(classId: string): Promise<void> {
    await updateSeatsOf(this.db, classId).set(RETRY).where('rejections', '>', 0).execute();
  }
}
