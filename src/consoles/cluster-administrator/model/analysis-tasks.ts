import type { AnalysisCode, AnalysisStatus, AnalysisTask } from '#domain/selectors';

/** Counts the findings (leaf tasks). The progress animation has one step per finding. */
export function findingCount(tasks: readonly AnalysisTask[]): number {
  return tasks.reduce((sum, task) => sum + (isLeaf(task) ? 1 : findingCount(task.children)), 0);
}

/** An analysis task as displayed during the progress animation. */
export interface RunningTask {
  readonly id: string;
  readonly code: AnalysisCode;
  readonly params: AnalysisTask['params'];
  readonly status: AnalysisStatus | 'running' | 'waiting';
  readonly children: readonly RunningTask[];
}

/**
 * Returns the task tree with the first `done` findings revealed. Headings summarize their children's status.
 */
export function runningTasks(tasks: readonly AnalysisTask[], done: number): readonly RunningTask[] {
  let left = done;
  const visit = (task: AnalysisTask): RunningTask => {
    const { id, code, params } = task;
    if (isLeaf(task)) {
      const status = left > 0 ? task.status : left === 0 ? 'running' : 'waiting';
      left -= 1;
      return { id, code, params, status, children: [] };
    }
    const children = task.children.map(visit);
    return { id, code, params, status: statusOver(children), children };
  };
  return tasks.map(visit).map(withoutWaiting);
}

export function worstOf(tasks: readonly AnalysisTask[]): AnalysisStatus {
  if (tasks.some((task) => task.status === 'error')) return 'error';
  return tasks.some((task) => task.status === 'warning') ? 'warning' : 'ok';
}

function isLeaf(task: AnalysisTask): boolean {
  return task.children.length === 0;
}

function statusOver(children: readonly RunningTask[]): RunningTask['status'] {
  const has = (status: RunningTask['status']) => children.some((child) => child.status === status);
  if (has('error')) return 'error';
  if (children.every((child) => child.status === 'waiting')) return 'waiting';
  if (has('running') || has('waiting')) return 'running';
  return has('warning') ? 'warning' : 'ok';
}

/** Hides the descendants of a task that have not started yet. */
function withoutWaiting(task: RunningTask): RunningTask {
  const children = task.children.filter((child) => child.status !== 'waiting').map(withoutWaiting);
  return { ...task, children };
}
