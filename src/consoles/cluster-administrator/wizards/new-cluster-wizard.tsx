import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { JobId, World } from '#domain';
import { analyzeConfiguration, rows } from '#domain/selectors';
import {
  Button,
  ComboBox,
  FormDialog,
  IpAddressField,
  PasswordField,
  RadioGroup,
  Select,
  TextField,
  useRetainedState,
  Wizard,
} from '#ui';
import type { Draft } from '../../shared/draft.ts';
import { useCommandWizard } from '../../shared/use-command-wizard.tsx';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { findLatestJobId, getJobProgress } from '../model/job-progress.ts';
import {
  initialClusterWizardState,
  type NewClusterFields,
  type NewClusterPageId,
  newClusterWizardSpec,
} from '../model/new-cluster.ts';
import { AnalysisPage, useAnalysis } from './analysis-page.tsx';
import { formatAnalysisLogLines } from './analysis-text.ts';
import { Paragraphs } from './paragraphs.tsx';
import { NodeJobsProgressPage } from './progress-page.tsx';
import { ProposedConfigurationPage } from './proposed-page.tsx';

/** The New Server Cluster wizard (U-21). It submits a single `createCluster` command. */
export function NewClusterWizard(props: ClusterDialogProps & { onFinished: () => void }): ReactNode {
  const { session, node, world, commands, onClose, onFinished } = props;
  const { t } = useTranslation('consoles-cluadmin');
  const wizard = useCommandWizard(
    newClusterWizardSpec,
    () => initialClusterWizardState(world, node),
    () => 'proposed',
    commands,
  );
  const { page, draft } = wizard;
  const { fields, change, bind } = draft;
  const { domain } = world.directory;
  const [jobId, setJobId] = useRetainedState<JobId | null>('newCluster.jobId', null);
  const analysis = useAnalysis(page === 'analyzing', () =>
    analyzeConfiguration(session.frame().world, { ...fields, kind: 'create', nodes: [fields.node.trim()] }),
  );
  const progress = getJobProgress(world, jobId);
  const isDone = progress !== null && progress.state !== 'running';
  const create = () => {
    if (!wizard.submit()) return false;
    setJobId(findLatestJobId(session.frame().world, 'createCluster', fields.node.trim()));
    return true;
  };
  const log = formatAnalysisLogLines(analysis.tasks);
  const text = (id: Exclude<NewClusterPageId, 'welcome' | 'completing'>) => ({
    id,
    title: t(`newCluster.page.${id}.title`),
    subtitle: t(`newCluster.page.${id}.subtitle`),
  });
  const analysisGate = wizard.gate('analyzing');
  return (
    <Wizard
      title={t('newCluster.title')}
      pages={[
        {
          id: 'welcome',
          title: t('newCluster.page.welcome.title'),
          kind: 'welcome',
          content: <Paragraphs lines={t('newCluster.welcome')} />,
        },
        wizard.withValidation({
          ...text('name'),
          content: (
            <>
              <ComboBox
                label={t('field.domain')}
                {...bind('domain')}
                options={[{ id: domain, label: domain }]}
              />
              <TextField label={t('field.clusterName')} {...bind('cluster')} shouldFocus />
            </>
          ),
        }),
        wizard.withValidation({ ...text('computer'), content: <ComputerPage world={world} {...draft} /> }),
        {
          ...text('analyzing'),
          canNext: analysis.isDone && analysisGate.canNext,
          nextDisabledReason: analysis.isDone ? analysisGate.nextDisabledReason : t('analysis.running'),
          content: <AnalysisPage run={analysis} />,
        },
        wizard.withValidation({
          ...text('address'),
          content: <IpAddressField label={t('field.ipAddress')} {...bind('address')} shouldFocus />,
        }),
        wizard.withValidation({
          ...text('account'),
          content: (
            <>
              <TextField label={t('field.userName')} {...bind('account')} shouldFocus />
              <PasswordField label={t('field.password')} {...bind('password')} />
              <Select
                label={t('field.domain')}
                value={domain}
                onChange={() => undefined}
                options={[{ id: domain, label: domain }]}
              />
            </>
          ),
        }),
        wizard.withValidation({
          ...text('proposed'),
          onNext: create,
          content: (
            <ProposedConfigurationPage
              world={world}
              nodes={[fields.node.trim()]}
              cluster={fields.cluster}
              domain={fields.domain}
              address={fields.address}
              account={fields.account}
              quorumDisk={fields.quorumDisk}
              minimum={fields.minimum}
              onQuorum={(quorumDisk) => change({ quorumDisk })}
              log={log}
            />
          ),
        }),
        {
          ...text('creating'),
          canBack: false,
          canCancel: false,
          canNext: isDone,
          nextDisabledReason: isDone ? undefined : t('progress.notDone'),
          content: (
            <NodeJobsProgressPage
              parts={[{ node: fields.node, progress, problem: null }]}
              isFinished={isDone}
              log={log}
            />
          ),
        },
        {
          id: 'completing',
          title: t('newCluster.page.completing.title'),
          kind: 'finish',
          canBack: false,
          canCancel: false,
          content: (
            <Paragraphs
              lines={t(progress?.state === 'failed' ? 'newCluster.failed' : 'newCluster.done', {
                name: fields.cluster,
              })}
            />
          ),
        },
      ]}
      pageId={page}
      onPageChange={wizard.goTo}
      onCancel={onClose}
      onFinish={onFinished}
    />
  );
}

/** The Select Computer page, which selects the first node and a typical or minimum configuration (C-1). */
function ComputerPage({
  world,
  fields,
  change,
  bind,
}: Draft<NewClusterFields> & { readonly world: World }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  // The selection in the Advanced Configuration Options dialog, or null if the dialog is closed.
  const [choice, setChoice] = useState<'typical' | 'minimum' | null>(null);
  return (
    <>
      <ComboBox
        label={t('field.computerName')}
        {...bind('node')}
        options={rows(world, 'node').map((node) => ({ id: node.name, label: node.name }))}
        shouldFocus
      />
      <div className="wizard-buttons">
        <Button onPress={() => setChoice(fields.minimum ? 'minimum' : 'typical')}>
          {t('newCluster.advanced.button')}
        </Button>
      </div>
      {choice === null ? null : (
        <FormDialog
          title={t('newCluster.advanced.title')}
          width={28}
          onOk={() => {
            change({ minimum: choice === 'minimum' });
            setChoice(null);
          }}
          onCancel={() => setChoice(null)}
        >
          <RadioGroup
            label={t('newCluster.advanced.title')}
            labelPlacement="hidden"
            value={choice}
            onChange={setChoice}
            options={(['typical', 'minimum'] as const).map((id) => ({
              id,
              label: t(`newCluster.advanced.${id}`),
              description: t(`newCluster.advanced.${id}Hint`),
            }))}
          />
        </FormDialog>
      )}
    </>
  );
}
