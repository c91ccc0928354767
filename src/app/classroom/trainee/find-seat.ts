import { type SeatResponse, seatRoutes } from '#api';
import { type DisconnectReason, isSameSeat, SIGNED_OUT } from '#classroom';
import { apiRequest } from '../../platform/api/api-request.ts';
import type { AppServices } from '../../platform/services.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { readSeat, storeSeatToken } from '../../platform/store/stored-seat.ts';
import { readHostedExamRecord } from '../hosted-exam/hosted-exam-record.ts';
import { followCourse } from './course-access.ts';
import { type AdmissionStatus, fetchSeatRequestStatus } from './join-class.ts';

/** A seat in a lab. The response is null if the server cannot be reached but the run is stored locally. */
export interface LabSeat {
  readonly kind: 'lab';
  readonly response: SeatResponse | null;
}

/** What this browser finds at a PIN. */
export type FoundSeat =
  | LabSeat
  | { readonly kind: 'exam'; readonly token: string }
  | { readonly kind: 'course'; readonly token: string }
  /** This browser has not joined the class yet, or its session has ended. */
  | { readonly kind: 'join'; readonly isSignedOut?: true }
  | AdmissionStatus
  | { readonly kind: 'noServer' }
  | { readonly kind: 'over'; readonly why: DisconnectReason };

/** A course's own seat stores only its token, whereas an activity also stores its lab or its exam. */
const isActivitySeat = async (storage: KeyValueStore, pin: string): Promise<boolean> =>
  (await readSeat(storage, pin))?.seat != null || (await readHostedExamRecord(storage, pin)) !== null;

/** Looks up this browser's seat. If the server cannot be reached, local data decides. */
export async function findSeat(storage: KeyValueStore, pin: string): Promise<FoundSeat> {
  const request = await fetchSeatRequestStatus(storage, pin);
  if (request !== null) return request;
  const stored = await readSeat(storage, pin);
  if (stored === null) return { kind: 'join' };
  const { token } = stored;
  const openExam = (coursePin: string | undefined): FoundSeat => {
    if (coursePin !== undefined) followCourse(storage, coursePin, pin);
    return { kind: 'exam', token };
  };
  const reply = await apiRequest(seatRoutes.open(), { token });
  if (!reply.ok) {
    if (reply.error.detail === SIGNED_OUT)
      return (await isActivitySeat(storage, pin))
        ? { kind: 'over', why: 'unknown' }
        : { kind: 'join', isSignedOut: true };
    if (reply.error.code === 'noSeat') return { kind: 'over', why: 'removed' };
    const exam = await readHostedExamRecord(storage, pin);
    if (exam !== null && isSameSeat(exam.token, token)) return openExam(exam.facts.coursePin);
    return stored.run === null ? { kind: 'noServer' } : { kind: 'lab', response: null };
  }
  const { value } = reply;
  if ('isCourse' in value) return { kind: 'course', token };
  return 'isExam' in value ? openExam(value.coursePin) : { kind: 'lab', response: value };
}

/** Stores the seat token from an LTI launch. Earlier local progress in that seat is preserved. */
export async function storeLtiSeatToken({ storage }: AppServices, pin: string, token: string): Promise<void> {
  await storeSeatToken(storage, pin, token);
}
