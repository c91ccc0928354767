import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { Button, CheckBox, GroupBox } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { type BackupDestination, buildBackupCommand, defaultDestination } from './backup-model.ts';
import { DestinationFields } from './destination-fields.tsx';

export interface BackupTabProps {
  readonly node: string;
  readonly commands: CommandRunner;
  readonly onStart: (command: Command) => void;
}

/** The Backup tab in Advanced Mode, which backs up only the System State. */
export function BackupTab({ node, commands, onStart }: BackupTabProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const [isSelected, setSelected] = useState(false);
  const [destination, setDestination] = useState<BackupDestination>(defaultDestination);
  const command = buildBackupCommand(node, 'systemState', destination);
  const verdict = commands.query(command);
  const reason = isSelected ? getRejectionMessage(verdict) : t('backupTab.nothing');
  return (
    <div className="bk-tab">
      <GroupBox label={t('backupTab.what')}>
        <CheckBox isChecked={isSelected} onChange={setSelected}>
          {t('backupTab.systemState')}
        </CheckBox>
        <p className="k-note">{t('backupTab.hint')}</p>
      </GroupBox>
      <GroupBox label={t('destination.title')}>
        <DestinationFields destination={destination} onChange={setDestination} verdict={verdict} />
      </GroupBox>
      <div className="k-end">
        <Button
          isDisabled={!isSelected || !verdict.ok}
          reason={reason === '' ? undefined : reason}
          onPress={() => onStart(command)}
        >
          {t('backupTab.start')}
        </Button>
      </div>
    </div>
  );
}
