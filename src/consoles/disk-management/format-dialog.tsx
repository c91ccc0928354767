import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, Dialog, MessageBox } from '#ui';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { WarningList } from '../shared/warning-list.tsx';
import { buildFormatVolumeCommand, type PartitionFields } from './partition-wizard-model.ts';
import { VolumeFormatFields } from './volume-format-fields.tsx';

export interface FormatDialogProps {
  /** The volume's current settings. Formatting does not change the letter or disk. */
  readonly volume: PartitionFields;
  /** The drive letter (such as `S:`) or mount point path. */
  readonly place: string;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** Reformats an existing volume after confirmation, using the same command as the New Partition Wizard. */
export function FormatDialog({ volume, place, commands, onClose }: FormatDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const [fields, setFields] = useState(volume);
  const [isConfirming, setConfirming] = useState(false);
  const verdict = commands.query(buildFormatVolumeCommand(fields));
  const title = t('disk.formatDialog.title', { volume: place });
  return (
    <>
      <Dialog
        title={title}
        width={26}
        onClose={onClose}
        onSubmit={() => verdict.ok && setConfirming(true)}
        buttons={
          <>
            <Button type="submit" isDefault isDisabled={!verdict.ok} reason={getRejectionMessage(verdict)}>
              {t('ui:button.ok')}
            </Button>
            <Button onPress={onClose}>{t('ui:button.cancel')}</Button>
          </>
        }
      >
        <VolumeFormatFields fields={fields} change={(patch) => setFields({ ...fields, ...patch })} />
        <WarningList texts={warningTexts(verdict)} />
      </Dialog>
      {isConfirming ? (
        <MessageBox
          kind="warning"
          title={title}
          buttons={['ok', 'cancel']}
          defaultButton="cancel"
          onAnswer={(answer) => {
            setConfirming(false);
            if (answer === 'ok' && commands.submit(buildFormatVolumeCommand(fields)).ok) onClose();
          }}
        >
          {t('disk.formatDialog.question')}
        </MessageBox>
      ) : null}
    </>
  );
}
