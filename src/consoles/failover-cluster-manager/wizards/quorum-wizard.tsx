import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { listClusterNodes } from '#domain/selectors';
import { RadioGroup, TextField } from '#ui';
import { useDraft } from '../../shared/draft.ts';
import type { ManagerDialogProps } from '../dialog-props.ts';
import { listUnassignedDisks } from '../model/choices.ts';
import { findObstacle } from '../model/task-runner.ts';
import { readQuorumFields, resolveQuorum, toQuorumTask } from '../model/wizard-tasks.ts';
import { NameChecks } from './input-pages.tsx';
import { type InputPage, TaskWizard } from './task-wizard.tsx';

const ENDPOINT = 'core.windows.net';

export function QuorumWizard(props: ManagerDialogProps): ReactNode {
  const { world, commands } = props;
  const { t } = useTranslation('consoles-failover');
  const { fields, bind } = useDraft(() => readQuorumFields(world));
  const freeDisks = listUnassignedDisks(world);
  const disks = [readQuorumFields(world).resource, ...freeDisks].filter((name) => name !== '');
  const settings = resolveQuorum(world, fields, freeDisks);
  const task = toQuorumTask(world, settings);
  const { option, kind, resource, path, account, voters } = settings;
  const setsWitness = task.commands.some(({ type }) => type === 'setWitness');
  const witnessPage = (id: 'disk' | 'share' | 'cloud', value: string, content: ReactNode): InputPage => ({
    id: `${id}Witness`,
    isSkipped: fields.option === 'default' || kind !== id,
    problem: value.trim() === '' ? t(`quorum.missing.${id}`) : findObstacle(world, task, commands),
    content,
  });
  const radios = <const Id extends string>(ids: readonly Id[], format: (id: Id) => string) =>
    ids.map((id) => ({ id, label: format(id) }));
  const pages: readonly InputPage[] = [
    {
      id: 'quorumOption',
      content: (
        <RadioGroup
          label={t('quorum.question')}
          description={t(`quorum.about.${fields.option}`)}
          options={radios(['default', 'witness', 'advanced'], (id) => t(`quorum.option.${id}`))}
          {...bind('option')}
        />
      ),
    },
    {
      id: 'voting',
      isSkipped: option !== 'advanced',
      problem: voters.length === 0 && t('quorum.missing.voters'),
      content: (
        <NameChecks
          label={t('quorum.voters')}
          names={listClusterNodes(world).map(({ name }) => name)}
          {...bind('voters')}
        />
      ),
    },
    {
      id: 'witness',
      isSkipped: fields.option === 'default',
      content: (
        <RadioGroup
          label={t('quorum.advice')}
          options={radios(['disk', 'share', 'cloud', 'none'], (id) => t(`quorum.kind.${id}`))}
          {...bind('kind')}
        />
      ),
    },
    witnessPage(
      'disk',
      resource,
      <RadioGroup label={t('quorum.disk')} options={radios(disks, String)} {...bind('resource')} />,
    ),
    witnessPage(
      'share',
      path,
      <TextField label={t('quorum.path')} description={t('quorum.pathForm')} {...bind('path')} />,
    ),
    witnessPage(
      'cloud',
      // A change of votes keeps the witness, and with it the stored key.
      setsWitness ? account.trim() && fields.accessKey : account,
      <>
        <TextField label={t('quorum.account')} {...bind('account')} />
        <TextField label={t('quorum.key')} {...bind('accessKey')} />
        <TextField label={t('quorum.endpoint')} value={ENDPOINT} isReadOnly />
      </>,
    ),
  ];
  return (
    <TaskWizard
      {...props}
      id="quorum"
      pages={pages}
      task={task}
      facts={[
        [
          t('summary.witness'),
          { disk: resource, share: path, cloud: account, none: t('summary.none') }[kind],
        ],
        [t('quorum.voters'), voters.join(', ')],
      ]}
    />
  );
}
