import { traineeRoutes } from '#api';
import type { CourseProgress } from '#classroom';
import type { Result } from '#kernel';
import { type ApiError, apiRequest } from '../../platform/api/api-request.ts';
import type { AppServices } from '../../platform/services.ts';
import { restoreExamLock } from '../hosted-exam/update-exam-locks.ts';

/** Loads a trainee's course. If the instructor has restored a running quiz or exam, locks the browser again. */
export async function fetchCourseProgress(
  { storage, examLocks }: Pick<AppServices, 'storage' | 'examLocks'>,
  token: string,
): Promise<Result<CourseProgress, ApiError>> {
  const course = await apiRequest(traineeRoutes.getCourse(), { token });
  if (!course.ok) return course;
  const { activities, trainee } = course.value;
  for (const [index, { pin }] of activities.entries())
    if (trainee.cells[index]?.exam === 'running') await restoreExamLock(examLocks, storage, pin);
  return course;
}
