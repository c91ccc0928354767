import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { Button, Dialog, MessageBox } from '#ui';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { WarningList } from '../shared/warning-list.tsx';
import type { DiskBarContent } from './disk-rows.ts';
import { type DriveLetterOrPathAction, DriveLetterOrPathFields } from './drive-letter-or-path-fields.tsx';
import { listAvailableDriveLetters } from './drive-letters.ts';

export interface ChangeDriveLetterDialogProps {
  readonly node: string;
  readonly disk: number;
  /** The volume's current state. */
  readonly bar: Extract<DiskBarContent, { kind: 'partition' }>;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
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
  const { t } = useTranslation(['consoles-windows', 'ui']);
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
  const verdict = commands.query(command);
  const [isConfirming, setConfirming] = useState(false);
  const submit = () => {
    if (commands.submit(command).ok) onClose();
  };
  const ok = () => (kind === 'removeLetter' ? setConfirming(true) : submit());
  if (isConfirming)
    return (
      <RemoveLetterConfirmation
        letter={bar.letter}
        warnings={warningTexts(verdict)}
        onConfirm={submit}
        onCancel={() => setConfirming(false)}
      />
    );
  return (
    <Dialog
      title={t('disk.letterDialog.title', { volume: bar.place === '' ? bar.label : bar.place })}
      width={27}
      onClose={onClose}
      onSubmit={() => verdict.ok && ok()}
      buttons={
        <>
          <Button type="submit" isDefault isDisabled={!verdict.ok} reason={getRejectionMessage(verdict)}>
            {t('ui:button.ok')}
          </Button>
          <Button onPress={onClose}>{t('ui:button.cancel')}</Button>
        </>
      }
    >
      <div className="k-stack">
        <CurrentAccessPaths disk={disk} bar={bar} />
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
        <WarningList texts={warningTexts(verdict)} />
      </div>
    </Dialog>
  );
}

function RemoveLetterConfirmation(props: {
  readonly letter: string;
  readonly warnings: readonly string[];
  readonly onConfirm: () => void;
  readonly onCancel: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { letter, warnings, onConfirm, onCancel } = props;
  return (
    <MessageBox
      kind="warning"
      title={t('disk.letterDialog.removeTitle')}
      buttons={['yes', 'no']}
      defaultButton="no"
      onAnswer={(answer) => (answer === 'yes' ? onConfirm() : onCancel())}
    >
      <div className="k-stack">
        <p>{t('disk.letterDialog.removeQuestion', { letter })}</p>
        <WarningList texts={warnings} />
      </div>
    </MessageBox>
  );
}

function CurrentAccessPaths({
  disk,
  bar,
}: {
  disk: number;
  bar: ChangeDriveLetterDialogProps['bar'];
}): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { letter, path, isMounted } = bar;
  return (
    <>
      <p>
        {isMounted && letter !== ''
          ? t('disk.letterDialog.current', { letter })
          : t('disk.letterDialog.none', { disk })}
      </p>
      {path === '' ? null : <p>{t('disk.letterDialog.path', { path })}</p>}
    </>
  );
}
