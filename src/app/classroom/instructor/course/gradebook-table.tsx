import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Gradebook, GradebookRow } from '#classroom';
import { Card } from '../../../shell/controls/card.tsx';
import { ConfirmDialog, DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { RowButton } from '../../trainee/activity-item.tsx';
import {
  formatPercentage,
  formatPersonalCode,
  type NamedActivity,
  withNames,
} from '../../trainee/activity-text.ts';
import { describeWeight } from '../../trainee/grade-text.ts';
import { TotalBreakdown } from '../../trainee/total-breakdown.tsx';
import { ApiFormDialog, NameField } from '../form-controls.tsx';
import type { SendChange } from '../instructor-api.ts';
import { GradeCell } from './grade-cell.tsx';
import { sortByName } from './gradebook-export.ts';

interface GradebookTableProps extends Pick<Gradebook, 'activities' | 'rows'> {
  readonly send: SendChange;
}

/** Lists the trainees' results by activity. A cell opens its attempts, and each attempt opens its replay. */
export const GradebookTable = memo(function GradebookTable({ activities, rows, send }: GradebookTableProps) {
  const { t } = useTranslation(['courses', 'class']);
  const [removing, setRemoving] = useState<GradebookRow | null>(null);
  if (rows.length === 0)
    return (
      <Card as="p" className="class-empty">
        {t('gradebook.empty')}
      </Card>
    );
  const named = withNames(activities);
  const hasCodes = rows.some(({ code }) => code !== '');
  return (
    <Card as="section" className="desk-scroll" aria-labelledby="gradebook">
      <table className="desk-table gradebook">
        <thead>
          <tr>
            <th scope="col">{t('column.name')}</th>
            <th scope="col">{t('gradebook.total')}</th>
            {named.map((activity) => (
              <th key={activity.id} scope="col">
                {activity.name}
                <small>{describeWeight(activity)}</small>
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
          body={t(removing.code === '' ? 'gradebook.removeLmsBody' : 'gradebook.removeBody')}
          confirm={t('remove')}
          onConfirm={() => {
            setRemoving(null);
            void send('DELETE', `seats/${removing.id}`);
          }}
          onCancel={() => setRemoving(null)}
        />
      )}
    </Card>
  );
});

function TraineeRow(props: {
  readonly row: GradebookRow;
  readonly activities: readonly NamedActivity[];
  readonly send: SendChange;
  readonly onRemove: () => void;
}) {
  const { t } = useTranslation('courses');
  const { name, code, hasJoined } = props.row;
  // Codes are hidden at first, because the dashboard is often projected.
  const [showsCode, setShowsCode] = useState(false);
  return (
    <tr>
      <th scope="row">
        {name}
        {!hasJoined && <small className="class-quiet"> {t('gradebook.notJoined')}</small>}
      </th>
      <td className="desk-number">
        <TotalButton row={props.row} activities={props.activities} />
      </td>
      {props.activities.map((activity, index) => (
        <GradeCell
          key={activity.id}
          row={props.row}
          activity={activity}
          index={index}
          send={code === '' ? null : props.send}
        />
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
        <ApiFormDialog
          title={t('gradebook.rename')}
          submitLabel={t('save')}
          onSubmit={(form) => send('POST', `seats/${id}/name`, { name: form.get('name') })}
          onClose={() => setOpen(false)}
        >
          <NameField
            label={t('column.name')}
            hint={t('gradebook.renameHint')}
            name="name"
            defaultValue={name}
          />
        </ApiFormDialog>
      )}
    </>
  );
}

/** The trainee's total, which opens its calculation. */
function TotalButton({
  row,
  activities,
}: {
  readonly row: GradebookRow;
  readonly activities: readonly NamedActivity[];
}) {
  const { t } = useTranslation(['grading', 'app']);
  const [isOpen, setOpen] = useState(false);
  const title = t('total.of', { name: row.name });
  return (
    <>
      <RowButton
        label={row.total === null ? '–' : formatPercentage(row.total)}
        subject={title}
        onClick={() => setOpen(true)}
      />
      {isOpen && (
        <ModalDialog title={title} size="wide" onClose={() => setOpen(false)}>
          <TotalBreakdown activities={activities} row={row} />
          <DialogCloseActions onClose={() => setOpen(false)} />
        </ModalDialog>
      )}
    </>
  );
}
