import { coreCourse } from 'virtual:learning-path';
import { toChallengeId } from '#session/activities';
import { findNextStep, hasMovedPast, isStepCompleted, type PathStep, selectSteps } from './learning-path.ts';
import type { Progress } from './progress.ts';
import { atTakeoverPosition, findFollowedTakeover } from './takeovers.ts';

/** The labs of the core course in 1.0.0, by the lab that has taken their place. */
const FORMER_LABS: Readonly<Record<string, string>> = { '75-one-technician': '36-fifteen-minutes' };

/** A year belongs to the module of its challenge. */
function toCoreSteps(id: string): readonly PathStep[] {
  const challengeId = toChallengeId(id);
  return selectSteps([challengeId ?? id]).map((step) => ({
    ...step,
    ...(challengeId && { id, kind: 'firstQuarter' }),
    isCore: true,
    formerId: FORMER_LABS[id],
  }));
}

/** The steps of the core course, in order and by part. */
export const coreParts = coreCourse.map(({ minutes, steps }) => ({
  minutes,
  steps: steps.flatMap(toCoreSteps),
}));

export const coreSteps: readonly PathStep[] = coreParts.flatMap(({ steps }) => steps);

/** The core course begins with a failover, which precedes even the pretest. */
export const hasSeenFirstFailover = (progress: Progress): boolean =>
  coreSteps.slice(0, 1).every((step) => isStepCompleted(progress, step));

const findCoreStep = (stepId: string | undefined) => coreSteps.find(({ id }) => id === stepId);

/** Finds the step for an ID in stored progress, which can be that of a replaced lab. */
const findStoredStep = (stepId: string | undefined) =>
  coreSteps.find(({ id, formerId = id }) => id === stepId || formerId === stepId);

/**
 * Whether the trainee follows the core course, as everyone does until they move to a step of a track or complete a
 * lab of one. With `stepId`, that step must also be part of the core.
 */
export function followsCore({ position, shortCoursePosition, levels }: Progress, stepId?: string): boolean {
  const isNewcomer =
    position === undefined &&
    Object.entries(levels).every(([id, { wins }]) => wins === 0 || findStoredStep(id));
  const isInCore = isNewcomer || findStoredStep(shortCoursePosition) !== undefined;
  return isInCore && (stepId === undefined || findCoreStep(stepId) !== undefined);
}

const atCorePosition = (progress: Progress): Progress => ({
  ...progress,
  position: (findStoredStep(progress.shortCoursePosition) ?? coreSteps[0])?.id ?? '',
});

/** Returns the next incomplete step of the core course. Skipped steps come last. */
export const findNextCoreStep = (progress: Progress, afterId?: string): PathStep | null =>
  findNextStep(atCorePosition(progress), afterId, coreSteps);

/** Returns a step as part of the core course if the trainee follows that, so that opening it does not leave the core. */
export const preferCoreStep = (progress: Progress, step: PathStep): PathStep =>
  (followsCore(progress) && findCoreStep(step.id)) || step;

/** Whether the trainee has moved past a lab in the order that they follow. */
export function hasSkippedLab(progress: Progress, levelId: string): boolean {
  const takeover = findFollowedTakeover(progress);
  if (takeover !== undefined)
    return hasMovedPast(atTakeoverPosition(progress, takeover), levelId, takeover.steps);
  return followsCore(progress)
    ? hasMovedPast(atCorePosition(progress), levelId, coreSteps)
    : hasMovedPast(progress, levelId);
}

/** Whether there is an unfinished run that the trainee has not moved past. */
export const canResume = (progress: Progress, levelId: string | undefined): levelId is string =>
  levelId !== undefined && !hasSkippedLab(progress, levelId);
