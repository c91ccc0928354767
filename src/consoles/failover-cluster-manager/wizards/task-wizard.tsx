import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Resources } from '#i18n';
import { Button, ProgressBar, useRetainedState, Wizard, WizardError, type WizardPage } from '#ui';
import { getJobProgress } from '../../cluster-administrator/model/job-progress.ts';
import { type LabelValuePairs, PropertyList } from '../../shared/property-list.tsx';
import type { ManagerDialogProps } from '../dialog-props.ts';
import { ReportDialog } from '../dialogs/reports.tsx';
import type { Task } from '../model/task.ts';
import { findObstacle, isActivityRunning } from '../model/task-runner.ts';

type Texts = Resources['consoles-failover'];

/** A page that collects input. Next is disabled while it has a problem. */
export interface InputPage extends Pick<WizardPage, 'content' | 'isSkipped' | 'onNext'> {
  readonly id: keyof Texts['step'];
  readonly problem?: string | false;
}

interface TaskWizardProps extends ManagerDialogProps {
  readonly id: keyof Texts['wizard'];
  readonly pages: readonly InputPage[];
  /** The page at which the wizard continues after another one. */
  readonly firstPage?: string | undefined;
  readonly task: Task;
  /** The settings that the Confirmation and Summary pages list. */
  readonly facts: LabelValuePairs;
  /** Further controls of the Confirmation page. */
  readonly options?: ReactNode;
  /** Replaces the Summary page of a task that has succeeded. */
  readonly summary?: ReactNode;
  readonly onFinish?: (() => void) | undefined;
}

/** Surrounds a wizard's own pages with those that all have: Before You Begin, Confirmation, the progress and Summary. */
export function TaskWizard(props: TaskWizardProps): ReactNode {
  const { id, world, commands, task, activity, onClose, onFinish = onClose } = props;
  const { t } = useTranslation(['consoles-failover', 'consoles-cluadmin']);
  const [pageId, goTo] = useRetainedState('task.pageId', props.firstPage ?? 'before');
  /** The settings when the task started, after which the world no longer yields them. */
  const [started, setStarted] = useRetainedState<{
    readonly facts: LabelValuePairs;
    readonly isEmpty: boolean;
  } | null>('task.started', null);
  const [isReportOpen, setReportOpen] = useState(false);
  const own = started === null || started.isEmpty ? null : activity;
  const progress = getJobProgress(world, own?.job ?? null);
  const errors = progress?.state === 'failed' ? [t('problem.jobFailed')] : (own?.errors ?? []);
  const facts = <PropertyList className="fcm-summary" entries={started?.facts ?? props.facts} />;
  const outcome =
    errors.length > 0 ? errors.join('\n') : t(started?.isEmpty ? 'unchanged' : `wizard.${id}.done`);
  const toPage = ({ id: step, problem, content, ...page }: InputPage): WizardPage => ({
    ...page,
    id: step,
    title: t(`step.${step}`),
    canNext: !problem,
    nextDisabledReason: problem || undefined,
    content: (
      <>
        {content}
        <WizardError reason={problem || undefined} />
      </>
    ),
  });
  const confirmation: InputPage = {
    id: 'confirmation',
    problem: started === null && findObstacle(world, task, commands),
    content: (
      <>
        <p>{t('confirmation')}</p>
        {facts}
        {props.options}
      </>
    ),
    onNext() {
      if (commands.run(task)) setStarted({ facts: props.facts, isEmpty: task.commands.length === 0 });
      return false;
    },
  };
  const working = (
    <>
      <ProgressBar label={t(`wizard.${id}.working`)} value={progress?.share ?? null} />
      <p>{t('wait')}</p>
    </>
  );
  const summary = (errors.length === 0 && props.summary) || (
    <>
      <p className="fcm-outcome">{outcome}</p>
      {facts}
      <div>
        <Button onPress={() => setReportOpen(true)}>{t('viewReport')}</Button>
      </div>
    </>
  );
  const pages: readonly WizardPage[] = [
    { id: 'before', title: t('step.before'), content: <p>{t(`wizard.${id}.before`)}</p> },
    ...[...props.pages, confirmation].map(toPage),
    { id: 'working', title: t(`wizard.${id}.working`), content: working, canBack: false, canNext: false },
    { id: 'summary', title: t('step.summary'), content: summary, canBack: false, canCancel: false },
  ];
  const title = t(`wizard.${id}.title`);
  return (
    <>
      <Wizard
        title={title}
        hasStepList
        pages={pages}
        pageId={started === null ? pageId : own && isActivityRunning(world, own) ? 'working' : 'summary'}
        onPageChange={goTo}
        onFinish={errors.length === 0 ? onFinish : onClose}
        onCancel={onClose}
      />
      {isReportOpen && (
        <ReportDialog title={title} onClose={() => setReportOpen(false)}>
          <p className="fcm-outcome">{outcome}</p>
          {facts}
          {own?.line && <code className="fcm-code">{own.line}</code>}
        </ReportDialog>
      )}
    </>
  );
}
