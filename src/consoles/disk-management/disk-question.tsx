import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { MessageBox } from '#ui';
import { warningTexts } from '../shared/reason-text.ts';
import type { Commands } from '../shared/use-commands.tsx';
import { WarningList } from '../shared/warning-list.tsx';
import type { DiskRow } from './disk-map.ts';
import { useDiskTexts } from './disk-texts.ts';

/** The actions that need confirmation: deleting a volume, or converting a disk to basic, dynamic or MBR. */
export type DiskQuestion = 'delete' | 'basic' | 'dynamic' | 'mbr';

export interface DiskQuestionBoxProps {
  readonly question: DiskQuestion;
  readonly row: DiskRow;
  readonly node: string;
  readonly commands: Commands;
  readonly onClose: () => void;
}

/** Confirms a volume deletion or disk conversion (L-31, L-33) and shows the engine's warnings. */
export function DiskQuestionBox({ question, row, node, commands, onClose }: DiskQuestionBoxProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const texts = useDiskTexts();
  const disk = row.number;
  const command: Command =
    question === 'delete'
      ? { type: 'deleteVolume', node, disk }
      : { type: 'convertDisk', node, disk, to: question };
  const kind = row.isDynamic ? 'dynamic' : 'basic';
  const isHarmless = question === 'basic' || question === 'mbr';
  const title =
    question === 'delete' ? t(`disk.question.delete.${kind}`) : t(`disk.question.title.${question}`);
  return (
    <MessageBox
      kind={isHarmless ? 'question' : 'warning'}
      title={title}
      buttons={['yes', 'no']}
      defaultButton={isHarmless ? 'yes' : 'no'}
      onAnswer={(answer) => {
        onClose();
        if (answer === 'yes') commands.submit(command);
      }}
    >
      <div className="k-stack">
        <p>{t(`disk.question.ask.${question}`, { number: disk, volume: texts.volume(row) })}</p>
        <WarningList texts={warningTexts(commands.query(command))} />
      </div>
    </MessageBox>
  );
}
