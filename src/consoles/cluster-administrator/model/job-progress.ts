import type { Job, JobId, JobStep, World } from '#domain';
import { rows } from '#domain/selectors';

/** A job step as displayed on a progress page. */
export interface JobStepProgress {
  readonly code: JobStep;
  readonly status: 'waiting' | 'running' | 'ok' | 'error';
}

export interface JobProgress {
  readonly steps: readonly JobStepProgress[];
  /** The fraction completed, from 0 to 1, based on simulated time. */
  readonly share: number;
  readonly state: Job['state'];
}

/** Returns the ID of the latest job of this kind on a computer, or null if there is none. */
export function findLatestJobId(world: World, kind: Job['jobKind'], nodeName: string): JobId | null {
  const found = rows(world, 'job').filter(
    (job) => job.jobKind === kind && world.entities.node[job.node]?.name === nodeName,
  );
  return found.at(-1)?.id ?? null;
}

/** Returns a job's progress, or null if the job does not exist. */
export function getJobProgress(world: World, id: JobId | null): JobProgress | null {
  const job = id === null ? undefined : world.entities.job[id];
  if (job === undefined) return null;
  const length = Math.max(1, job.endsAt - job.startedAt);
  const share = job.state === 'running' ? Math.min(1, (world.now - job.startedAt) / length) : 1;
  return { steps: job.steps.map((_, index) => getStepProgress(world, job, index)), share, state: job.state };
}

function getStepProgress(world: World, job: Job, index: number): JobStepProgress {
  const step = job.steps[index];
  const next = job.steps[index + 1];
  const code = step?.code ?? 'formatting';
  if (job.state === 'done') return { code, status: 'ok' };
  const hasBegun = step !== undefined && world.now >= step.at;
  const hasEnded = next !== undefined && world.now >= next.at;
  if (job.state === 'failed') return { code, status: hasEnded ? 'ok' : hasBegun ? 'error' : 'waiting' };
  return { code, status: hasEnded ? 'ok' : hasBegun ? 'running' : 'waiting' };
}
