import { seatRoutes, traineeRoutes } from '#api';
import { type GradingPolicy, getWeight } from '#classroom';
import type { ModeId } from '../../game/modes.ts';
import { apiRequest } from '../../platform/api/api-request.ts';
import { isFromClassServer, readLmsPackage } from '../../platform/routes/page-host.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { listSeats } from '../../platform/store/stored-seat.ts';

interface HintOptions {
  readonly hints?: boolean | undefined;
  readonly answerHint?: boolean | undefined;
}

const withholdsAnswers = (
  grading: GradingPolicy | undefined,
  { hints, answerHint }: HintOptions = {},
): boolean => (grading !== undefined && getWeight(grading) > 0) || hints === false || answerHint === false;

/** Whether a seat's lab or course has the level as an activity that withholds answers and has not been closed. */
async function isWithheldBySeat(token: string, levelId: string): Promise<boolean> {
  const reply = await apiRequest(seatRoutes.open(), { token });
  // A seat that cannot be checked counts as withholding, so that going offline reveals nothing.
  if (!reply.ok) return reply.error.code !== 'noSeat';
  if ('isCourse' in reply.value) {
    const course = await apiRequest(traineeRoutes.getCourse(), { token });
    if (!course.ok) return true;
    return course.value.activities.some(
      (one) =>
        one.levelId === levelId &&
        one.grading.closedAt === undefined &&
        withholdsAnswers(one.grading, one.settings),
    );
  }
  if (!('seat' in reply.value)) return false;
  const { seat, notice } = reply.value;
  if (seat.settings.levelId !== levelId || notice === 'closed') return false;
  return withholdsAnswers(seat.settings.grading, seat.settings.options);
}

/**
 * Whether a challenge's reference designs can be opened after a submission. Copying one earns gold, so they are
 * withheld in exams and SCORM packages, and while a class in this browser grades the level or restricts its hints.
 */
export async function canOpenReferences(
  storage: KeyValueStore,
  levelId: string,
  mode: ModeId,
): Promise<boolean> {
  if (mode === 'watch') return true;
  if (mode === 'exam' || mode === 'lms' || readLmsPackage() !== null) return false;
  if (!isFromClassServer()) return true;
  for (const { token, seat } of (await listSeats(storage)).values()) {
    const isOtherLab =
      seat !== null && seat.settings.course === undefined && seat.settings.levelId !== levelId;
    if (!isOtherLab && (await isWithheldBySeat(token, levelId))) return false;
  }
  return true;
}
