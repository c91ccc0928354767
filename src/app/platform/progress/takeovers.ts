import type { SandboxTemplateId } from '../routes/sandbox-ids.ts';
import { findNextStep, type PathStep, selectSteps, toShortCoursePosition } from './learning-path.ts';
import type { Progress } from './progress.ts';

/** What an administrator does with a cluster that they take over, in order. */
const TASKS = ['inspect', 'failover', 'patch', 'incident'] as const;

type Task = (typeof TASKS)[number];

/** A short course of about an hour for one generation, with one lab for each task. */
export interface Takeover {
  /** Stored in the trainee's progress, so it must not change. */
  readonly id: 'legacy' | 'current';
  /** The template from which the trainee describes their own cluster at the end. */
  readonly template: SandboxTemplateId;
  readonly steps: readonly PathStep[];
}

const defineTakeover = (
  id: Takeover['id'],
  template: SandboxTemplateId,
  labs: Readonly<Record<Task, string>>,
): Takeover => ({
  id,
  template,
  steps: TASKS.flatMap((task) => selectSteps([labs[task]]).map((step) => ({ ...step, task, takeover: id }))),
});

export const takeovers: readonly Takeover[] = [
  defineTakeover('legacy', 'active-passive', {
    inspect: '06-somebody-elses-cluster',
    failover: '00-first-five-minutes',
    patch: '46-roll-out-service-pack',
    incident: '36-fifteen-minutes',
  }),
  defineTakeover('current', 'file-server', {
    inspect: '76-inherited-file-server',
    failover: '69-two-nodes-and-a-witness',
    patch: '70-patch-with-a-drain',
    incident: '71-failed-witness',
  }),
];

const findPosition = ({ shortCoursePosition }: Progress, { steps }: Takeover) =>
  steps.find((step) => toShortCoursePosition(step) === shortCoursePosition);

/** Returns the takeover that the trainee follows. With `stepId`, that step must also be part of it. */
export const findFollowedTakeover = (progress: Progress, stepId?: string): Takeover | undefined =>
  takeovers.find(
    (takeover) =>
      findPosition(progress, takeover) !== undefined &&
      (stepId === undefined || takeover.steps.some(({ id }) => id === stepId)),
  );

export const atTakeoverPosition = (progress: Progress, takeover: Takeover): Progress => ({
  ...progress,
  position: (findPosition(progress, takeover) ?? takeover.steps[0])?.id ?? '',
});

/** Returns the next incomplete step of a takeover. Skipped steps come last. */
export const findNextTakeoverStep = (progress: Progress, takeover: Takeover, afterId?: string) =>
  findNextStep(atTakeoverPosition(progress, takeover), afterId, takeover.steps);
