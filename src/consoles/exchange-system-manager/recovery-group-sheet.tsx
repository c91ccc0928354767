import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { RECOVERY_GROUP_NAME } from '#domain/selectors';
import { TextField } from '#ui';
import { CommandSheet } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { buildCreateRecoveryGroupCommand } from './recovery-forms.ts';
import { formatDataDriveLetters, type StorageGroupSheetProps } from './storage-group-sheet.tsx';
import { RejectionOrWarnings } from './warning-notes.tsx';

/** Creates a recovery storage group, or shows the paths of the existing one, which are fixed (D-50, D-55). */
export function RecoveryGroupSheet(props: StorageGroupSheetProps): ReactNode {
  const { evs, group, world, node, commands, onClose } = props;
  const { t } = useTranslation('consoles-esm');
  const { fields: draft, bind } = useDraft(() => buildCreateRecoveryGroupCommand(world, evs, node));
  const command = { ...draft, logPath: draft.logPath.trim(), systemPath: draft.systemPath.trim() };
  const result = commands.query(command);
  const isNew = group === null;
  const content = (
    <div className="k-stack">
      <TextField label={t('group.name')} value={RECOVERY_GROUP_NAME} isReadOnly />
      {(['logPath', 'systemPath'] as const).map((key) => (
        <TextField
          key={key}
          label={t(`group.${key}`)}
          {...bind(key)}
          value={(group ?? draft)[key]}
          isReadOnly={!isNew}
          shouldFocus={isNew && key === 'logPath'}
        />
      ))}
      {isNew ? (
        <p className="k-note">{t('path.letters', { letters: formatDataDriveLetters(world, evs) })}</p>
      ) : null}
      <p className="k-note">{t('recovery.redirects', { server: evs.name })}</p>
      <RejectionOrWarnings result={result} isShown={isNew} />
    </div>
  );
  return (
    <CommandSheet
      title={isNew ? t('recovery.new') : t('properties', { name: group.name })}
      width={32}
      commands={commands}
      changes={isNew ? [command] : []}
      onClose={onClose}
      tabs={[{ id: 'general', label: t('general'), content }]}
    />
  );
}
