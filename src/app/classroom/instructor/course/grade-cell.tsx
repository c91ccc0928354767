import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { GradebookCell, GradebookRow } from '#classroom';
import { hrefOf } from '../../../platform/routes/route.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { ActivityResult } from '../../trainee/activity-result.tsx';
import type { NamedActivity } from '../../trainee/activity-text.ts';
import { describeSittings } from '../../trainee/exam-sittings.tsx';
import { listGradeNotes } from '../../trainee/grade-text.ts';
import { AttemptsDialog } from '../dashboard/attempts-dialog.tsx';
import type { SendChange } from '../data/instructor-api.ts';
import { hrefOfExamPage } from '../exam/exam-subpage.ts';
import { LateWorkButtons } from '../exam/late-work-buttons.tsx';
import { AdjustmentDialog } from './adjustment-dialog.tsx';

interface GradeCellProps {
  readonly courseId: string;
  readonly row: GradebookRow;
  readonly activity: NamedActivity;
  readonly index: number;
  readonly send: SendChange;
  /** False if an LMS manages the grades. */
  readonly canAdjust: boolean;
}

/** Shows a trainee's grade in an activity and how it counts, with the controls to inspect and adjust it. */
export function GradeCell({ send, canAdjust, ...props }: GradeCellProps) {
  const { t } = useTranslation('grading');
  const [isAdjusting, setAdjusting] = useState(false);
  const { row, activity, index } = props;
  const label = t('adjust.button', { name: row.name, activity: activity.name });
  const notes = listGradeNotes(activity, row.cells[index] ?? null, row.grades[index]);
  const lateWork = row.cells[index]?.lateWork;
  return (
    <td>
      <div className="grade-cell">
        <WorkLink {...props} />
        {canAdjust && (
          <ActionButton
            size="small"
            kind="quiet"
            aria-label={label}
            title={label}
            onPress={() => setAdjusting(true)}
          >
            <span aria-hidden="true">✎</span>
          </ActionButton>
        )}
      </div>
      {notes.length > 0 && <small className="grade-notes">{notes.join(' · ')}</small>}
      {lateWork && <LateWorkButtons seat={lateWork.seat} name={row.name} send={send} />}
      {describeSittings(activity, row.cells[index] ?? null, row.grades[index]).map(({ seat, text }) => (
        <small key={seat} className="grade-notes">
          <a href={hrefOfExamPage(activity.id, { paper: seat })}>{text}</a>
        </small>
      ))}
      {isAdjusting && <AdjustmentDialog {...props} send={send} onClose={() => setAdjusting(false)} />}
    </td>
  );
}

/** The result, which opens the trainee's attempts, their paper or their run in progress. */
function WorkLink({ row, activity, index }: Omit<GradeCellProps, 'send' | 'canAdjust'>) {
  const [isOpen, setOpen] = useState(false);
  const cell: GradebookCell | null = row.cells[index] ?? null;
  const result = <ActivityResult activity={activity} cell={cell} grade={row.grades[index]} />;
  // No paper is behind a kept grade. The newer papers are linked below it.
  if (cell === null || (activity.kind !== 'lab' && row.grades[index]?.isKept)) return result;
  const subject = <span className="u-hidden"> {row.name}</span>;
  if (cell.attempts.length === 0) {
    const href =
      activity.kind === 'lab'
        ? hrefOf({ screen: 'trainer', classId: activity.id, view: { seat: cell.seat } })
        : hrefOfExamPage(activity.id, { paper: cell.seat });
    return (
      <LinkButton size="small" href={href}>
        {result}
        {subject}
      </LinkButton>
    );
  }
  return (
    <>
      <ActionButton size="small" onPress={() => setOpen(true)}>
        {result}
        {subject}
      </ActionButton>
      {isOpen && (
        <AttemptsDialog
          classId={activity.id}
          desk={{ ...cell, id: cell.seat, name: row.name }}
          graded={row.grades[index]?.kept === undefined ? cell.counted : null}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
