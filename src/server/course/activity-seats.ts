import type { ClassStore } from '../store/class-store.ts';
import type { Database, Statement } from '../store/sql.ts';

/** Links a seat in a lab, quiz or exam to the trainee's seat in the course. */
export interface ActivitySeat {
  readonly seat: string;
  readonly classId: string;
  readonly trainee: string;
}

/** Builds the SQL that links a seat to a trainee. It does nothing for a missing or linked seat. */
export const buildActivitySeatInsert = (seat: string, trainee: string): Statement => ({
  text: 'insert into activity_seats select id, class, cast($2 as text) from seats where id = $1 on conflict do nothing',
  values: [seat, trainee],
});

/** Lists the links of one activity, trainee or seat. */
export async function listActivitySeats(
  database: Database,
  column: 'class' | 'trainee' | 'seat',
  value: string,
): Promise<readonly ActivitySeat[]> {
  const rows = await database.all(`select * from activity_seats where ${column} = $1`, value);
  return rows.map((row) => ({
    seat: String(row['seat']),
    classId: String(row['class']),
    trainee: String(row['trainee']),
  }));
}

/** Tells all servers to close the connections to a class that is being deleted. */
export async function disconnectClass(store: ClassStore, classId: string): Promise<void> {
  for (const { id } of await store.seatsOf(classId)) await store.database.publish(`line ${id} removed`);
}
