import type { AttemptResult, Seat } from '#classroom';
import type { Queries } from './database.ts';
import { insertForSeat } from './insert-for-seat.ts';
import { fromJson, toJson } from './json.ts';

/** Verified results of class attempts. The first result stored for an attempt is permanent. */
export class AttemptResultStore {
  private readonly db: Queries;

  constructor(db: Queries) {
    this.db = db;
  }

  async add({ id }: Pick<Seat, 'id'>, result: AttemptResult): Promise<void> {
    await insertForSeat(this.db, 'attempt_results', id, { attempt: result.attempt, body: toJson(result) });
  }

  async ofSeat(seat: string): Promise<readonly AttemptResult[]> {
    const rows = await this.db
      .selectFrom('attempt_results')
      .select('body')
      .where('seat', '=', seat)
      .execute();
    return rows.map(({ body }) => fromJson(body));
  }
}
