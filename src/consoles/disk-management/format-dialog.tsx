import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CommandDialog, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { warningTexts } from '../shared/reason-text.ts';
import { WarningList } from '../shared/warning-list.tsx';
import { buildFormatVolumeCommand, type PartitionFields } from './partition-wizard-model.ts';
import { VolumeFormatFields } from './volume-format-fields.tsx';

export interface FormatDialogProps extends ConsoleDialogProps {
  /** The volume's current settings. Formatting does not change the letter or disk. */
  readonly volume: PartitionFields;
  /** The drive letter (such as `S:`) or mount point path. */
  readonly place: string;
}

/** Reformats an existing volume after confirmation, using the same command as the New Partition Wizard. */
export function FormatDialog({ volume, place, commands, onClose }: FormatDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const draft = useDraft(volume);
  const command = buildFormatVolumeCommand(draft.fields);
  return (
    <CommandDialog
      title={t('disk.formatDialog.title', { volume: place })}
      confirmation={{ text: t('disk.formatDialog.question'), buttons: ['ok', 'cancel'] }}
      commands={commands}
      changes={[command]}
      onClose={onClose}
    >
      <VolumeFormatFields {...draft} />
      <WarningList texts={warningTexts(commands.query(command))} />
    </CommandDialog>
  );
}
