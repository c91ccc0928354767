import { addDelay, ms } from '#kernel';
import type { JobId, NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { Job, JobKind, JobPayloads, JobStep } from './world.ts';

/** Starts a long-running job on a computer. Its steps take equal time, and its result applies at the end. */
export function startJob<K extends JobKind>(
  tx: Tx,
  jobKind: K,
  node: NodeId,
  durationMs: number,
  steps: readonly JobStep[],
  payload: JobPayloads[K],
): JobId {
  const { now } = tx.world;
  const id: JobId = `job:${tx.nextNumber()}`;
  const stepMs = Math.trunc(durationMs / steps.length);
  tx.put('job', id, {
    id,
    jobKind,
    node,
    startedAt: now,
    endsAt: addDelay(now, ms(durationMs)),
    steps: steps.map((code, index) => ({ code, at: addDelay(now, ms(index * stepMs)) })),
    state: 'running',
    payload,
  } as Job);
  tx.schedule('jobs', { type: 'JOB_DONE', job: id }, durationMs);
  tx.emit('job.started', id, { job: id, jobKind, node: tx.get('node', node).name });
  return id;
}
