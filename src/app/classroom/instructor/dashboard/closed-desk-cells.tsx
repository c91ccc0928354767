import { useTranslation } from 'react-i18next';
import { type AttemptResult, attemptStatus, type LabResult } from '#classroom';
import { t } from '#i18n';
import { MedalBadge } from '../../../shell/medal-badge.tsx';
import { ToneIcon } from '../../../shell/tone.tsx';
import { formatPoints, listGradeNotes } from '../../trainee/grade-text.ts';
import type { ClosedDesk } from './closed-desk.ts';

function describePractice({ row, score }: AttemptResult): string {
  if (row === null) return '';
  const medal = score?.medal ?? 'none';
  if (row.outcome !== 'running')
    return medal === 'none'
      ? t('class:closed.noMedal')
      : `${t('class:attempts.status.won')}, ${t(`class:appeal.medal.${medal}`)}`;
  return row.design === undefined && row.year === undefined
    ? t('class:closed.met', { met: row.met, all: row.objectives })
    : t('class:attempts.status.running');
}

/** Says how the graded attempt ended, and what the trainee has achieved in practice since. */
export function GradedStatusCell({ closed }: { readonly closed: ClosedDesk }) {
  const { t } = useTranslation('class');
  const { graded, practice, shown } = closed;
  const status = graded && attemptStatus(graded, shown);
  const tone = status === 'won' ? 'good' : 'neutral';
  return (
    <td data-tone={tone}>
      <span className="desk-status">
        <ToneIcon tone={tone} />
        {t(status === undefined ? 'closed.noAttempt' : `attempts.status.${status}`)}
      </span>
      {practice && <small>{t('closed.practice', { result: describePractice(practice) })}</small>}
    </td>
  );
}

function describeGrade({ cell, grade }: LabResult) {
  const percent = grade.percent ?? (grade.status === 'missing' ? 0 : null);
  const points = percent === null ? '–' : formatPoints(percent);
  return {
    points: grade.isResultPending ? t('grading:pending.value') : points,
    notes: listGradeNotes({ kind: 'lab' }, cell, grade).join(' · '),
  };
}

/** Shows the gradebook's grade. If the members of a team have different ones, it lists each. */
export function GradeCell({ closed: { results, graded, isOpen } }: { readonly closed: ClosedDesk }) {
  const grades = results.map((result) => ({ name: result.name, ...describeGrade(result) }));
  const isShared = new Set(grades.map(({ points, notes }) => points + notes)).size === 1;
  // The row of a design or a year has its own column for the medal.
  const hasMedalColumn = graded?.row?.design !== undefined || graded?.row?.year !== undefined;
  const medal = isOpen || hasMedalColumn ? 'none' : (graded?.score?.medal ?? 'none');
  return (
    <td>
      {grades.slice(0, isShared ? 1 : undefined).map(({ name, points, notes }) => (
        <div key={name}>
          {!isShared && `${name}: `}
          <strong>{points}</strong>
          {notes !== '' && <small>{notes}</small>}
        </div>
      ))}
      {medal !== 'none' && <MedalBadge medal={medal} />}
    </td>
  );
}
