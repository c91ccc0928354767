import type { Adjustment, AdjustmentRecord } from '#classroom';
import type { Queries } from '../store/database.ts';
import { fromJson, toJson } from '../store/json.ts';

/** Returns a trainee's adjustments in an activity, oldest first. The last one is in effect. */
export type AdjustmentHistories = (trainee: string, activity: string) => readonly AdjustmentRecord[];

/** Stores the exceptions that instructors make for single trainees. Entries are never changed. */
export class AdjustmentStore {
  private readonly db: Queries;

  constructor(db: Queries) {
    this.db = db;
  }

  async add(courseId: string, trainee: string, activity: string, record: AdjustmentRecord): Promise<void> {
    // If a simultaneous request takes the number, try the next one.
    for (let n = (await this.read('seat', trainee))(trainee, activity).length + 1; ; n++) {
      const added = await this.db
        .insertInto('adjustments')
        .values({ seat: trainee, activity, n, class: courseId, body: toJson(record) })
        .onConflict((conflict) => conflict.doNothing())
        .returning('n')
        .executeTakeFirst();
      if (added !== undefined) return;
    }
  }

  /** Reads the adjustments of one trainee (`seat`) or of a whole course (`class`). */
  async read(column: 'seat' | 'class', id: string): Promise<AdjustmentHistories> {
    const rows = await this.db
      .selectFrom('adjustments')
      .selectAll()
      .where(column, '=', id)
      .orderBy('n')
      .execute();
    const histories = new Map<string, AdjustmentRecord[]>();
    for (const { seat, activity, body } of rows) {
      const key = `${seat} ${activity}`;
      histories.set(key, [...(histories.get(key) ?? []), fromJson(body)]);
    }
    return (trainee, activity) => histories.get(`${trainee} ${activity}`) ?? [];
  }

  /** Whether a trainee has an adjustment in any activity. */
  async exist(trainee: string): Promise<boolean> {
    const rows = this.db.selectFrom('adjustments').select('n').where('seat', '=', trainee);
    return (await rows.limit(1).executeTakeFirst()) !== undefined;
  }

  /** Returns the adjustment that is in effect for a trainee in an activity. */
  async current(trainee: string, activity: string): Promise<Adjustment | undefined> {
    return (await this.read('seat', trainee))(trainee, activity).at(-1);
  }
}
