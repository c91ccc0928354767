import type { ClassRecord, GradingRule } from '#classroom';
import type { Database } from '../store/sql.ts';
import { updateClassSettings } from '../store/update-settings.ts';

const IN_CLASS = 'seat in (select id from seats where class = $1)';
const RETRY = 'rejections = 0, retry_at = 0';

/** A text that changes whenever an input to a candidate's result does. `x` is the row in `exam_seats`. */
const EXAM_STATE = `cast(coalesce(x.heard, 0) as text) || ' ' || cast(x.extra as text) || ' ' || cast(x.late as text)
  || ' ' || (select cast(count(*) as text) from exam_withdrawn where class = x.class)
  || ' ' || (select cast(count(*) as text) from exam_lab_decisions where seat = x.seat)
  || ' ' || (select settings from exams where class = x.class)`;

const postponeExpiry = (classId: string) => ({
  text: 'update classes set created = $2 where id = $1',
  values: [classId, Date.now()],
});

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
  readonly rejections: number;
  readonly retryAt: number;
  /** The desk's latest state as JSON or, in an exam, a summary of the grading inputs. */
  readonly state: string;
  /** The state from which `result` was computed. Empty before the first poll. */
  readonly seen: string;
}

/** Stores LTI nonces and the grade delivery status of each seat. */
export class LtiStore {
  private readonly database: Database;

  private constructor(database: Database) {
    this.database = database;
  }

  static async open(database: Database): Promise<LtiStore> {
    return new LtiStore(database);
  }

  /** Marks a nonce as used. Returns false if it has been used before. */
  async useNonce(nonce: string, until: number): Promise<boolean> {
    await this.database.all('delete from lti_nonces where until < $1', Date.now());
    const rows = await this.database.all(
      'insert into lti_nonces values ($1, $2) on conflict do nothing returning nonce',
      nonce,
      until,
    );
    return rows.length === 1;
  }

  /** Sets the grade column for a class's seats. If it has changed, their results are sent again. */
  async setGradeColumn(classId: string, lineItem: string): Promise<void> {
    await this.database.all(
      `update lti_seats set line_item = $2, sent = '', ${RETRY} where ${IN_CLASS} and line_item <> $2`,
      classId,
      lineItem,
    );
  }

  /** Sets the rule that selects the graded attempt. If it has changed, the class's scores are computed again. */
  async setGradingRule({ id, settings }: ClassRecord, rule: GradingRule): Promise<void> {
    if (rule === settings.grading?.rule) return;
    await updateClassSettings(this.database, id, ({ grading }) => ({ grading: { ...grading, rule } }));
    await this.database.all(`update lti_seats set seen = '' where ${IN_CLASS}`, id);
  }

  /** Returns the learners' seats that are not in a gradebook yet, including those from earlier releases. */
  async listUnlinkedSeats(classId: string): Promise<readonly Record<'id' | 'name' | 'learner', string>[]> {
    const rows = await this.database.all(
      `select id, name, learner from seats join lti_seats on lti_seats.seat = seats.id
        where class = $1 and not exists (select 1 from activity_seats where activity_seats.seat = seats.id)
        order by joined`,
      classId,
    );
    return rows.map(({ id, name, learner }) => ({
      id: String(id),
      name: String(name),
      learner: String(learner),
    }));
  }

  /** Retries the class's rejected grades, and stops grading any seat that the instructor had as a learner. */
  async instructorLaunched(classId: string, seat: string): Promise<void> {
    await this.database.transaction([
      { text: 'delete from lti_seats where seat = $1', values: [seat] },
      { text: `update lti_seats set ${RETRY} where ${IN_CLASS}`, values: [classId] },
      postponeExpiry(classId),
    ]);
  }

  /**
   * Records a seat's grade column, grants the launching browser access to the seat, and postpones the class's
   * expiry.
   */
  async seatLaunched(
    { seat, platform, learner, lineItem }: Pick<LtiSeat, 'seat' | 'platform' | 'learner' | 'lineItem'>,
    { classId, tokenHash }: { readonly classId: string; readonly tokenHash: string },
  ): Promise<void> {
    await this.database.transaction([
      {
        text: `insert into lti_seats (seat, platform, learner, line_item, seen, result, sent)
          values ($1, $2, $3, $4, '', '', '')
          on conflict (seat) do update set line_item = excluded.line_item, ${RETRY}`,
        values: [seat, platform, learner, lineItem],
      },
      { text: 'update seats set token = $2, asks = null where id = $1', values: [seat, tokenHash] },
      postponeExpiry(classId),
    ]);
  }

  /**
   * Returns the seats whose result may have changed or has not been delivered. Also removes the rows of
   * deleted seats.
   */
  async listPendingSeats(): Promise<readonly LtiSeat[]> {
    await this.database.all('delete from lti_seats where seat not in (select id from seats)');
    const rows = await this.database.all(
      `select * from (
          select lti_seats.*, states.body from lti_seats join states on states.seat = lti_seats.seat
          union all
          select lti_seats.*, ${EXAM_STATE} from lti_seats join exam_seats x on x.seat = lti_seats.seat
            where x.begun is not null
        ) as started
        where line_item <> '' and (seen <> body or (result <> sent and retry_at <= $1))`,
      Date.now(),
    );
    return rows.map((row) => ({
      seat: String(row['seat']),
      platform: String(row['platform']),
      learner: String(row['learner']),
      lineItem: String(row['line_item']),
      result: String(row['result']),
      sent: String(row['sent']),
      submittedAt: Number(row['submitted']),
      rejections: Number(row['rejections']),
      retryAt: Number(row['retry_at']),
      state: String(row['body']),
      seen: String(row['seen']),
    }));
  }

  async saveResult(seat: string, seen: string, result: string, submittedAt = Date.now()): Promise<void> {
    await this.database.transaction([
      {
        text: `update lti_seats set result = $2, submitted = $3, ${RETRY}
          where seat = $1 and (result <> $2 or submitted = 0)`,
        values: [seat, result, submittedAt],
      },
      { text: 'update lti_seats set seen = $2 where seat = $1', values: [seat, seen] },
    ]);
  }

  /** Records that `sent` was delivered. It has no effect if the grade column `lineItem` has been replaced. */
  async markSent(seat: string, sent: string, lineItem: string | null = null): Promise<void> {
    await this.database.all(
      'update lti_seats set sent = $2 where seat = $1 and line_item = coalesce($3, line_item)',
      seat,
      sent,
      lineItem,
    );
  }

  async recordRejection({ seat, lineItem, result, rejections }: LtiSeat, retryAt: number): Promise<void> {
    await this.database.all(
      'update lti_seats set rejections = $4, retry_at = $5 where seat = $1 and line_item = $2 and result = $3',
      seat,
      lineItem,
      result,
      rejections + 1,
      retryAt,
    );
  }
}
