import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { RECOVERY_GROUP_NAME } from '#domain/selectors';
import { PropertySheet, TextField } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { buildCreateRecoveryGroupCommand } from './recovery-forms.ts';
import { formatDataDriveLetters, type StorageGroupSheetProps } from './storage-group-sheet.tsx';
import { RejectionOrWarnings } from './warning-notes.tsx';

/** Creates a recovery storage group, or shows the paths of the existing one, which are fixed (D-50, D-55). */
export function RecoveryGroupSheet(props: StorageGroupSheetProps): ReactNode {
  const { evs, group, world, node, commands, onClose } = props;
  const { t } = useTranslation('consoles-esm');
  const [draft, setDraft] = useState(() => buildCreateRecoveryGroupCommand(world, evs, node));
  const command = { ...draft, logPath: draft.logPath.trim(), systemPath: draft.systemPath.trim() };
  const verdict = commands.query(command);
  const isNew = group === null;
  const content = (
    <div className="k-stack">
      <TextField label={t('group.name')} value={RECOVERY_GROUP_NAME} isReadOnly />
      {(['logPath', 'systemPath'] as const).map((key) => (
        <TextField
          key={key}
          label={t(`group.${key}`)}
          value={(group ?? draft)[key]}
          onChange={(path) => setDraft({ ...draft, [key]: path })}
          isReadOnly={!isNew}
          shouldFocus={isNew && key === 'logPath'}
        />
      ))}
      {isNew ? (
        <p className="k-note">{t('path.letters', { letters: formatDataDriveLetters(world, evs) })}</p>
      ) : null}
      <p className="k-note">{t('recovery.redirects', { server: evs.name })}</p>
      <RejectionOrWarnings verdict={verdict} isShown={isNew} />
    </div>
  );
  return (
    <PropertySheet
      title={isNew ? t('recovery.new') : t('properties', { name: group.name })}
      width={32}
      onOk={() => (!isNew || commands.submit(command).ok) && onClose()}
      onCancel={onClose}
      canOk={!isNew || verdict.ok}
      blockedReason={getRejectionMessage(verdict)}
      tabs={[{ id: 'general', label: t('general'), content }]}
    />
  );
}
