import { candidateRoutes } from '#api';
import { type CandidateExamStatus, isQuiz } from '#exam';
import { apiRequest } from '../../platform/api/api-request.ts';
import type { CrossTabStore } from '../../platform/store/cross-tab-store.ts';
import type { ExamLock } from '../../platform/store/exam-locks.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { readSeat } from '../../platform/store/stored-seat.ts';
import { readHostedExamRecord } from './hosted-exam-record.ts';

type ExamLocks = CrossTabStore<readonly ExamLock[]>;
type ExamSeat = Omit<ExamLock, 'endsAt' | 'aheadMs'>;

const STATUS_TIMEOUT_MS = 4000;

/** Holds a seat's lock while the server reports that its exam is in progress, and releases it otherwise. */
export async function updateExamLock(
  locks: ExamLocks,
  seat: ExamSeat,
  { endsAt, isOver, clock }: CandidateExamStatus,
): Promise<void> {
  if (endsAt === null || isOver) return releaseExamLock(locks, seat.token);
  if (locks.get().some((one) => one.token === seat.token && one.endsAt === endsAt)) return;
  const lock = { ...seat, endsAt, aheadMs: clock - Date.now() };
  await locks.change((all) => [...all.filter(({ token }) => token !== seat.token), lock]);
}

export async function releaseExamLock(locks: ExamLocks, token: string): Promise<void> {
  if (locks.get().some((one) => one.token === token))
    await locks.change((all) => all.filter((one) => one.token !== token));
}

/** Takes a removed seat's lock again if the instructor has restored it while its exam is still in progress. */
export async function restoreExamLock(locks: ExamLocks, storage: KeyValueStore, pin: string): Promise<void> {
  if (locks.get().some((lock) => lock.pin === pin)) return;
  const [record, stored] = [await readHostedExamRecord(storage, pin), await readSeat(storage, pin)];
  if (record === null) return;
  const { facts } = record;
  const { token } = stored ?? record;
  const status = await apiRequest(candidateRoutes.getStatus(), { token, timeoutMs: STATUS_TIMEOUT_MS });
  const seat = { pin, token, coursePin: facts.coursePin, isQuiz: isQuiz(facts.exam) };
  if (status.ok) await updateExamLock(locks, seat, status.value);
}

/**
 * Checks each lock with the server, because the exam's tab may be closed. The local clock decides only if the
 * server does not answer.
 */
export async function refreshExamLocks(locks: ExamLocks): Promise<void> {
  for (const lock of locks.get()) {
    const { token, endsAt, aheadMs } = lock;
    const status = await apiRequest(candidateRoutes.getStatus(), { token, timeoutMs: STATUS_TIMEOUT_MS });
    if (status.ok) await updateExamLock(locks, lock, status.value);
    else if (status.error.code === 'noSeat' || Date.now() + aheadMs > endsAt)
      await releaseExamLock(locks, token);
  }
}
