import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { RadioGroup, TextField } from '#ui';
import { resourceTypeLabel } from '../../cluster-administrator/views/texts.ts';
import { useDraft } from '../../shared/draft.ts';
import type { ManagerDialogProps } from '../dialog-props.ts';
import { listUnassignedDisks } from '../model/choices.ts';
import { roleTypes } from '../model/pages.ts';
import { findObstacle } from '../model/task-runner.ts';
import { type RoleFields, toRoleTask } from '../model/wizard-tasks.ts';
import { NameChecks, useAccessPointPage } from './input-pages.tsx';
import { type InputPage, TaskWizard } from './task-wizard.tsx';

/** The High Availability Wizard. */
export function RoleWizard(props: ManagerDialogProps): ReactNode {
  const { world, commands } = props;
  const { t } = useTranslation('consoles-failover');
  const { fields, bind } = useDraft({
    role: 'File Server' as RoleFields['type'] | 'virtualMachine',
    use: 'general' as 'general' | 'scaleOut',
    program: '',
    disks: [] as readonly string[],
  });
  const { role, program, disks } = fields;
  const type = role === 'virtualMachine' ? 'File Server' : role;
  const [accessPoint, accessPointPage] = useAccessPointPage('clientAccessPoint', (typed) =>
    findObstacle(world, toRoleTask({ type, program, disks: [], ...typed }), commands),
  );
  const freeDisks = listUnassignedDisks(world);
  const isFileServer = type === 'File Server';
  const roles = [
    ...roleTypes.map((id) => ({ id, label: resourceTypeLabel(id) })),
    { id: 'virtualMachine', label: t('role.virtualMachine') } as const,
  ];
  const pages: readonly InputPage[] = [
    {
      id: 'role',
      problem: role === 'virtualMachine' && t('notSimulated.virtualMachines'),
      content: <RadioGroup label={t('role.question')} options={roles} {...bind('role')} />,
    },
    isFileServer
      ? {
          id: 'fileServerType',
          problem: fields.use === 'scaleOut' && t('notSimulated.sharedVolumes'),
          content: (
            <RadioGroup
              label={t('role.use')}
              options={(['general', 'scaleOut'] as const).map((id) => ({ id, label: t(`role.${id}`) }))}
              {...bind('use')}
            />
          ),
        }
      : {
          id: 'program',
          problem: program.trim() === '' && t('role.noProgram'),
          content: <TextField label={t(`role.program.${type}`)} isMono {...bind('program')} />,
        },
    accessPointPage,
    {
      id: 'storage',
      problem: isFileServer && disks.length === 0 && t('role.noDisk'),
      content:
        freeDisks.length === 0 ? (
          <p>{t('choice.addStorage.empty')}</p>
        ) : (
          <NameChecks label={t('role.disks')} names={freeDisks} {...bind('disks')} />
        ),
    },
  ];
  return (
    <TaskWizard
      {...props}
      id="role"
      pages={pages}
      task={toRoleTask({ type, program, disks, ...accessPoint })}
      facts={[
        [t('column.type'), resourceTypeLabel(type)],
        [t('column.name'), accessPoint.name],
        [t('column.address'), accessPoint.address],
        [t('page.storage'), disks.join(', ') || t('summary.none')],
      ]}
    />
  );
}
