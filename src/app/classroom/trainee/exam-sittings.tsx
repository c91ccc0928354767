import { useTranslation } from 'react-i18next';
import {
  type CourseActivity,
  type ExamSitting,
  type Grade,
  type GradebookCell,
  hasPassMark,
} from '#classroom';
import { t } from '#i18n';
import { RowButton } from './activity-item.tsx';
import { formatPercentage } from './activity-text.ts';

function formatOutcome({ exam }: ExamSitting, canFail: boolean): string {
  if (typeof exam === 'string') return t(`class:attempts.status.${exam}`);
  const percent = formatPercentage(exam.points / 10);
  return canFail
    ? t(exam.isPassed ? 'courses:result.passed' : 'courses:result.failed', { percent })
    : percent;
}

/** Describes each attempt if there are several or a kept grade counts, and marks the graded one. */
export function describeSittings(
  activity: CourseActivity,
  cell: GradebookCell | null,
  grade: Grade | undefined,
): readonly { seat: string; text: string }[] {
  const single = grade?.isKept && cell?.exam !== undefined ? [{ seat: cell.seat, exam: cell.exam }] : [];
  return (cell?.sittings ?? single).map((sitting, index) => {
    const key =
      sitting.seat === cell?.seat && cell.percent !== null && grade?.kept === undefined ? 'graded' : 'result';
    const values = { attempt: index + 1, result: formatOutcome(sitting, hasPassMark(activity, grade)) };
    return { seat: sitting.seat, text: t(`exam-session:attempt.${key}`, values) };
  });
}

/** The buttons of a quiz or exam that the trainee has started: continue it, or review it and start again. */
export function SittingButtons(props: {
  readonly name: string;
  readonly cell: GradebookCell;
  /** Whether the trainee can start the activity now. */
  readonly isOpen: boolean;
  readonly onEnter: (attempt: number) => void;
}) {
  const { t } = useTranslation(['exam-session', 'courses']);
  const { name, cell, isOpen, onEnter } = props;
  const { attempt: latest, sittings = [cell], sittingsLeft = 0 } = cell;
  const button = (attempt: number, label: string, kind?: 'primary') => (
    <RowButton key={attempt} label={label} subject={name} kind={kind} onClick={() => onEnter(attempt)} />
  );
  if (sittings.at(-1)?.exam === 'running') return button(latest, t('attempt.continue'), 'primary');
  const reviewLabel = (attempt: number) =>
    latest === 1 ? t('courses:enter.review') : t('attempt.review', { attempt });
  return (
    <>
      {sittings.map((_, index) => button(index + 1, reviewLabel(index + 1)))}
      {isOpen &&
        sittingsLeft > 0 &&
        button(latest + 1, t('attempt.start', { attempt: latest + 1 }), 'primary')}
    </>
  );
}
