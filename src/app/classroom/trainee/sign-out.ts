import { candidateRoutes, seatRoutes } from '#api';
import { getAttemptNumber } from '#classroom';
import { resumeAnySave } from '#released';
import { fullLog } from '#session';
import { apiRequest } from '../../platform/api/api-request.ts';
import type { AppServices } from '../../platform/services.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { deleteStoredSeat, readSeat } from '../../platform/store/stored-seat.ts';
import { deleteHostedExamData, readHostedExamRecord } from '../hosted-exam/hosted-exam-record.ts';
import { releaseExamLock } from '../hosted-exam/update-exam-locks.ts';
import { forgetCourse } from './course-access.ts';
import { deleteSeatFiles, hasUnsentFiles } from './seat-files.ts';
import { listUnsent } from './team/team-storage.ts';

/** Whether this browser has work in an activity that the server lacks, or cannot confirm. */
export async function hasUnsyncedWork(storage: KeyValueStore, pin: string): Promise<boolean> {
  const stored = await readSeat(storage, pin);
  if (stored === null) return false;
  if (listUnsent(stored).length > 0 || (stored.seat !== null && (await hasUnsentFiles(storage, stored.seat))))
    return true;
  const { token, run } = stored;
  const exam = await readHostedExamRecord(storage, pin);
  if (exam !== null) {
    const reply = await apiRequest(candidateRoutes.open(), { token });
    return reply.ok ? exam.acts.length > reply.value.acts.length : reply.error.code !== 'noSeat';
  }
  if (run === null) return false;
  const reply = await apiRequest(seatRoutes.open(), { token });
  if (!reply.ok) return reply.error.code !== 'noSeat';
  if (!('kept' in reply.value)) return false;
  const { kept, level, seat, isFinished } = reply.value;
  const local = await resumeAnySave(run.save, () => level);
  // A different seed means that the instructor has removed this work.
  if (!local.ok || stored.seat?.seed !== seat.seed) return false;
  const attempt = getAttemptNumber(stored, local.value);
  if (attempt !== kept.attempt) return attempt > kept.attempt;
  return fullLog(local.value).length > kept.seq || (run.outcome !== 'running' && !isFinished);
}

/**
 * Ends this browser's session on the server, and deletes what it stores for the course and its activities. Returns
 * false, and changes nothing, if the server cannot end the session and `isForced` is false.
 */
export async function signOutOfCourse(
  { storage, examLocks }: AppServices,
  coursePin: string,
  activityPins: readonly string[],
  isForced: boolean,
): Promise<boolean> {
  const token = (await readSeat(storage, coursePin))?.token ?? '';
  const response = await apiRequest(seatRoutes.signOut(), { token });
  if (!response.ok && response.error.code !== 'noSeat' && !isForced) return false;
  await forgetCourse(storage);
  for (const pin of [coursePin, ...activityPins]) {
    const stored = await readSeat(storage, pin);
    await releaseExamLock(examLocks, stored?.token ?? '');
    if (stored?.seat) await deleteSeatFiles(storage, stored.seat);
    await deleteStoredSeat(storage, pin);
    await deleteHostedExamData(storage, pin);
  }
  return true;
}
