import type { ReactNode } from 'react';
import type { Job, JobStep } from '#domain';
import { ProgressBar, TaskList, type TaskListItem } from '#ui';
import { getSetupProgress } from './setup-progress.ts';

const taskStatus = { done: 'ok', running: 'running', waiting: 'waiting' } as const;

export interface SetupProgressPageProps {
  readonly job: Job;
  readonly now: number;
  readonly listLabel: string;
  readonly barLabel: string;
  readonly stepText: (code: JobStep) => string;
  readonly remainingText: (remainingMs: number) => string;
  /** A note that the job continues if the window is closed. */
  readonly note: string;
}

/** Shows a setup job's progress. It is driven by simulated time and has no timer of its own. */
export function SetupProgressPage(props: SetupProgressPageProps): ReactNode {
  const { steps, fraction, remainingMs } = getSetupProgress(props.job, props.now);
  const tasks = steps.map(
    ({ code, status }): TaskListItem => ({
      id: code,
      label: props.stepText(code),
      status: taskStatus[status],
    }),
  );
  return (
    <div className="k-stack">
      <div className="k-checks">
        <TaskList label={props.listLabel} tasks={tasks} />
      </div>
      <ProgressBar label={props.barLabel} value={fraction} />
      <p>{props.remainingText(remainingMs)}</p>
      <p className="k-note">{props.note}</p>
    </div>
  );
}
