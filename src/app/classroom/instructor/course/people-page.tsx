import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { GradebookRow } from '#classroom';
import { hrefOf } from '../../../platform/routes/route.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { AdmissionLock } from '../admission/admission-lock.tsx';
import { CodeDialog, ReplaceCodeDialog, SignOutDialog } from '../admission/code-dialogs.tsx';
import { MoreMenu } from '../controls/more-menu.tsx';
import { HistoryButton } from '../history/history-dialog.tsx';
import { RosterDialog } from '../roster/roster-dialog.tsx';
import { formatAttendance } from './attendance.ts';
import type { CoursePageProps } from './course-page-props.ts';
import { sortByName } from './gradebook-export.ts';
import {
  DetailsDialog,
  EraseTraineeDialog,
  ExcuseDialog,
  RemoveDialog,
  RenameDialog,
} from './trainee-dialogs.tsx';

const removals = [
  { label: 'remove', Dialog: RemoveDialog },
  { label: 'roster:erase.command', Dialog: EraseTraineeDialog },
] as const;
const actions = [
  { label: 'people.showCode', Dialog: CodeDialog },
  { label: 'people.replaceCode', Dialog: ReplaceCodeDialog },
  { label: 'people.excuse', Dialog: ExcuseDialog },
  { label: 'gradebook.rename', Dialog: RenameDialog },
  { label: 'people.details', Dialog: DetailsDialog },
  ...removals,
] as const;
const lmsActions = [{ label: 'people.signOut', Dialog: SignOutDialog }, ...removals] as const;

/** Lists a course's trainees without their grades, and controls who can join. */
export function PeoplePage({ gradebook, send }: CoursePageProps) {
  const { t } = useTranslation(['courses', 'roster']);
  const [isImporting, setImporting] = useState(false);
  const { course, rows } = gradebook;
  const isLms = course.settings.course?.isLms === true;
  return (
    <>
      <h1>{course.settings.title}</h1>
      <h2>{formatAttendance(rows)}</h2>
      <div className="class-tools">
        {!isLms && (
          <ActionButton kind="primary" onPress={() => setImporting(true)}>
            {t('roster:title')}
          </ActionButton>
        )}
        {!isLms && rows.length > 0 && (
          <LinkButton href={hrefOf({ screen: 'trainer', classId: course.id, view: 'slips' })}>
            {t('slips.print')}
          </LinkButton>
        )}
        <HistoryButton classId={course.id} />
      </div>
      {!isLms && (
        <AdmissionLock classId={course.id} isLocked={course.isLocked === true} lockedText={t('locked')} />
      )}
      {!isLms && rows.some(({ hasJoined }) => !hasJoined) && <p className="class-quiet">{t('slips.hint')}</p>}
      {rows.length === 0 && (
        <Card as="p" className="class-empty">
          {t('gradebook.empty')}
        </Card>
      )}
      <ul className="class-list course-people">
        {sortByName(rows).map((row) => (
          <TraineeItem key={row.id} gradebook={gradebook} send={send} row={row} />
        ))}
      </ul>
      {isImporting && <RosterDialog gradebook={gradebook} send={send} onClose={() => setImporting(false)} />}
    </>
  );
}

function TraineeItem(props: CoursePageProps & { readonly row: GradebookRow }) {
  const { t } = useTranslation(['courses', 'roster']);
  const [open, setOpen] = useState<(typeof actions | typeof lmsActions)[number] | null>(null);
  const { name, hasJoined, studentId, email } = props.row;
  const offered = props.gradebook.course.settings.course?.isLms ? lmsActions : actions;
  return (
    <Card as="li">
      <span>
        <strong>{name}</strong>
        {!hasJoined && <small className="class-quiet"> {t('gradebook.notJoined')}</small>}
        <small className="class-quiet">{[studentId, email].filter(Boolean).join(' · ')}</small>
      </span>
      <MoreMenu
        subject={name}
        actions={offered.map((one) => ({ label: t(one.label), onAction: () => setOpen(one) }))}
      />
      {open !== null && <open.Dialog {...props} onClose={() => setOpen(null)} />}
    </Card>
  );
}
