import {
  awardsCertificate,
  type ExamEvidence,
  type ExamResult,
  formatCertificateNumber,
  PASS_SCORE,
} from '#exam';
import { createStore } from '../../platform/store/external-store.ts';
import { isUngradedLaunch, lmsLaunch } from './lms-launch.ts';

/** The points that are needed to pass. Only a SCORM package changes it, before the game starts. */
export const passingScore = createStore(PASS_SCORE);

/** Applies a SCORM pass mark from 0 to 100, which is compared with a tenth of the points. */
export function setPassMark(passMark: number | undefined): void {
  // Allow for floating-point error in a scaled value such as 0.55.
  passingScore.set(passMark === undefined ? PASS_SCORE : Math.max(0, Math.ceil(passMark * 10 - 1e-5)));
}

/** Whether a result counts as passed, both on the screen and in the LMS. */
export const meetsPassingScore = ({ points }: Pick<ExamResult, 'points'>): boolean =>
  points >= passingScore.get();

/** Whether a sitting was taken in an LMS session that is not graded. A review also shows graded ones. */
export const isUngradedSitting = (evidence: ExamEvidence): boolean =>
  isUngradedLaunch() && !lmsLaunch.get()?.gradedSittings?.includes(formatCertificateNumber(evidence));

/** A lower pass mark does not earn a certificate, because the evidence file records the standard result. */
export const offersCertificate = (evidence: ExamEvidence): boolean =>
  !isUngradedSitting(evidence) && awardsCertificate(evidence) && meetsPassingScore(evidence.result);
