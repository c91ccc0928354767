import type { Adjustment } from '#classroom';
import type { Queries } from '../store/database.ts';

/** A trainee's seat in a course's quiz or exam. Each attempt has its own seat, and therefore its own draw. */
export interface Sitting {
  readonly seat: string;
  readonly trainee: string;
  readonly begunAt: number | null;
}

/** Returns the number of times that a trainee can take a quiz or exam. */
export const getSittingLimit = ({ extraAttempts = 0 }: Adjustment = {}): number => 1 + extraAttempts;

/** Lists the sittings in a quiz or exam, oldest first. `trainee` limits the list to one trainee. */
export function listSittings(db: Queries, classId: string, trainee?: string): Promise<readonly Sitting[]> {
  const all = db
    .selectFrom('activity_seats as link')
    .innerJoin('seats', 'seats.id', 'link.seat')
    .innerJoin('exam_seats', 'exam_seats.seat', 'link.seat')
    .select(['link.seat', 'link.trainee', 'exam_seats.begun as begunAt'])
    .where('link.class', '=', classId)
    .orderBy('seats.joined');
  return (trainee === undefined ? all : all.where('link.trainee', '=', trainee)).execute();
}
