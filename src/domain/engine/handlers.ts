import type { JobId } from '../core/ids.ts';
import type { JobFinishers, QueuedEventHandler } from '../core/subject.ts';
import type { Tx } from '../core/tx.ts';
import { advanceFileCopy } from '../exchange/databases/copy-steps.ts';
import { advanceMailboxMove } from '../exchange/mailbox-moves.ts';
import { computerState, isWindowsRunning } from '../windows/computers.ts';
import { runColleagueAction } from './colleague.ts';
import { continueDelegatedWork } from './delegated-work.ts';
import { mergeSubjects } from './subjects.ts';

const finishers: JobFinishers = mergeSubjects('jobs');

/**
 * Completes a job. If its computer has stopped, the job fails without running its completion handler. Windows
 * Setup does not need a running Windows, although a power loss ends its job.
 */
function finishJob(tx: Tx, id: JobId): void {
  const job = tx.get('job', id);
  const node = tx.get('node', job.node);
  const isComputerUp = isWindowsRunning(tx.world, job.node) || computerState(tx.world, job.node) === 'setup';
  const problem = isComputerUp ? finishers[job.jobKind](tx, job as never) : 'computerStopped';
  tx.patch('job', id, { state: problem === null ? 'done' : 'failed' });
  const data = { job: id, jobKind: job.jobKind, node: node.name };
  if (problem === null) tx.emit('job.finished', id, data);
  else tx.emit('job.failed', id, { ...data, reason: problem }, 'error');
}

/** The handlers for the jobs that make their changes incrementally, keyed by event type. */
const jobSteps: Readonly<Record<string, typeof finishJob>> = {
  MAILBOX: advanceMailboxMove,
  COPY: advanceFileCopy,
};

/** Handlers for queued events that are not addressed to a statechart, keyed by recipient. */
export const queuedEventHandlers: Readonly<Record<string, QueuedEventHandler>> = {
  ...mergeSubjects('handlers'),
  jobs: (tx, event) => (jobSteps[event.type] ?? finishJob)(tx, event.job as JobId),
  colleagues: runColleagueAction,
  delegations: continueDelegatedWork,
};
