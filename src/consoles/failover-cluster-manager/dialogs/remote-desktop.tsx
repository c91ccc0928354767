import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CUMULATIVE_UPDATE_ID, findNodeByName, getUpdateStatus } from '#domain/selectors';
import { canManageNode } from '#session';
import { FormDialog, MessageBox, RadioGroup } from '#ui';
import type { ManagerDialogProps } from '../dialog-props.ts';
import { toTask } from '../model/task.ts';
import { findObstacle } from '../model/task-runner.ts';

const options = ['installUpdate', 'restartComputer', 'shutDownComputer'] as const;

/** A Remote Desktop session on Server Core opens SConfig. These are the options of it that the engine has. */
export function RemoteDesktop({ world, commands, node, onClose }: ManagerDialogProps): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const [type, setType] = useState<(typeof options)[number] | null>(null);
  const title = t('sconfig.title', { node });
  const computer = findNodeByName(world, node);
  if (computer === undefined || !canManageNode(world, computer))
    return (
      <MessageBox kind="error" title={title} onAnswer={onClose}>
        {t('problem.unreachable', { node })}
      </MessageBox>
    );
  const task = type && toTask({ type, node });
  const obstacle = task ? findObstacle(world, task, commands) : '';
  return (
    <FormDialog
      title={title}
      blockedReason={task ? obstacle : t('sconfig.choose')}
      onOk={() => task && commands.run(task) && onClose()}
      onCancel={onClose}
    >
      <p>{t('sconfig.text')}</p>
      <p>{t(`sconfig.update.${getUpdateStatus(world, node)}`, { update: CUMULATIVE_UPDATE_ID })}</p>
      <RadioGroup
        label={t('sconfig.label')}
        value={type}
        onChange={setType}
        options={options.map((id) => ({ id, label: t(`sconfig.option.${id}`) }))}
      />
      {obstacle !== '' && <p className="c-wizard-note">{obstacle}</p>}
    </FormDialog>
  );
}
