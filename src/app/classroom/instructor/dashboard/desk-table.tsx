import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import { getLabActivity, getLevelStorageKey, sortDesksByUrgency } from '#classroom';
import { Card } from '../../../shell/controls/card.tsx';
import { ChoiceInput } from '../../../shell/controls/input.tsx';
import { useObjectiveTitles } from '../data/objective-titles.ts';
import { RemoveSeatDialog } from '../history/remove-seat-dialog.tsx';
import { DeskAttemptsDialog } from './attempts-dialog.tsx';
import type { ClosedDesk } from './closed-desk.ts';
import { DeskTableRow, deskFigures } from './desk-table-row.tsx';

/** Lists the desks, with those that most need help at the top. */
export function DeskTable(props: {
  readonly snapshot: ClassSnapshot;
  readonly chosen: ReadonlySet<string>;
  readonly onChoose: (chosen: ReadonlySet<string>) => void;
  /** Present if the lab is closed or due. The keys are the IDs of the desks. */
  readonly closed?: ReadonlyMap<string, ClosedDesk> | undefined;
}) {
  const { t } = useTranslation('class');
  const { snapshot, chosen, closed } = props;
  const [dialog, setDialog] = useState<{
    readonly kind: 'attempts' | 'remove';
    readonly seat: string;
  } | null>(null);
  const selected = snapshot.desks.find(({ id }) => id === dialog?.seat);
  const close = () => setDialog(null);
  const titles = useObjectiveTitles(getLevelStorageKey(snapshot.class.settings));
  const desks = sortDesksByUrgency(snapshot.desks, snapshot.clock);
  const toggle = (id: string) => {
    const next = new Set(chosen);
    if (!next.delete(id)) next.add(id);
    props.onChoose(next);
  };
  const figures = deskFigures[getLabActivity(snapshot.class.settings).score].columns;
  const columns = closed
    ? (['name', 'needs', 'grade', ...figures, 'hints', 'attempts', 'actions'] as const)
    : (['name', 'needs', ...figures, 'idle', 'hints', 'attempts', 'actions'] as const);
  const isAll = desks.every(({ id }) => chosen.has(id));
  return (
    <Card as="section" className="desk-scroll" aria-label={t('desk.seats', { count: desks.length })}>
      <table className="desk-table">
        <thead>
          <tr>
            <td>
              <ChoiceInput
                type="checkbox"
                aria-label={t('desk.chooseAll')}
                checked={isAll}
                onChange={() => props.onChoose(new Set(isAll ? [] : desks.map(({ id }) => id)))}
              />
            </td>
            {columns.map((column) => (
              <th key={column} scope="col">
                {t(`desk.col.${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {desks.map((desk) => (
            <DeskTableRow
              key={desk.id}
              desk={desk}
              closed={closed?.get(desk.id)}
              snapshot={snapshot}
              titles={titles}
              isChosen={chosen.has(desk.id)}
              onToggle={() => toggle(desk.id)}
              onAttempts={() => setDialog({ kind: 'attempts', seat: desk.id })}
              onRemove={() => setDialog({ kind: 'remove', seat: desk.id })}
            />
          ))}
        </tbody>
      </table>
      {dialog?.kind === 'attempts' && selected && (
        <DeskAttemptsDialog classId={snapshot.class.id} desk={selected} onClose={close} />
      )}
      {dialog?.kind === 'remove' && selected && (
        <RemoveSeatDialog
          seat={selected}
          body={t('desk.removeBody')}
          isInCourse={snapshot.class.settings.parent !== undefined}
          onClose={close}
        />
      )}
    </Card>
  );
}
