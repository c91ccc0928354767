import type { ReasonCode } from '../core/reasons.ts';
import type { Tx } from '../core/tx.ts';
import { runningJobs } from './computers.ts';
import type { ComputerNode, Job } from './world.ts';

/** Fails a computer's running jobs when Windows stops. They do not resume after a restart. */
export function failRunningJobs(tx: Tx, node: ComputerNode): void {
  for (const job of runningJobs(tx.world, node)) failJob(tx, job, 'computerStopped');
}

/** Aborts a job without applying its result. */
export function failJob(
  tx: Tx,
  job: Job,
  reason: 'computerStopped' | 'cancelled' | 'diskNotFound' | 'storeStopped' | ReasonCode,
): void {
  tx.patch('job', job.id, { state: 'failed' });
  const queue = tx.world.queue.filter((item) => item.to !== 'jobs' || item.event.job !== job.id);
  tx.world = { ...tx.world, queue };
  const data = { job: job.id, jobKind: job.jobKind, node: tx.get('node', job.node).name, reason };
  tx.emit('job.failed', job.id, data, reason === 'cancelled' ? 'warning' : 'error');
}
