// The two wizards that make servers into nodes.
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { findLatestValidation, listClusterNodes } from '#domain/selectors';
import { CheckBox, RadioGroup, useRetainedState } from '#ui';
import type { ManagerDialogProps } from '../dialog-props.ts';
import type { DialogRequest } from '../model/dialog-request.ts';
import type { Task } from '../model/task.ts';
import { findObstacle } from '../model/task-runner.ts';
import { toAddNodeTask } from '../model/wizard-tasks.ts';
import { useAccessPointPage, useServersPage } from './input-pages.tsx';
import { type InputPage, TaskWizard } from './task-wizard.tsx';

/** Returns the page that offers to validate servers, which is skipped if they have passed all tests (WS-57). */
function useValidationWarning(
  { world, onOpen }: ManagerDialogProps,
  next: Extract<DialogRequest, { kind: 'create' | 'addNode' }>,
): InputPage {
  const { t } = useTranslation('consoles-failover');
  const [answer, setAnswer] = useRetainedState<'yes' | 'no'>('createCluster.answer', 'yes');
  const nodes = [...listClusterNodes(world).map(({ name }) => name), ...next.nodes];
  const report = findLatestValidation(world);
  const hasPassed = report?.isComplete && report.outcome !== 'failed';
  return {
    id: 'validationWarning',
    isSkipped: hasPassed === true && nodes.every((node) => report?.nodes.includes(node)),
    content: (
      <RadioGroup
        label={t('validationWarning.text')}
        value={answer}
        onChange={setAnswer}
        options={(['yes', 'no'] as const).map((id) => ({ id, label: t(`validationWarning.${id}`) }))}
      />
    ),
    onNext() {
      if (answer === 'yes') onOpen({ kind: 'validate', nodes, next });
      return answer === 'no';
    },
  };
}

function useStorageOption(): readonly [addsStorage: boolean, checkBox: ReactNode] {
  const { t } = useTranslation('consoles-failover');
  const [addsStorage, setAddsStorage] = useRetainedState('createCluster.addsStorage', true);
  return [
    addsStorage,
    <CheckBox key="storage" isChecked={addsStorage} onChange={setAddsStorage}>
      {t('field.addStorage')}
    </CheckBox>,
  ];
}

export function CreateClusterWizard(
  props: ManagerDialogProps & { readonly nodes: readonly string[] },
): ReactNode {
  const { world, commands } = props;
  const { t } = useTranslation('consoles-failover');
  const [addsStorage, storageOption] = useStorageOption();
  const [nodes, servers] = useServersPage(world, 'servers', props.nodes, () =>
    world.cluster === null ? '' : t('problem.clusterExists', { name: world.cluster.name }),
  );
  const toCreation = ({ name, address }: { readonly name: string; readonly address: string }): Task => ({
    commands: [
      {
        type: 'createFailoverCluster',
        cluster: name.trim(),
        nodes: [...nodes],
        address,
        ...(!addsStorage && { noStorage: true }),
      },
    ],
    nodes,
  });
  const [fields, accessPoint] = useAccessPointPage('clusterAccessPoint', (typed) =>
    nodes.length === 0 ? '' : findObstacle(world, toCreation(typed), commands),
  );
  const warning = useValidationWarning(props, { kind: 'create', nodes });
  return (
    <TaskWizard
      {...props}
      id="create"
      pages={[{ ...servers, isSkipped: props.nodes.length > 0 }, warning, accessPoint]}
      task={toCreation(fields)}
      facts={[
        [t('field.clusterName'), fields.name],
        [t('page.nodes'), nodes.join(', ')],
        [t('column.address'), fields.address],
      ]}
      options={storageOption}
    />
  );
}

export function AddNodeWizard(props: ManagerDialogProps & { readonly nodes: readonly string[] }): ReactNode {
  const { world, commands } = props;
  const { t } = useTranslation('consoles-failover');
  const [addsStorage, storageOption] = useStorageOption();
  const [nodes, servers] = useServersPage(world, 'servers', props.nodes, (selected) =>
    findObstacle(world, toAddNodeTask(selected, addsStorage), commands),
  );
  const warning = useValidationWarning(props, { kind: 'addNode', nodes });
  return (
    <TaskWizard
      {...props}
      id="addNode"
      firstPage={props.nodes.length > 0 ? 'confirmation' : undefined}
      pages={[servers, warning]}
      task={toAddNodeTask(nodes, addsStorage)}
      facts={[
        [t('field.clusterName'), world.cluster?.name ?? ''],
        [t('servers.selected'), nodes.join(', ')],
      ]}
      options={storageOption}
    />
  );
}
