import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, ProgressBar, TaskList, type TaskListItem, worstStatus } from '#ui';
import type { JobProgress } from '../model/job-progress.ts';
import type { ClusterAdminTranslator } from '../views/texts.ts';
import { LogDialog } from './analysis-page.tsx';

/** The progress of the job on one computer. */
export interface NodeProgress {
  readonly node: string;
  /** Null until the job starts. */
  readonly progress: JobProgress | null;
  /** The error message if the job could not start. */
  readonly problem: string | null;
}

/** The Creating the Cluster or Adding Nodes page, which shows each node's job steps. */
export function NodeJobsProgressPage({
  parts,
  isFinished: isOver,
  log,
}: {
  parts: readonly NodeProgress[];
  isFinished: boolean;
  log: readonly string[];
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [isLogShown, setLogShown] = useState(false);
  const share = parts.reduce((sum, part) => sum + getFractionComplete(part), 0) / Math.max(1, parts.length);
  return (
    <div className="wizard-analysis">
      <TaskList label={t('progress.steps')} tasks={parts.map((part) => partTask(t, part))} />
      <ProgressBar label={t('progress.bar')} isLabelHidden value={share} />
      <p className="wizard-note" aria-live="polite">
        {t(isOver ? 'progress.over' : 'progress.wait')}
      </p>
      <div className="wizard-buttons">
        <Button onPress={() => setLogShown(true)}>{t('button.viewLog')}</Button>
      </div>
      {isLogShown ? <LogDialog lines={log} onClose={() => setLogShown(false)} /> : null}
    </div>
  );
}

function getFractionComplete(part: NodeProgress): number {
  return part.problem === null ? (part.progress?.share ?? 0) : 1;
}

function partTask(t: ClusterAdminTranslator, part: NodeProgress): TaskListItem {
  const label = t('progress.node', { node: part.node });
  if (part.problem !== null) return { id: part.node, label, status: 'error', detail: part.problem };
  const children = (part.progress?.steps ?? []).map((step, index) => ({
    id: `${part.node}/${index}`,
    label: t(`step.${step.code}`, { node: part.node }),
    status: step.status,
  }));
  const isRunning = part.progress?.state === 'running';
  const status = part.progress === null ? 'waiting' : isRunning ? 'running' : worstStatus(children);
  return { id: part.node, label, status, children };
}
