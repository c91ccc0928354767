import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { CheckBox, useRetainedState, Wizard, WizardError } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { warningTexts } from '../shared/reason-text.ts';
import { submitChanges } from '../shared/submission.ts';
import { WarningList } from '../shared/warning-list.tsx';
import { useDiskFormatters } from './disk-formatters.ts';
import type { DiskRow } from './disk-rows.ts';

export interface InitializeDiskWizardProps extends ConsoleDialogProps {
  readonly node: string;
  /** The disks that currently have no signature. */
  readonly rows: readonly DiskRow[];
  /** The numbers of the initially selected disks. */
  readonly first: readonly number[];
}

/** Writes a signature to each selected disk and optionally converts it to a dynamic disk. */
export function InitializeDiskWizard({
  node,
  rows,
  first,
  commands,
  onClose,
}: InitializeDiskWizardProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [checked, setChecked] = useRetainedState<readonly number[]>('initialize.checked', first);
  const [checkedDynamic, setDynamic] = useRetainedState<readonly number[]>('initialize.checkedDynamic', []);
  const chosen = rows.filter((row) => checked.includes(row.number));
  const dynamic = chosen.filter((row) => checkedDynamic.includes(row.number));
  const emptyReason = rows.length === 0 ? t('disk.initialise.noneLeft') : t('disk.initialise.none');
  const selectionGate =
    chosen.length > 0 ? { canNext: true } : { canNext: false, nextDisabledReason: emptyReason };
  const warnings = chosen.flatMap((row) =>
    warningTexts(commands.query({ type: 'initialiseDisk', node, disk: row.number })),
  );
  const changes = chosen.flatMap((row): readonly Command[] => {
    const disk = row.number;
    const initialize: Command = { type: 'initialiseDisk', node, disk };
    return dynamic.includes(row)
      ? [initialize, { type: 'convertDisk', node, disk, to: 'dynamic' }]
      : [initialize];
  });
  return (
    <Wizard
      title={t('disk.initialise.title')}
      onFinish={() => submitChanges({ commands, changes }) && onClose()}
      onCancel={onClose}
      pages={[
        {
          id: 'welcome',
          kind: 'welcome',
          title: t('disk.initialise.welcome'),
          content: (
            <div className="k-stack">
              <p>{t('disk.initialise.welcomeText')}</p>
              <p>{t('disk.initialise.welcomeBasic')}</p>
            </div>
          ),
        },
        {
          id: 'select',
          title: t('disk.initialise.select'),
          subtitle: t('disk.initialise.selectSub'),
          ...selectionGate,
          content: (
            <DiskCheckList rows={rows} checked={checked} onChange={setChecked}>
              {rows.length === 0 ? <p>{t('disk.initialise.noneLeft')}</p> : null}
              <WizardError reason={rows.length > 0 && chosen.length === 0 ? emptyReason : undefined} />
            </DiskCheckList>
          ),
        },
        {
          id: 'convert',
          title: t('disk.initialise.convert'),
          subtitle: t('disk.initialise.convertSub'),
          ...selectionGate,
          content: (
            <DiskCheckList rows={chosen} checked={checkedDynamic} onChange={setDynamic}>
              <p>{t('disk.initialise.convertHelp')}</p>
            </DiskCheckList>
          ),
        },
        {
          id: 'completing',
          kind: 'finish',
          title: t('disk.initialise.completing'),
          ...selectionGate,
          content: (
            <div className="k-stack">
              <Summary text={t('disk.initialise.completingText')} rows={chosen} />
              {dynamic.length === 0 ? null : (
                <Summary text={t('disk.initialise.convertText')} rows={dynamic} />
              )}
              <WarningList texts={warnings} />
            </div>
          ),
        },
      ]}
    />
  );
}

interface DiskCheckListProps {
  readonly rows: readonly DiskRow[];
  readonly checked: readonly number[];
  readonly onChange: (checked: readonly number[]) => void;
  readonly children: ReactNode;
}

function DiskCheckList({ rows, checked, onChange, children }: DiskCheckListProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const nameOf = useDiskNames();
  const others = (number: number) => checked.filter((other) => other !== number);
  return (
    <fieldset className="k-ticks">
      <legend>{t('disk.initialise.disks')}</legend>
      {rows.map((row) => (
        <CheckBox
          key={row.number}
          isChecked={checked.includes(row.number)}
          onChange={(isChecked) => onChange([...others(row.number), ...(isChecked ? [row.number] : [])])}
        >
          {nameOf(row)}
        </CheckBox>
      ))}
      {children}
    </fieldset>
  );
}

function Summary({ text, rows }: { readonly text: string; readonly rows: readonly DiskRow[] }): ReactNode {
  const nameOf = useDiskNames();
  return (
    <>
      <p>{text}</p>
      <ul className="k-summary">
        {rows.map((row) => (
          <li key={row.number}>{nameOf(row)}</li>
        ))}
      </ul>
    </>
  );
}

function useDiskNames(): (row: DiskRow) => string {
  const { t } = useTranslation('consoles-windows');
  const texts = useDiskFormatters();
  return (row) => t('disk.initialise.disk', { number: row.number, size: texts.size(row.sizeMb) });
}
