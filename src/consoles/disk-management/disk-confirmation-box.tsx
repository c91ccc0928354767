import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { warningTexts } from '../shared/reason-text.ts';
import { WarningList } from '../shared/warning-list.tsx';
import { useDiskFormatters } from './disk-formatters.ts';
import type { DiskRow } from './disk-rows.ts';

/** The actions that need confirmation: deleting a volume, or converting a disk to basic, dynamic or MBR. */
export type DiskConfirmationKind = 'delete' | 'basic' | 'dynamic' | 'mbr';

export interface DiskConfirmationBoxProps extends ConsoleDialogProps {
  readonly action: DiskConfirmationKind;
  readonly row: DiskRow;
  readonly node: string;
}

/** Confirms a volume deletion or disk conversion (L-31, L-33) and shows the engine's warnings. */
export function DiskConfirmationBox({
  action,
  row,
  node,
  commands,
  onClose,
}: DiskConfirmationBoxProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const texts = useDiskFormatters();
  const disk = row.number;
  const command: Command =
    action === 'delete'
      ? { type: 'deleteVolume', node, disk }
      : { type: 'convertDisk', node, disk, to: action };
  const kind = row.isDynamic ? 'dynamic' : 'basic';
  const isHarmless = action === 'basic' || action === 'mbr';
  const title = action === 'delete' ? t(`disk.question.delete.${kind}`) : t(`disk.question.title.${action}`);
  return (
    <ConfirmationBox
      kind={isHarmless ? 'question' : 'warning'}
      title={title}
      onConfirm={() => commands.submit(command)}
      onClose={onClose}
    >
      <div className="k-stack">
        <p>{t(`disk.question.ask.${action}`, { number: disk, volume: texts.volume(row) })}</p>
        <WarningList texts={warningTexts(commands.query(command))} />
      </div>
    </ConfirmationBox>
  );
}
