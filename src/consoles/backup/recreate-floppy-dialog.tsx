import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, World } from '#domain';
import { formatClock } from '#i18n';
import { MessageBox, RadioGroup } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import { CommandDialog, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { type AsrBackupRow, listAsrBackupsWithoutFloppy } from './backup-model.ts';

export interface RecreateFloppyDialogProps extends ConsoleDialogProps {
  readonly node: string;
  readonly world: World;
}

/** Re-creates a missing floppy disk from the ASR backup of any computer. */
export function RecreateFloppyDialog({
  node,
  world,
  commands,
  onClose,
}: RecreateFloppyDialogProps): ReactNode {
  const { t, i18n } = useTranslation('consoles-backup');
  const backups = listAsrBackupsWithoutFloppy(world);
  const [selected, setSelected] = useState<string | null>(null);
  const [written, setWritten] = useState<AsrBackupRow | null>(null);
  const describe = ({ computer, set }: AsrBackupRow) => ({
    node: computer,
    media: set.media === 'Tape' ? t('destination.tape') : set.media,
    date: `${formatDate(world.startsAtMs, set.madeAt, i18n.language)} ${formatClock(world.startsAtMs + set.madeAt)}`,
  });
  const chosen = backups.find(({ id }) => id === selected) ?? backups[0];
  if (written !== null || chosen === undefined)
    return (
      <MessageBox kind="info" title={t('recreate.title')} onAnswer={onClose}>
        {written === null ? t('recreate.none') : t('floppy.label', describe(written))}
      </MessageBox>
    );
  const command: Command = {
    type: 'recreateRecoveryFloppy',
    node,
    computer: chosen.computer,
    backup: chosen.set.number,
  };
  const result = commands.query(command);
  return (
    <CommandDialog
      title={t('recreate.title')}
      width={30}
      commands={commands}
      changes={[command]}
      onDone={() => setWritten(chosen)}
      onClose={onClose}
    >
      <div className="k-stack">
        <p>{t('recreate.text')}</p>
        <RadioGroup
          label={t('recreate.backups')}
          options={backups.map((row) => ({ id: row.id, label: t('recreate.backup', describe(row)) }))}
          value={chosen.id}
          onChange={setSelected}
        />
        {result.ok ? null : <p role="alert">{getRejectionMessage(result)}</p>}
      </div>
    </CommandDialog>
  );
}
