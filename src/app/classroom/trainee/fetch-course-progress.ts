import { traineeRoutes } from '#api';
import { type CourseProgress, formatSeatToken, parseSeatToken } from '#classroom';
import type { Result } from '#kernel';
import { type ApiError, apiRequest } from '../../platform/api/api-request.ts';
import type { AppServices } from '../../platform/services.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { readSeat, storeSeatToken } from '../../platform/store/stored-seat.ts';
import { restoreExamLock } from '../hosted-exam/update-exam-locks.ts';

/** Gives this browser's seat in an activity the session with which it has signed in to the course. */
async function renewSession(storage: KeyValueStore, pin: string, courseToken: string): Promise<void> {
  const stored = await readSeat(storage, pin);
  if (stored === null) return;
  const token = formatSeatToken(parseSeatToken(stored.token).key, parseSeatToken(courseToken).session);
  if (token !== stored.token) await storeSeatToken(storage, pin, token);
}

/** Loads a trainee's course. If the instructor has restored a running quiz or exam, locks the browser again. */
export async function fetchCourseProgress(
  { storage, examLocks }: Pick<AppServices, 'storage' | 'examLocks'>,
  token: string,
): Promise<Result<CourseProgress, ApiError>> {
  const course = await apiRequest(traineeRoutes.getCourse(), { token });
  if (!course.ok) return course;
  const { activities, trainee } = course.value;
  for (const [index, { pin }] of activities.entries()) {
    await renewSession(storage, pin, token);
    if (trainee.cells[index]?.exam === 'running') await restoreExamLock(examLocks, storage, pin);
  }
  return course;
}
