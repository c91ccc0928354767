import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { TextField, useRetainedState } from '#ui';
import { CommandDialog } from '../../shared/command-dialogs.tsx';
import { getBlockedReason } from '../../shared/submission.ts';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import type { ClusterObject } from '../model/cluster-object.ts';
import { buildRenameCommand, getNameIfRenamable } from '../model/rename.ts';

/** Asks for the new name of the cluster, a group, a resource or a network. */
export function RenameDialog({
  world,
  commands,
  object,
  onClose,
}: ClusterDialogProps & { object: ClusterObject }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [before] = useState(() => getNameIfRenamable(world, object) ?? '');
  const [name, setName] = useRetainedState('rename.name', before);
  const command = buildRenameCommand(world, object, name.trim());
  const changes = command === null || name.trim() === before ? [] : [command];
  const rejection = getBlockedReason({ commands, changes });
  return (
    <CommandDialog
      title={t('rename.title', { name: before })}
      width={24}
      showsWarnings
      commands={commands}
      changes={changes}
      onClose={onClose}
    >
      <TextField
        label={t('rename.name')}
        value={name}
        onChange={setName}
        description={object.kind === 'cluster' ? t('properties.renameHint') : undefined}
        error={rejection === '' ? undefined : rejection}
        shouldFocus
      />
    </CommandDialog>
  );
}
