import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findLatestValidation, validationCategories } from '#domain/selectors';
import { Button, CheckBox, RadioGroup } from '#ui';
import { useDraft } from '../../shared/draft.ts';
import type { ManagerDialogProps } from '../dialog-props.ts';
import { ValidationReportDialog, ValidationResults } from '../dialogs/reports.tsx';
import type { DialogRequest } from '../model/dialog-request.ts';
import type { Task } from '../model/task.ts';
import { findObstacle } from '../model/task-runner.ts';
import { NameChecks, useServersPage } from './input-pages.tsx';
import { type InputPage, TaskWizard } from './task-wizard.tsx';

interface ValidateWizardProps extends ManagerDialogProps {
  /** The servers to test. If there are none, the wizard asks for them. */
  readonly nodes: readonly string[];
  /** The wizard that asked for the validation, which continues if the servers pass. */
  readonly next: DialogRequest | undefined;
}

export function ValidateWizard(props: ValidateWizardProps): ReactNode {
  const { world, commands, next } = props;
  const { t } = useTranslation('consoles-failover');
  const categories = validationCategories.filter(
    (one) => one !== 'Cluster Configuration' || world.cluster !== null,
  );
  const { fields, bind, bindCheckBox } = useDraft({
    scope: 'all' as 'all' | 'selected',
    include: categories as readonly (typeof categories)[number][],
    createsCluster: next !== undefined,
  });
  const [isReportOpen, setReportOpen] = useState(false);
  const toValidation = (nodes: readonly string[]): Task => ({
    commands: [
      {
        type: 'validateCluster',
        nodes: [...nodes],
        ...(fields.scope === 'selected' && { include: [...fields.include] }),
      },
    ],
    nodes: nodes.slice(0, 1),
  });
  const [nodes, servers] = useServersPage(world, 'serversOrCluster', props.nodes, () => '');
  const pages: readonly InputPage[] = [
    { ...servers, isSkipped: props.nodes.length > 0 },
    {
      id: 'testingOptions',
      content: (
        <RadioGroup
          label={t('tests.scope')}
          options={(['all', 'selected'] as const).map((id) => ({ id, label: t(`tests.${id}`) }))}
          {...bind('scope')}
        />
      ),
    },
    {
      id: 'testSelection',
      isSkipped: fields.scope === 'all',
      problem: findObstacle(world, toValidation(nodes), commands),
      content: (
        <NameChecks
          label={t('tests.label')}
          names={categories}
          format={(one) => t(`category.${one}`)}
          {...bind('include')}
        />
      ),
    },
  ];
  const report = findLatestValidation(world);
  const canCreate = world.cluster === null && report?.outcome !== 'failed';
  const following =
    report?.outcome !== 'failed' &&
    (canCreate ? fields.createsCluster && ({ kind: 'create', nodes } as const) : next);
  const tests = (fields.scope === 'all' ? categories : fields.include).map((one) => t(`category.${one}`));
  const summary = report && (
    <>
      <ValidationResults report={report} isSummary />
      {canCreate && <CheckBox {...bindCheckBox('createsCluster')}>{t('tests.createNow')}</CheckBox>}
      <div>
        <Button onPress={() => setReportOpen(true)}>{t('viewReport')}</Button>
      </div>
    </>
  );
  return (
    <>
      <TaskWizard
        {...props}
        id="validate"
        pages={pages}
        task={toValidation(nodes)}
        facts={[
          [t('servers.selected'), nodes.join(', ')],
          [t('tests.label'), tests.join(', ')],
        ]}
        summary={summary}
        onFinish={following ? () => props.onOpen(following) : undefined}
      />
      {isReportOpen && <ValidationReportDialog world={world} onClose={() => setReportOpen(false)} />}
    </>
  );
}
