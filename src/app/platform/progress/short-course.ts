import { shortCourse } from 'virtual:learning-path';
import { findNextStep, isStepCompleted, type PathStep, selectSteps } from './learning-path.ts';
import type { Progress } from './progress.ts';

/** The labs of the short course, in order. */
export const shortCourseSteps: readonly PathStep[] = selectSteps(shortCourse.labs).map((step) => ({
  ...step,
  isShortCourse: true,
}));

/** Whether the trainee follows the short course. With `afterId`, that step must also be one of its labs. */
export const followsShortCourse = ({ shortCoursePosition = '' }: Progress, afterId = shortCoursePosition) =>
  shortCourse.labs.includes(shortCoursePosition) && shortCourse.labs.includes(afterId);

/** Returns the next incomplete lab of the short course. Skipped labs come last. */
export function findNextShortCourseStep(progress: Progress, afterId?: string): PathStep | null {
  const [first = ''] = shortCourse.labs;
  const position = shortCourse.labs.find((id) => id === progress.shortCoursePosition) ?? first;
  return findNextStep({ ...progress, position }, afterId, shortCourseSteps);
}

export const countCompletedShortCourseLabs = (progress: Progress): number =>
  shortCourseSteps.filter((step) => isStepCompleted(progress, step)).length;
