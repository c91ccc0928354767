import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findManagedNode } from '#session';
import { FormDialog, RadioGroup, TextField } from '#ui';
import type { ManagerDialogProps } from '../dialog-props.ts';
import { listOptions } from '../model/choices.ts';
import type { Choice } from '../model/dialog-request.ts';
import { findObstacle } from '../model/task-runner.ts';
import { parseServerNames } from '../model/wizard-tasks.ts';

/** Asks for the node or the disk that an action needs. */
export function ChoiceDialog({
  world,
  commands,
  choice,
  onClose,
}: ManagerDialogProps & { choice: Choice }): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const options = listOptions(world, choice);
  const [chosen, choose] = useState<string | null>(null);
  const [name = null, task] = options.find(([one]) => one === chosen) ?? options[0] ?? [];
  const obstacle = task ? findObstacle(world, task, commands) : t(`choice.${choice.kind}.empty`);
  return (
    <FormDialog
      title={t(`choice.${choice.kind}.title`)}
      blockedReason={obstacle}
      onCancel={onClose}
      onOk={() => {
        onClose();
        if (task) commands.run(task);
      }}
    >
      <p>{t(`choice.${choice.kind}.text`, { name: 'group' in choice ? choice.group : '' })}</p>
      {task && (
        <RadioGroup
          label={t(`choice.${choice.kind}.label`)}
          value={name}
          onChange={choose}
          options={options.map(([id]) => ({ id, label: id }))}
        />
      )}
      {obstacle !== '' && <p className="c-wizard-note">{obstacle}</p>}
    </FormDialog>
  );
}

/** The console connects by itself, so this dialog only reports whether the named cluster answers. */
export function ConnectDialog({ world, onClose }: ManagerDialogProps): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const [name, setName] = useState(world.cluster?.name ?? '');
  const [error, setError] = useState<string>();
  const connect = () => {
    const isKnown = world.cluster !== null && parseServerNames(world, name).nodes.length > 0;
    if (isKnown && findManagedNode(world) !== undefined) onClose();
    else setError(t(isKnown ? 'summary.down' : 'connect.unknown', { name }));
  };
  return (
    <FormDialog title={t('connect.title')} canOk={name.trim() !== ''} onOk={connect} onCancel={onClose}>
      <TextField label={t('field.clusterName')} value={name} onChange={setName} error={error} shouldFocus />
    </FormDialog>
  );
}
