import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findUngradedAttempts, type Gradebook, type GradebookCell, type GradebookRow } from '#classroom';
import { RowButton } from '../../class/activity-item.tsx';
import { ActivityResult } from '../../class/activity-result.tsx';
import {
  formatPercentage,
  formatPersonalCode,
  type NamedActivity,
  withNames,
} from '../../class/activity-text.ts';
import { hrefOf } from '../../routes/route.ts';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { AttemptsDialog } from '../attempts-dialog.tsx';
import { hrefOfExamPage } from '../exam/exam-subpage.ts';
import { FormDialog, NameField } from '../form-controls.tsx';
import type { SendChange } from '../instructor-api.ts';
import { sortByName } from './gradebook-export.ts';

interface GradebookTableProps extends Pick<Gradebook, 'activities' | 'rows'> {
  readonly send: SendChange;
}

/** Lists the trainees' results by activity. A cell opens its attempts, and each attempt opens its replay. */
export const GradebookTable = memo(function GradebookTable({ activities, rows, send }: GradebookTableProps) {
  const { t } = useTranslation(['courses', 'class']);
  const [removing, setRemoving] = useState<GradebookRow | null>(null);
  if (rows.length === 0) return <p className="app-card class-empty">{t('gradebook.empty')}</p>;
  const named = withNames(activities);
  const hasCodes = rows.some(({ code }) => code !== '');
  return (
    <section className="desk-scroll app-card" aria-labelledby="gradebook">
      <table className="desk-table gradebook">
        <thead>
          <tr>
            <th scope="col">{t('column.name')}</th>
            <th scope="col">{t('gradebook.total')}</th>
            {named.map(({ id, name }) => (
              <th key={id} scope="col">
                {name}
              </th>
            ))}
            {hasCodes && <th scope="col">{t('class:course.code')}</th>}
            <th scope="col">{t('class:desk.col.actions')}</th>
          </tr>
        </thead>
        <tbody>
          {sortByName(rows).map((row) => (
            <TraineeRow
              key={row.id}
              row={row}
              activities={named}
              send={send}
              onRemove={() => setRemoving(row)}
            />
          ))}
        </tbody>
      </table>
      {removing !== null && (
        <ConfirmDialog
          title={t('class:desk.removeTitle', { name: removing.name })}
          body={t('gradebook.removeBody')}
          confirm={t('remove')}
          onConfirm={() => {
            setRemoving(null);
            void send('DELETE', `seats/${removing.id}`);
          }}
          onCancel={() => setRemoving(null)}
        />
      )}
    </section>
  );
});

function TraineeRow(props: {
  readonly row: GradebookRow;
  readonly activities: readonly NamedActivity[];
  readonly send: SendChange;
  readonly onRemove: () => void;
}) {
  const { t } = useTranslation('courses');
  const { name, code, cells, total, hasJoined } = props.row;
  // Codes are hidden at first, because the dashboard is often projected.
  const [showsCode, setShowsCode] = useState(false);
  return (
    <tr>
      <th scope="row">
        {name}
        {!hasJoined && <small className="class-quiet"> {t('gradebook.notJoined')}</small>}
      </th>
      <td className="desk-number">{total === null ? '–' : formatPercentage(total)}</td>
      {props.activities.map((activity, index) => (
        <td key={activity.id}>
          <Cell name={name} activity={activity} cell={cells[index] ?? null} />
        </td>
      ))}
      {code !== '' && (
        <td>
          <RowButton
            label={showsCode ? formatPersonalCode(code) : t('code.show')}
            subject={name}
            kind="quiet"
            onClick={() => setShowsCode(!showsCode)}
          />
        </td>
      )}
      <td>
        {code !== '' && <RenameButton row={props.row} send={props.send} />}
        <RowButton label={t('remove')} subject={name} kind="quiet" onClick={props.onRemove} />
      </td>
    </tr>
  );
}

function RenameButton({
  row: { id, name },
  send,
}: {
  readonly row: GradebookRow;
  readonly send: SendChange;
}) {
  const { t } = useTranslation('courses');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <RowButton label={t('gradebook.rename')} subject={name} kind="quiet" onClick={() => setOpen(true)} />
      {isOpen && (
        <FormDialog
          title={t('gradebook.rename')}
          submit={t('save')}
          onSubmit={(form) => send('POST', `seats/${id}/name`, { name: form.get('name') })}
          onClose={() => setOpen(false)}
        >
          <NameField
            label={t('column.name')}
            hint={t('gradebook.renameHint')}
            name="name"
            defaultValue={name}
          />
        </FormDialog>
      )}
    </>
  );
}

function Cell({
  name,
  activity,
  cell,
}: {
  readonly name: string;
  readonly activity: NamedActivity;
  readonly cell: GradebookCell | null;
}) {
  const { t } = useTranslation('courses');
  const [isOpen, setOpen] = useState(false);
  const result = <ActivityResult activity={activity} cell={cell} />;
  if (cell === null) return result;
  const subject = <span className="u-hidden"> {name}</span>;
  if (cell.attempts.length === 0) {
    const href =
      activity.kind === 'lab'
        ? hrefOf({ screen: 'trainer', classId: activity.id, view: { seat: cell.seat } })
        : hrefOfExamPage(activity.id, { paper: cell.seat });
    return (
      <a className="app-button" data-size="small" href={href}>
        {result}
        {subject}
      </a>
    );
  }
  const noteOf = (attempt: number) => {
    const reason = findUngradedAttempts(cell.attempts, activity.grading).get(attempt);
    if (reason !== undefined) return t(`ungraded.${reason}`);
    return attempt === cell.counted ? t('gradebook.graded') : '';
  };
  return (
    <>
      <button type="button" className="app-button" data-size="small" onClick={() => setOpen(true)}>
        {result}
        {subject}
      </button>
      {isOpen && (
        <AttemptsDialog
          classId={activity.id}
          desk={{ ...cell, id: cell.seat, name }}
          noteOf={noteOf}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
