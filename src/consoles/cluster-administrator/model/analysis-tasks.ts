import type { AnalysisCode, AnalysisStatus, AnalysisTask } from '#domain/selectors';

/** Counts the findings (leaf tasks). The progress animation has one step per finding. */
export function countLeafAnalysisTasks(tasks: readonly AnalysisTask[]): number {
  return tasks.reduce((sum, task) => sum + (isLeaf(task) ? 1 : countLeafAnalysisTasks(task.children)), 0);
}

/** An analysis task as displayed during the progress animation. */
export interface DisplayedAnalysisTask {
  readonly id: string;
  readonly code: AnalysisCode;
  readonly params: AnalysisTask['params'];
  readonly status: AnalysisStatus | 'running' | 'waiting';
  readonly children: readonly DisplayedAnalysisTask[];
}

/**
 * Returns the task tree with the first `done` findings revealed. Headings summarize their children's status.
 */
export function revealAnalysisTasks(
  tasks: readonly AnalysisTask[],
  done: number,
): readonly DisplayedAnalysisTask[] {
  let remaining = done;
  const visit = (task: AnalysisTask): DisplayedAnalysisTask => {
    const { id, code, params } = task;
    if (isLeaf(task)) {
      const status = remaining > 0 ? task.status : remaining === 0 ? 'running' : 'waiting';
      remaining -= 1;
      return { id, code, params, status, children: [] };
    }
    const children = task.children.map(visit);
    return { id, code, params, status: aggregateStatus(children), children };
  };
  return tasks.map(visit).map(withoutWaiting);
}

export function getWorstStatus(tasks: readonly AnalysisTask[]): AnalysisStatus {
  if (tasks.some((task) => task.status === 'error')) return 'error';
  return tasks.some((task) => task.status === 'warning') ? 'warning' : 'ok';
}

function isLeaf(task: AnalysisTask): boolean {
  return task.children.length === 0;
}

function aggregateStatus(children: readonly DisplayedAnalysisTask[]): DisplayedAnalysisTask['status'] {
  const has = (status: DisplayedAnalysisTask['status']) => children.some((child) => child.status === status);
  if (has('error')) return 'error';
  if (children.every((child) => child.status === 'waiting')) return 'waiting';
  if (has('running') || has('waiting')) return 'running';
  return has('warning') ? 'warning' : 'ok';
}

/** Removes from a task's subtree all tasks that have not started yet. */
function withoutWaiting(task: DisplayedAnalysisTask): DisplayedAnalysisTask {
  const children = task.children.filter((child) => child.status !== 'waiting').map(withoutWaiting);
  return { ...task, children };
}
