import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { TextField } from '#ui';
import { CommandDialog, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { ConnectionRow } from './connection-list.ts';
import { buildConfigureConnectionCommand, createTcpipForm } from './tcpip-form.ts';

export interface RenameConnectionDialogProps extends ConsoleDialogProps {
  readonly node: string;
  readonly row: ConnectionRow;
}

/** Renames a connection without changing its settings. The name is validated as the user types. */
export function RenameConnectionDialog({
  node,
  row,
  commands,
  onClose,
}: RenameConnectionDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [name, setName] = useState(row.nic.name);
  const command = buildConfigureConnectionCommand({ ...createTcpipForm(row.nic), name }, node, row.adapter);
  const problem = getRejectionMessage(commands.query(command));
  return (
    <CommandDialog
      title={t('network.rename.title')}
      width={24}
      problem={problem}
      commands={commands}
      changes={name.trim() === row.nic.name ? [] : [command]}
      onClose={onClose}
    >
      <TextField
        label={t('network.rename.label')}
        value={name}
        onChange={setName}
        error={problem === '' ? undefined : problem}
        shouldFocus
      />
    </CommandDialog>
  );
}
