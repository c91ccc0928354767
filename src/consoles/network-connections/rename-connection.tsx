import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, Dialog, TextField } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import type { ConnectionRow } from './connection-list.ts';
import { buildConfigureConnectionCommand, createTcpipForm } from './tcpip-form.ts';

export interface RenameConnectionDialogProps {
  readonly node: string;
  readonly row: ConnectionRow;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** Renames a connection without changing its settings. The name is validated as the user types. */
export function RenameConnectionDialog({
  node,
  row,
  commands,
  onClose,
}: RenameConnectionDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const [name, setName] = useState(row.nic.name);
  const command = buildConfigureConnectionCommand({ ...createTcpipForm(row.nic), name }, node, row.adapter);
  const verdict = commands.query(command);
  const error = verdict.ok ? undefined : getRejectionMessage(verdict);
  const ok = () => {
    if (name.trim() === row.nic.name || commands.submit(command).ok) onClose();
  };
  return (
    <Dialog
      title={t('network.rename.title')}
      width={24}
      onClose={onClose}
      onSubmit={ok}
      buttons={
        <>
          <Button type="submit" isDefault isDisabled={!verdict.ok} reason={error}>
            {t('ui:button.ok')}
          </Button>
          <Button onPress={onClose}>{t('ui:button.cancel')}</Button>
        </>
      }
    >
      <TextField
        label={t('network.rename.label')}
        value={name}
        onChange={setName}
        error={error}
        shouldFocus
      />
    </Dialog>
  );
}
