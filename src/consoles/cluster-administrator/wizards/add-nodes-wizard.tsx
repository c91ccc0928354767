import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { analyzeConfiguration, rows } from '#domain/selectors';
import {
  Button,
  ComboBox,
  ListBox,
  PasswordField,
  TextField,
  useRetainedState,
  Wizard,
  WizardError,
} from '#ui';
import { useDraft } from '../../shared/draft.ts';
import { translateReason } from '../../shared/reason-text.ts';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import {
  type AddNodesFields,
  type AddNodesPageId,
  addTypedComputer,
  buildAddNodeCommand,
  initialAddNodesFields,
  removeSelectedComputer,
  validateAddNodesPage,
  validateTypedComputer,
} from '../model/add-nodes.ts';
import { AnalysisPage, useAnalysis } from './analysis-page.tsx';
import { formatAnalysisLogLines } from './analysis-text.ts';
import { Paragraphs } from './paragraphs.tsx';
import { NodeJobsProgressPage } from './progress-page.tsx';
import { ProposedConfigurationPage } from './proposed-page.tsx';
import { useAddNodeJobs } from './use-node-jobs.ts';

/** The Add Nodes wizard (U-22). It submits an `addNode` command for each selected computer in turn. */
export function AddNodesWizard(props: ClusterDialogProps & { onFinished: () => void }): ReactNode {
  const { session, world, commands, onClose, onFinished } = props;
  const { t } = useTranslation('consoles-cluadmin');
  const [page, setPage] = useRetainedState<AddNodesPageId>('addNodes.page', 'welcome');
  const { fields, change, bind } = useDraft(initialAddNodesFields);
  const cluster = world.cluster;
  const analysis = useAnalysis(page === 'analyzing', () =>
    analyzeConfiguration(session.frame().world, {
      kind: 'add',
      nodes: fields.nodes,
      cluster: cluster?.name ?? '',
      domain: cluster?.domain ?? '',
      quorumDisk: '',
    }),
  );
  const jobs = useAddNodeJobs(session, world, page === 'adding', fields.nodes, (node) =>
    buildAddNodeCommand(fields, node),
  );
  const rejection =
    page === 'adding' || page === 'completing' ? null : validateAddNodesPage(page, fields, commands.query);
  const reason = rejection === null ? undefined : translateReason(rejection);
  const log = formatAnalysisLogLines(analysis.tasks);
  const text = (id: Exclude<AddNodesPageId, 'welcome' | 'completing'>) => ({
    id,
    title: t(`addNodes.page.${id}.title`),
    subtitle: t(`addNodes.page.${id}.subtitle`),
  });
  const gate = { canNext: rejection === null, nextDisabledReason: reason };
  return (
    <Wizard
      title={t('addNodes.title')}
      pages={[
        {
          id: 'welcome',
          title: t('addNodes.page.welcome.title'),
          kind: 'welcome',
          content: <Paragraphs lines={t('addNodes.welcome')} />,
        },
        {
          ...text('computers'),
          ...gate,
          content: <ComputersPage {...props} fields={fields} setFields={change} reason={reason} />,
        },
        {
          ...text('analyzing'),
          canNext: analysis.isDone && rejection === null,
          nextDisabledReason: analysis.isDone ? reason : t('analysis.running'),
          content: <AnalysisPage run={analysis} />,
        },
        {
          ...text('account'),
          ...gate,
          content: (
            <>
              <TextField label={t('field.userName')} value={world.cluster?.serviceAccount ?? ''} isReadOnly />
              <PasswordField label={t('field.password')} {...bind('password')} shouldFocus />
              <TextField label={t('field.domain')} value={world.cluster?.domain ?? ''} isReadOnly />
              <WizardError reason={reason} />
            </>
          ),
        },
        {
          ...text('proposed'),
          ...gate,
          content: (
            <>
              <ProposedConfigurationPage
                world={world}
                nodes={fields.nodes}
                cluster={world.cluster?.name ?? ''}
                domain={world.cluster?.domain ?? ''}
                address=""
                account={world.cluster?.serviceAccount ?? ''}
                quorumDisk=""
                log={log}
              />
              <WizardError reason={reason} />
            </>
          ),
        },
        {
          ...text('adding'),
          canBack: false,
          canCancel: false,
          canNext: jobs.isOver,
          nextDisabledReason: jobs.isOver ? undefined : t('progress.notDone'),
          content: <NodeJobsProgressPage parts={jobs.parts} isFinished={jobs.isOver} log={log} />,
        },
        {
          id: 'completing',
          title: t('addNodes.page.completing.title'),
          kind: 'finish',
          canBack: false,
          canCancel: false,
          content: <Paragraphs lines={t(jobs.hasFailed ? 'addNodes.failed' : 'addNodes.done')} />,
        },
      ]}
      pageId={page}
      onPageChange={setPage}
      onCancel={onClose}
      onFinish={onFinished}
    />
  );
}

function ComputersPage({
  world,
  commands,
  fields,
  setFields,
  reason,
}: Pick<ClusterDialogProps, 'world' | 'commands'> & {
  fields: AddNodesFields;
  setFields: (fields: AddNodesFields) => void;
  reason: string | undefined;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [selected, setSelected] = useState<string | null>(null);
  const rejection = validateTypedComputer(fields, commands.query);
  const candidates = rows(world, 'node').filter((node) => !node.clusterMember);
  const rejectionText = rejection === null ? undefined : translateReason(rejection);
  const note = fields.typed.trim() === '' ? reason : rejectionText;
  return (
    <>
      <div className="wizard-row">
        <ComboBox
          label={t('field.computerName')}
          value={fields.typed}
          onChange={(typed) => setFields({ ...fields, typed })}
          options={candidates.map((node) => ({ id: node.name, label: node.name }))}
          shouldFocus
        />
        <Button
          isDisabled={rejection !== null}
          reason={rejectionText}
          onPress={() => setFields(addTypedComputer(fields))}
        >
          {t('button.add')}
        </Button>
      </div>
      <div className="wizard-row">
        <ListBox
          label={t('field.selectedComputers')}
          options={fields.nodes.map((node) => ({ id: node, label: node }))}
          selectedIds={selected === null ? [] : [selected]}
          onSelect={([first]) => setSelected(first ?? null)}
          rows={4}
        />
        <Button
          isDisabled={selected === null || !fields.nodes.includes(selected)}
          onPress={() => selected !== null && setFields(removeSelectedComputer(fields, selected))}
        >
          {t('button.remove')}
        </Button>
      </div>
      <WizardError reason={note} />
    </>
  );
}
