import { useTranslation } from 'react-i18next';
import type { CandidateRow } from '#exam';
import { getCandidateStatus } from '#exam';
import { formatClock } from '#i18n';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { formatAssessmentScore } from '../../../study/exam/exam-summary.ts';

/** Shows a candidate's status and the actions that the instructor can take. */
export function CandidateTableRow(props: {
  readonly candidate: CandidateRow;
  /** The server's wall-clock time in ms. */
  readonly clock: number;
  readonly paperHref: string;
  /** A pretest or posttest has no passing score. */
  readonly isAssessment: boolean;
  readonly onLate: () => void;
  readonly onDeclineLate: () => void;
  readonly onExtraTime: () => void;
  readonly onRemove: () => void;
}) {
  const { t } = useTranslation(['class', 'exam-session', 'grading']);
  const { candidate, clock } = props;
  const { now, attempt, done, tasks, points, isPassed } = candidate;
  const name =
    attempt === undefined ? candidate.name : t('exam-session:attempt.of', { name: candidate.name, attempt });
  const formatResult = (points: number) =>
    props.isAssessment
      ? formatAssessmentScore(points)
      : t(isPassed ? 'exam.passed' : 'exam.failed', { points });
  const state = getCandidateStatus(candidate, clock);
  const button = (text: string, onClick: () => void, kind?: 'primary' | 'quiet') => (
    <ActionButton size="small" kind={kind} aria-label={`${text}: ${name}`} onPress={onClick}>
      {text}
    </ActionButton>
  );
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>
        {t(`exam.state.${state}`)}
        {now.late > 0 && <small>{t('exam.lateCount', { count: now.late })}</small>}
        {candidate.isLateWorkDeclined && <small>{t('grading:late.declined')}</small>}
      </td>
      <td className="desk-number">{t('exam.doneOf', { done, tasks })}</td>
      <td className="desk-number">
        {now.endsAt === null || now.isOver ? '–' : formatClock(Math.max(0, now.endsAt - clock))}
      </td>
      <td className="desk-number">
        {now.extraMinutes === 0 ? '–' : t('exam.plus', { minutes: now.extraMinutes })}
      </td>
      <td className="desk-number">{points === null ? '–' : formatResult(points)}</td>
      <td>
        <div className="app-row">
          {now.late > 0 && button(t('exam.letCount'), props.onLate, state === 'late' ? 'primary' : undefined)}
          {now.late > 0 &&
            !candidate.isLateWorkDeclined &&
            button(t('grading:late.decline'), props.onDeclineLate)}
          <LinkButton
            size="small"
            href={props.paperHref}
            aria-label={`${t('exam-session:paper.open')}: ${name}`}
          >
            {t('exam-session:paper.open')}
          </LinkButton>
          {!now.isOver && button(t('exam.giveExtra'), props.onExtraTime)}
          {button(t('desk.remove'), props.onRemove, 'quiet')}
        </div>
      </td>
    </tr>
  );
}
