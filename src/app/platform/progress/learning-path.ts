import { type ModuleIndexEntry, moduleIndex } from 'virtual:learning-path';
import { toChallengeId } from '#session/activities';
import { type ModulePart, moduleRoute } from '../routes/module-route.ts';
import type { Route } from '../routes/route.ts';
import { isExtraLab, mainCourseLevels, optionalLabIds } from './course-order.ts';
import { findFirstOpenLevel } from './next-level.ts';
import { getLevelProgress, type Progress } from './progress.ts';

/** An introduction, a lab, a check or a year's first quarter. The ID of a lab or a year is its level ID. */
export interface PathStep {
  readonly id: string;
  readonly kind: ModulePart | 'lab' | 'firstQuarter';
  readonly module: ModuleIndexEntry;
  /** Whether the step is offered as part of the core course. */
  readonly isCore?: true;
  /** The ID of the takeover as part of which the step is offered. */
  readonly takeover?: string;
  /** What the administrator does in this step of a takeover. */
  readonly task?: 'inspect' | 'failover' | 'patch' | 'incident';
  /** The lab that this step of the core course has replaced. Completing either one completes the step. */
  readonly formerId?: string | undefined;
}

export const getModuleStep = (module: ModuleIndexEntry, kind: ModulePart): PathStep => ({
  id: `${module.id}/${kind}`,
  kind,
  module,
});

/** Every step of the learning path, in order. */
export const pathSteps: readonly PathStep[] = moduleIndex.flatMap((module) => [
  getModuleStep(module, 'introduction'),
  ...module.labs.map((id): PathStep => ({ id, kind: 'lab', module })),
  getModuleStep(module, 'check'),
]);

export function getStepRoute({ id, kind, module }: PathStep): Route {
  if (kind === 'firstQuarter') return { screen: 'year', levelId: toChallengeId(id) ?? id };
  return kind === 'lab' ? { screen: 'briefing', levelId: id } : moduleRoute(module.id, kind);
}

/** Whether the trainee has completed the level, introduction or check with this ID. */
export const isCompleted = (progress: Progress, id: string): boolean =>
  getLevelProgress(progress, id).wins > 0 || progress.steps?.includes(id) === true;

export const isStepCompleted = (progress: Progress, { id, formerId = id }: PathStep): boolean =>
  isCompleted(progress, id) || isCompleted(progress, formerId);

/** Lists the steps that a module's progress counts. Once the required steps are completed, no lab is left open. */
export function listCountedSteps(progress: Progress, module: ModuleIndexEntry): readonly PathStep[] {
  const steps = pathSteps.filter((step) => step.module === module && !isExtraLab(step.id));
  const open = steps.filter((step) => !isStepCompleted(progress, step));
  return open.every(({ id }) => optionalLabIds.includes(id))
    ? steps.filter((step) => !open.includes(step))
    : steps;
}

export function completeStep(progress: Progress, step: PathStep): Progress {
  return isStepCompleted(progress, step)
    ? progress
    : { ...progress, steps: [...(progress.steps ?? []), step.id] };
}

/** A lab can be in both the core course and a takeover, so a position in a takeover also names the takeover. */
export const toShortCoursePosition = ({ id, takeover }: PathStep): string =>
  takeover === undefined ? id : `takeover-${takeover}/${id}`;

/** Makes a step the trainee's position. Moving to a step of a track leaves the core course or the takeover. */
export function moveToStep(progress: Progress, step: PathStep): Progress {
  const { id, isCore, takeover } = step;
  const { shortCoursePosition: _, ...onPath } = progress;
  if (!isCore && takeover === undefined) return { ...onPath, position: id };
  // Store the position on the path, or it would follow from the advanced labs that the core includes.
  return {
    ...progress,
    position: progress.position ?? findNextStep(progress)?.id ?? id,
    shortCoursePosition: toShortCoursePosition(step),
  };
}

/** Returns the steps with these IDs in the given order, or by default the whole path. */
export const selectSteps = (ids?: readonly string[]): readonly PathStep[] =>
  ids?.flatMap((id) => pathSteps.filter((step) => step.id === id)) ?? pathSteps;

const indexOfStep = (stepId: string | undefined, steps = pathSteps): number =>
  steps.findIndex(({ id }) => id === stepId);

/** The index of the first failover. A newcomer plays it first, and then reads the introduction that explains it. */
const FIRST_LAB = 1;

/** Returns the index of the trainee's step. Without a stored position, it follows from the completed levels. */
function getPosition(progress: Progress, steps: readonly PathStep[]): number {
  const stored = indexOfStep(progress.position, steps);
  if (stored >= 0) return stored;
  const required = mainCourseLevels.filter(({ id }) => !optionalLabIds.includes(id) && !isExtraLab(id));
  const lab = indexOfStep(findFirstOpenLevel(required, progress), steps);
  const isAfterIntroduction = steps[lab - 1]?.kind === 'introduction';
  return isAfterIntroduction && !(steps === pathSteps && lab === FIRST_LAB) ? lab - 1 : Math.max(0, lab);
}

/**
 * Returns the first incomplete step from the trainee's position, or after the step `afterId`. Skipped steps come
 * last. The whole path leads past the extra labs, and through a standalone module only while the trainee is in
 * it. Returns null if no other step remains.
 */
export function findNextStep(progress: Progress, afterId?: string, steps = pathSteps): PathStep | null {
  const after = indexOfStep(afterId, steps);
  const start = after < 0 ? getPosition(progress, steps) : after + 1;
  const index = after < 0 ? start : after;
  const current = steps[index]?.module;
  const lab = steps === pathSteps && index === FIRST_LAB ? steps[FIRST_LAB] : undefined;
  const first = lab !== undefined && isStepCompleted(progress, lab) ? steps.slice(0, FIRST_LAB) : [];
  const remaining = [...first, ...steps.slice(start), ...steps.slice(0, start)].filter(
    ({ id, module }) =>
      steps !== pathSteps || (!isExtraLab(id) && (!module.standalone || module === current)),
  );
  return remaining.find((step) => step.id !== afterId && !isStepCompleted(progress, step)) ?? null;
}

/** Whether the trainee has moved past a lab on the path. */
export function hasMovedPast(progress: Progress, levelId: string, steps = pathSteps): boolean {
  const lab = indexOfStep(levelId, steps);
  const position = indexOfStep(progress.position, steps);
  const module = steps[position]?.module;
  return lab >= 0 && lab < position && (!module?.standalone || module.labs.includes(levelId));
}
