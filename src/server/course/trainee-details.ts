import type { TraineeDetails } from '#classroom';
import { inBatches, type Queries } from '../store/database.ts';

/** Returns the student IDs and email addresses in a course, by trainee ID. */
export async function readTraineeDetails(
  db: Queries,
  courseId: string,
): Promise<ReadonlyMap<string, TraineeDetails>> {
  const rows = await db.selectFrom('trainee_details').selectAll().where('class', '=', courseId).execute();
  return new Map(
    rows.map(({ seat, student_id: studentId, email }) => [
      seat,
      { ...(studentId && { studentId }), ...(email && { email }) },
    ]),
  );
}

/** Stores the given fields, by trainee ID, and keeps the others. */
export async function changeTraineeDetails(
  db: Queries,
  courseId: string,
  changes: ReadonlyMap<string, TraineeDetails>,
): Promise<void> {
  const stored = await readTraineeDetails(db, courseId);
  const rows = [...changes].map(([seat, change]) => {
    const { studentId = '', email = '' } = { ...stored.get(seat), ...change };
    return { seat, class: courseId, student_id: studentId, email };
  });
  for (const batch of inBatches(rows))
    await db
      .insertInto('trainee_details')
      .values(batch)
      .onConflict((conflict) =>
        conflict.column('seat').doUpdateSet(({ ref }) => ({
          student_id: ref('excluded.student_id'),
          email: ref('excluded.email'),
        })),
      )
      .execute();
}
