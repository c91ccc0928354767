import { useTranslation } from 'react-i18next';
import { type ExamScore, isQuiz } from '#exam';
import type { ApiError } from '../../platform/api/api-request.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { useHeadingFocus } from '../../shell/heading-focus.ts';
import { NoticePage } from '../../shell/notice-page.tsx';
import {
  activityTextKeys,
  formatAssessmentScore,
  useDateTimeFormatter,
} from '../../study/exam/exam-summary.ts';
import { CourseLink } from './course-link.tsx';
import type { HostedExamClient } from './hosted-exam-client.ts';

/** Why a candidate who has finished cannot see the full result yet. */
export type PendingResultState =
  | { readonly kind: 'grading' | 'labUnverified' }
  | { readonly kind: 'reviewHeld'; readonly score: ExamScore; readonly isShared: boolean };

/**
 * Returns why a request for the result was rejected, with the score if only the review is withheld. Returns
 * null if the cause is temporary.
 */
export async function fetchPendingResultState(
  held: HostedExamClient,
  { code, detail }: ApiError,
): Promise<PendingResultState | null> {
  if (code !== 'reviewHeld') return code === 'labUnverified' ? { kind: code } : null;
  const score = await held.score();
  if (!score.ok) return fetchPendingResultState(held, score.error);
  return { kind: code, score: score.value, isShared: detail === 'shared' };
}

export function PendingResultPage({
  client,
  pending,
}: {
  readonly client: HostedExamClient;
  readonly pending: PendingResultState;
}) {
  const { t } = useTranslation(['exam', 'exam-session', 'assessment']);
  const isOnline = useStore(client.isOnline);
  const formatTime = useDateTimeFormatter();
  const { exam, until, coursePin } = useStore(client.record).facts;
  useHeadingFocus();
  const keyOf = activityTextKeys(exam);
  const isPretest = exam.assessment === 'pretest';
  const heldReason = isPretest
    ? 'assessment:pretest.submitted'
    : coursePin === undefined || isQuiz(exam)
      ? keyOf('held.pending.reviewHeld')
      : 'exam-session:course.reviewHeld';
  const reason =
    pending.kind !== 'reviewHeld'
      ? (`held.pending.${pending.kind}` as const)
      : pending.isShared
        ? 'exam-session:shared.candidate'
        : heldReason;
  return (
    <NoticePage
      tone={isOnline ? 'neutral' : 'warning'}
      title={t(keyOf(pending.kind === 'grading' && isOnline ? 'held.marking' : 'held.submitted'))}
      actions={coursePin === undefined ? null : <CourseLink pin={coursePin} />}
    >
      {pending.kind === 'reviewHeld' && !isPretest && (
        <p>
          <strong>
            {exam.assessment
              ? formatAssessmentScore(pending.score.points)
              : t(pending.score.isPassed ? 'held.scorePassed' : 'held.scoreFailed', {
                  points: pending.score.points,
                })}
          </strong>
        </p>
      )}
      <p role="status">{isOnline ? t(reason, { closesAt: formatTime(until) }) : t('held.resultLater')}</p>
    </NoticePage>
  );
}
