import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { FormDialog } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import { WarningList } from '../shared/warning-list.tsx';
import type { DiskBarContent } from './disk-rows.ts';
import { type DriveLetterOrPathAction, DriveLetterOrPathFields } from './drive-letter-or-path-fields.tsx';
import { listAvailableDriveLetters } from './drive-letters.ts';

export interface ChangeDriveLetterDialogProps extends ConsoleDialogProps {
  readonly node: string;
  readonly disk: number;
  /** The volume's current state. */
  readonly bar: Extract<DiskBarContent, { kind: 'partition' }>;
}

/** Lists the drive letter and mount point actions available for a volume. */
function listMountActions({
  path,
  letter,
  isMounted,
}: ChangeDriveLetterDialogProps['bar']): readonly DriveLetterOrPathAction[] {
  const kinds: readonly DriveLetterOrPathAction[] = ['letter', path === '' ? 'folder' : 'remove'];
  return isMounted && letter !== '' ? [...kinds, 'removeLetter'] : kinds;
}

/**
 * The Change Drive Letter and Paths dialog. The letter is stored with the disk because it must match on all
 * nodes (L-44). A volume can instead be mounted in a folder on another shared disk (L-14).
 */
export function ChangeDriveLetterDialog({
  node,
  disk,
  bar,
  commands,
  onClose,
}: ChangeDriveLetterDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [kind, setKind] = useState<DriveLetterOrPathAction>('letter');
  const letters = listAvailableDriveLetters((letter) =>
    commands.query({ type: 'changeDriveLetter', node, disk, letter }),
  );
  const [letter, setLetter] = useState(letters[0] ?? '');
  const [path, setPath] = useState('');
  const commandFor: Readonly<Record<DriveLetterOrPathAction, Command>> = {
    letter: { type: 'changeDriveLetter', node, disk, letter },
    folder: { type: 'addMountPoint', node, disk, path },
    removeLetter: { type: 'removeDriveLetter', node, disk },
    remove: { type: 'removeMountPoint', node, disk },
  };
  const command = commandFor[kind];
  const result = commands.query(command);
  const [isConfirming, setConfirming] = useState(false);
  const submit = () => {
    if (commands.submit(command).ok) onClose();
  };
  if (isConfirming)
    return (
      <ConfirmationBox
        title={t('disk.letterDialog.removeTitle')}
        onConfirm={submit}
        onClose={() => setConfirming(false)}
      >
        <div className="k-stack">
          <p>{t('disk.letterDialog.removeQuestion', { letter: bar.letter })}</p>
          <WarningList texts={warningTexts(result)} />
        </div>
      </ConfirmationBox>
    );
  return (
    <FormDialog
      title={t('disk.letterDialog.title', { volume: bar.place === '' ? bar.label : bar.place })}
      width={27}
      blockedReason={getRejectionMessage(result)}
      onOk={kind === 'removeLetter' ? () => setConfirming(true) : submit}
      onCancel={onClose}
    >
      <div className="k-stack">
        <p>
          {bar.isMounted && bar.letter !== ''
            ? t('disk.letterDialog.current', { letter: bar.letter })
            : t('disk.letterDialog.none', { disk })}
        </p>
        {bar.path === '' ? null : <p>{t('disk.letterDialog.path', { path: bar.path })}</p>}
        <DriveLetterOrPathFields
          kinds={listMountActions(bar)}
          kind={kind}
          onKind={setKind}
          letters={letters}
          letter={letter}
          onLetter={setLetter}
          path={path}
          onPath={setPath}
        />
        <p className="k-note">{t('disk.letterDialog.warning')}</p>
        <WarningList texts={warningTexts(result)} />
      </div>
    </FormDialog>
  );
}
