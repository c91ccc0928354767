import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Gradebook, GradebookRow } from '#classroom';
import { formatLabName, formatPersonalCode, LabResult } from '../../class/lab-result.tsx';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { AttemptsDialog } from '../attempts-dialog.tsx';

interface GradebookTableProps {
  readonly gradebook: Gradebook;
  readonly onRemove: (traineeId: string) => void;
}

/** Lists the trainees' results by lab. A cell opens its attempts, and each attempt opens its replay. */
export function GradebookTable({ gradebook: { labs, rows }, onRemove }: GradebookTableProps) {
  const { t, i18n } = useTranslation('class');
  const [dialog, setDialog] = useState<{ readonly id: string; readonly lab: number | null } | null>(null);
  if (rows.length === 0) return <p className="app-card class-empty">{t('desk.empty')}</p>;
  const selected = rows.find(({ id }) => id === dialog?.id);
  const [lab, cell] = [labs[dialog?.lab ?? -1], selected?.cells[dialog?.lab ?? -1]];
  const close = () => setDialog(null);
  const { compare } = new Intl.Collator(i18n.language, { numeric: true });
  return (
    <section className="desk-scroll app-card" aria-labelledby="gradebook">
      <table className="desk-table">
        <thead>
          <tr>
            <th scope="col">{t('desk.col.name')}</th>
            {labs.map((one, index) => (
              <th key={one.id} scope="col">
                {formatLabName(one, index)}
              </th>
            ))}
            <th scope="col">{t('course.code')}</th>
            <th scope="col">{t('desk.col.actions')}</th>
          </tr>
        </thead>
        <tbody>
          {rows
            .toSorted((a, b) => compare(a.name, b.name))
            .map((row) => (
              <TraineeRow
                key={row.id}
                row={row}
                labs={labs}
                onOpen={(index) => setDialog({ id: row.id, lab: index })}
              />
            ))}
        </tbody>
      </table>
      {selected && lab && cell && (
        <AttemptsDialog
          classId={lab.id}
          desk={{ ...cell, id: cell.seat, name: selected.name }}
          onClose={close}
        />
      )}
      {selected && dialog?.lab === null && (
        <ConfirmDialog
          title={t('desk.removeTitle', { name: selected.name })}
          body={t('course.removeBody')}
          confirm={t('desk.remove')}
          onConfirm={() => {
            close();
            onRemove(selected.id);
          }}
          onCancel={close}
        />
      )}
    </section>
  );
}

/** `onOpen` receives the index of the selected lab, or null to remove the trainee. */
function TraineeRow(props: {
  readonly row: GradebookRow;
  readonly labs: Gradebook['labs'];
  readonly onOpen: (lab: number | null) => void;
}) {
  const { t } = useTranslation('class');
  const { row, labs, onOpen } = props;
  // Codes are hidden at first, because the dashboard is often projected.
  const [showsCode, setShowsCode] = useState(false);
  const subject = <span className="u-hidden"> {row.name}</span>;
  const code = <code className="desk-number">{formatPersonalCode(row.code)}</code>;
  const buttonCell = (label: ReactNode, onClick: () => void) => (
    <td>
      <button type="button" className="app-button" data-size="small" data-kind="quiet" onClick={onClick}>
        {label}
        {subject}
      </button>
    </td>
  );
  return (
    <tr>
      <th scope="row">{row.name}</th>
      {labs.map(({ id }, index) => {
        const cell = row.cells[index] ?? null;
        return (
          <td key={id}>
            {cell === null || cell.attempts.length === 0 ? (
              <LabResult cell={cell} />
            ) : (
              <button type="button" className="app-button" data-size="small" onClick={() => onOpen(index)}>
                <LabResult cell={cell} />
                {subject}
              </button>
            )}
          </td>
        );
      })}
      {buttonCell(showsCode ? code : t('course.showCode'), () => setShowsCode(!showsCode))}
      {buttonCell(t('desk.remove'), () => onOpen(null))}
    </tr>
  );
}
