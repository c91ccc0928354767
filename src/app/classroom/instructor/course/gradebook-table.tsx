import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Gradebook, GradebookRow } from '#classroom';
import { Card } from '../../../shell/controls/card.tsx';
import { DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { RowButton } from '../../trainee/activity-item.tsx';
import { type NamedActivity, withNames } from '../../trainee/activity-text.ts';
import { describeWeight, formatTotal } from '../../trainee/grade-text.ts';
import { TotalBreakdown } from '../../trainee/total-breakdown.tsx';
import type { SendChange } from '../data/instructor-api.ts';
import { GradeCell } from './grade-cell.tsx';
import { sortByName } from './gradebook-export.ts';

interface GradebookTableProps extends Pick<Gradebook, 'activities' | 'rows'> {
  readonly courseId: string;
  readonly send: SendChange;
}

/** A long course has more than 80 activities, and drawing them for 300 trainees would take seconds. */
const PAGE_SIZE = 40;

/** Lists the trainees' results by activity. A cell opens its attempts, and each attempt opens its replay. */
export const GradebookTable = memo(function GradebookTable(props: GradebookTableProps) {
  const { courseId, activities, rows, send } = props;
  const { t } = useTranslation('courses');
  const [selected, select] = useState('0');
  if (rows.length === 0)
    return (
      <Card as="p" className="class-empty">
        {t('gradebook.empty')}
      </Card>
    );
  const named = withNames(activities);
  const sorted = sortByName(rows);
  const pages = Array.from({ length: Math.ceil(sorted.length / PAGE_SIZE) }, (_, index) =>
    sorted.slice(index * PAGE_SIZE, (index + 1) * PAGE_SIZE),
  );
  const shown = Math.min(Number(selected), pages.length - 1);
  return (
    <>
      {pages.length > 1 && (
        <SelectField
          label={t('gradebook.page', { number: shown + 1, all: pages.length })}
          isInline
          value={String(shown)}
          options={pages.map((page, index) => ({
            id: String(index),
            label: `${page[0]?.name} – ${page.at(-1)?.name}`,
          }))}
          onChange={select}
        />
      )}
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
            </tr>
          </thead>
          <tbody>
            {pages[shown]?.map((row) => (
              <TraineeRow key={row.id} courseId={courseId} row={row} activities={named} send={send} />
            ))}
          </tbody>
        </table>
      </Card>
    </>
  );
});

function TraineeRow(props: {
  readonly courseId: string;
  readonly row: GradebookRow;
  readonly activities: readonly NamedActivity[];
  readonly send: SendChange;
}) {
  const { t } = useTranslation('courses');
  const { name, code, hasJoined, studentId } = props.row;
  return (
    <tr>
      <th scope="row">
        {name}
        {studentId && <small className="class-quiet"> {studentId}</small>}
        {!hasJoined && <small className="class-quiet"> {t('gradebook.notJoined')}</small>}
      </th>
      <td className="desk-number">
        <TotalButton row={props.row} activities={props.activities} />
      </td>
      {props.activities.map((activity, index) => (
        <GradeCell
          key={activity.id}
          courseId={props.courseId}
          row={props.row}
          activity={activity}
          index={index}
          send={props.send}
          canAdjust={code !== ''}
        />
      ))}
    </tr>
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
      <RowButton label={formatTotal(row)} subject={title} onClick={() => setOpen(true)} />
      {isOpen && (
        <ModalDialog title={title} size="wide" onClose={() => setOpen(false)}>
          <TotalBreakdown activities={activities} row={row} />
          <DialogCloseActions onClose={() => setOpen(false)} />
        </ModalDialog>
      )}
    </>
  );
}
