import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CommandDialog, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { type DriveLetterOrPathAction, DriveLetterOrPathFields } from './drive-letter-or-path-fields.tsx';
import { listAvailableDriveLetters } from './drive-letters.ts';

export interface UsbDriveLetterDialogProps extends ConsoleDialogProps {
  readonly node: string;
  /** The position of the USB disk in the computer's `localDrives`. */
  readonly drive: number;
  /** The volume's name, as shown in the volume list. */
  readonly volume: string;
}

/** The Change Drive Letter and Paths dialog for a USB disk, whose letter applies to one computer (H-36). */
export function UsbDriveLetterDialog({
  node,
  drive,
  volume,
  commands,
  onClose,
}: UsbDriveLetterDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commandFor = (letter: string) => ({ type: 'setLocalDriveLetter', node, drive, letter }) as const;
  const letters = listAvailableDriveLetters((letter) => commands.query(commandFor(letter)));
  const [kind, setKind] = useState<DriveLetterOrPathAction>('letter');
  const [letter, setLetter] = useState(letters[0] ?? '');
  return (
    <CommandDialog
      title={t('disk.letterDialog.title', { volume })}
      validation="onSubmit"
      commands={commands}
      changes={[commandFor(kind === 'letter' ? letter : '')]}
      onClose={onClose}
    >
      <div className="k-stack">
        <DriveLetterOrPathFields
          kinds={['letter', 'removeLetter']}
          kind={kind}
          onKind={setKind}
          letters={letters}
          letter={letter}
          onLetter={setLetter}
        />
        <p className="k-note">{t('disk.letterDialog.usbHint')}</p>
      </div>
    </CommandDialog>
  );
}
