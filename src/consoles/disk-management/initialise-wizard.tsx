import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckBox, Wizard, WizardNote } from '#ui';
import { warningTexts } from '../shared/reason-text.ts';
import type { Commands } from '../shared/use-commands.tsx';
import { WarningList } from '../shared/warning-list.tsx';
import type { DiskRow } from './disk-map.ts';
import { useDiskTexts } from './disk-texts.ts';

export interface InitialiseWizardProps {
  readonly node: string;
  /** The disks that currently have no signature. */
  readonly rows: readonly DiskRow[];
  /** The numbers of the initially selected disks. */
  readonly first: readonly number[];
  readonly commands: Commands;
  readonly onClose: () => void;
}

/** Writes a signature to each selected disk and optionally converts it to a dynamic disk. */
export function InitialiseWizard({ node, rows, first, commands, onClose }: InitialiseWizardProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [ticked, setTicked] = useState<readonly number[]>(first);
  const [tickedDynamic, setDynamic] = useState<readonly number[]>([]);
  const chosen = rows.filter((row) => ticked.includes(row.number));
  const dynamic = chosen.filter((row) => tickedDynamic.includes(row.number));
  const nothing = rows.length === 0 ? t('disk.initialise.noneLeft') : t('disk.initialise.none');
  const needsOne = chosen.length > 0 ? { canNext: true } : { canNext: false, nextDisabledReason: nothing };
  const warnings = chosen.flatMap((row) =>
    warningTexts(commands.query({ type: 'initialiseDisk', node, disk: row.number })),
  );
  const finish = () => {
    for (const row of chosen) {
      const disk = row.number;
      if (!commands.submit({ type: 'initialiseDisk', node, disk }).ok) return;
      if (dynamic.includes(row) && !commands.submit({ type: 'convertDisk', node, disk, to: 'dynamic' }).ok)
        return;
    }
    onClose();
  };
  return (
    <Wizard
      title={t('disk.initialise.title')}
      onFinish={finish}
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
          ...needsOne,
          content: (
            <Ticks rows={rows} ticked={ticked} onChange={setTicked}>
              {rows.length === 0 ? <p>{t('disk.initialise.noneLeft')}</p> : null}
              <WizardNote reason={rows.length > 0 && chosen.length === 0 ? nothing : undefined} />
            </Ticks>
          ),
        },
        {
          id: 'convert',
          title: t('disk.initialise.convert'),
          subtitle: t('disk.initialise.convertSub'),
          ...needsOne,
          content: (
            <Ticks rows={chosen} ticked={tickedDynamic} onChange={setDynamic}>
              <p>{t('disk.initialise.convertHelp')}</p>
            </Ticks>
          ),
        },
        {
          id: 'completing',
          kind: 'finish',
          title: t('disk.initialise.completing'),
          ...needsOne,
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

interface TicksProps {
  readonly rows: readonly DiskRow[];
  readonly ticked: readonly number[];
  readonly onChange: (ticked: readonly number[]) => void;
  readonly children: ReactNode;
}

function Ticks({ rows, ticked, onChange, children }: TicksProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const nameOf = useDiskNames();
  const others = (number: number) => ticked.filter((other) => other !== number);
  return (
    <fieldset className="k-ticks">
      <legend>{t('disk.initialise.disks')}</legend>
      {rows.map((row) => (
        <CheckBox
          key={row.number}
          isChecked={ticked.includes(row.number)}
          onChange={(isTicked) => onChange([...others(row.number), ...(isTicked ? [row.number] : [])])}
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
  const texts = useDiskTexts();
  return (row) => t('disk.initialise.disk', { number: row.number, size: texts.size(row.sizeMb) });
}
