import type { ComputerNode, Job, JobStep, World } from '#domain';
import { rows } from '#domain/selectors';

export interface SetupProgressStep {
  readonly code: JobStep;
  readonly status: 'done' | 'running' | 'waiting';
}

export interface SetupJobProgress {
  readonly steps: readonly SetupProgressStep[];
  /** The fraction completed, from 0 to 1. */
  readonly fraction: number;
  readonly remainingMs: number;
}

/** Returns a computer's latest job of the given kinds, whether or not it has finished, or null. */
export function findLatestJob(
  world: World,
  node: ComputerNode,
  kinds: readonly Job['jobKind'][],
): Job | null {
  const jobs = rows(world, 'job').filter((job) => job.node === node.id && kinds.includes(job.jobKind));
  return jobs.at(-1) ?? null;
}

/** Computes a job's progress at the simulated time `now`. */
export function getSetupProgress(job: Job, now: number): SetupJobProgress {
  const isDone = job.state === 'done';
  const at = isDone ? job.endsAt : Math.min(now, job.endsAt);
  const steps = job.steps.map(({ code, at: begins }, index): SetupProgressStep => {
    const ends = job.steps[index + 1]?.at ?? job.endsAt;
    if (isDone || at >= ends) return { code, status: 'done' };
    return { code, status: at >= begins ? 'running' : 'waiting' };
  });
  const length = Math.max(1, job.endsAt - job.startedAt);
  return { steps, fraction: (at - job.startedAt) / length, remainingMs: job.endsAt - at };
}
