import { type ModuleIndexEntry, moduleIndex } from 'virtual:learning-path';
import { CORE_ROUTE_ID } from '../routes/course-routes.ts';
import { coreParts, findNextCoreStep, followsCore } from './core-course.ts';
import { isExtraLab } from './course-order.ts';
import {
  findNextStep,
  isStepCompleted,
  listCountedSteps,
  type PathStep,
  pathSteps,
} from './learning-path.ts';
import type { Progress } from './progress.ts';
import { findFollowedTakeover, findNextTakeoverStep, type Takeover, takeovers } from './takeovers.ts';

/** A series of steps that a trainee can follow: the core course, a takeover or a track. */
export type LearningRoute = {
  /** Stands in for a module ID in a link to the course map. */
  readonly linkId: string;
  /** Each part of a track is a module. */
  readonly parts: readonly { readonly steps: readonly PathStep[]; readonly module?: ModuleIndexEntry }[];
} & (
  | { readonly kind: 'core' }
  | { readonly kind: 'takeover'; readonly takeover: Takeover }
  | { readonly kind: 'track'; readonly track: ModuleIndexEntry['track'] }
);

const coreRoute: LearningRoute = { kind: 'core', linkId: CORE_ROUTE_ID, parts: coreParts };

const takeoverRoutes = takeovers.map(
  (takeover): LearningRoute => ({
    kind: 'takeover',
    takeover,
    linkId: `${takeover.id}-takeover`,
    parts: [takeover],
  }),
);

const tracks = [...new Set(moduleIndex.map(({ track }) => track))].map(
  (track): LearningRoute => ({
    kind: 'track',
    track,
    linkId: `${track}-track`,
    parts: moduleIndex
      .filter((module) => module.track === track)
      .map((module) => ({
        module,
        steps: pathSteps.filter((step) => step.module === module && !isExtraLab(step.id)),
      })),
  }),
);

export const learningRoutes: readonly LearningRoute[] = [coreRoute, ...takeoverRoutes, ...tracks];

export const findLearningRoute = (linkId: string | undefined): LearningRoute | undefined =>
  learningRoutes.find((route) => route.linkId === linkId);

/** The route that a trainee follows, and its next step, which is null if none remains. */
export interface RoutePosition {
  readonly route: LearningRoute;
  readonly next: PathStep | null;
}

/**
 * Finds the trainee's route and its next step, or the step after `afterId`. One track leads on to the next.
 *
 * @param packageSteps The steps of a SCORM package, which always follows its own order.
 */
export function findRoutePosition(
  progress: Progress,
  afterId?: string,
  packageSteps?: readonly PathStep[],
): RoutePosition {
  if (packageSteps === undefined) {
    const takeover = findFollowedTakeover(progress, afterId);
    const route = takeoverRoutes.find(({ parts }) => parts[0] === takeover);
    if (takeover && route) return { route, next: findNextTakeoverStep(progress, takeover, afterId) };
    if (followsCore(progress, afterId))
      return { route: coreRoute, next: findNextCoreStep(progress, afterId) };
  }
  const next = findNextStep(progress, afterId, packageSteps);
  const step = next ?? pathSteps.find(({ id }) => id === progress.position) ?? pathSteps[0];
  const track = tracks.find(({ parts }) => parts.some(({ module }) => module === step?.module));
  return { route: track ?? coreRoute, next };
}

/** Counts the steps of some parts, wherever they were completed, and finds the first open one. */
export function getRouteProgress(
  progress: Progress,
  parts: LearningRoute['parts'],
): { readonly done: number; readonly all: number; readonly firstOpen: PathStep | undefined } {
  const counted = parts.flatMap(({ module, steps }) => (module ? listCountedSteps(progress, module) : steps));
  const open = counted.filter((step) => !isStepCompleted(progress, step));
  return { done: counted.length - open.length, all: counted.length, firstOpen: open[0] };
}
