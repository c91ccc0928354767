import type { AttemptResult, Seat } from '#classroom';
import type { Database } from './sql.ts';

/** Verified results of class attempts. The first result stored for an attempt is permanent. */
export class AttemptResultStore {
  private readonly database: Database;

  constructor(database: Database) {
    this.database = database;
  }

  async add({ id }: Pick<Seat, 'id'>, result: AttemptResult): Promise<void> {
    await this.database.all(
      `insert into attempt_results (seat, attempt, class, body)
        select id, cast($2 as integer), class, $3 from seats where id = $1 on conflict do nothing`,
      id,
      result.attempt,
      JSON.stringify(result),
    );
  }

  async ofSeat(seat: string): Promise<readonly AttemptResult[]> {
    const rows = await this.database.all('select body from attempt_results where seat = $1', seat);
    return rows.map((row) => JSON.parse(String(row['body'])) as AttemptResult);
  }
}
