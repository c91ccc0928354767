import { randomInt } from 'node:crypto';
import { type Activity, isExamSession } from '../classes/class-kinds.ts';
import { createEnrollment } from '../exam/hosted-exam-service.ts';
import { deriveSeed, newId, SEED_UPPER_BOUND } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';

/** Returns the seed that the seats of a class share. Deriving it lets simultaneous first joins agree. */
async function getSharedSeed(store: ClassStore, activity: Activity): Promise<number> {
  const isExam = isExamSession(activity);
  const earlier = await store.db
    .selectFrom(isExam ? 'exam_seats' : 'seats')
    .select('seed')
    .where('class', '=', activity.id)
    .limit(1)
    .executeTakeFirst();
  if (earlier !== undefined) return earlier.seed;
  const seed = deriveSeed(`${await store.getOrCreateSetting('seedSecret', newId)} ${activity.id}`);
  return isExam ? seed : seed % SEED_UPPER_BOUND;
}

/** Adds a seat to a standalone class or exam session, and returns its ID. Returns null if the name is taken. */
export async function addStandaloneSeat(
  store: ClassStore,
  activity: Activity,
  name: string,
  tokenHash: string,
): Promise<string | null> {
  const shared = activity.seeds === 'same' ? await getSharedSeed(store, activity) : undefined;
  const enrollment = isExamSession(activity) ? createEnrollment(shared) : undefined;
  // A browser can learn its seat's seed before the exam starts, so that is never the paper's seed.
  const seed = (enrollment === undefined ? shared : undefined) ?? randomInt(SEED_UPPER_BOUND);
  const seat = { id: newId(), classId: activity.id, name, seed };
  return (await store.addSeat(seat, tokenHash, Date.now(), { enrollment })) ? seat.id : null;
}
