import { type ModuleIndexEntry, moduleIndex } from 'virtual:learning-path';
import { isStepCompleted, listCountedSteps, type PathStep } from './learning-path.ts';
import type { Progress } from './progress.ts';

/** The consecutive modules for one audience, which follow the core course. */
export interface Track {
  readonly id: ModuleIndexEntry['track'];
  /** Stands in for a module ID in a link to the course map. */
  readonly linkId: string;
  readonly modules: readonly ModuleIndexEntry[];
}

export const tracks: readonly Track[] = [...new Set(moduleIndex.map(({ track }) => track))].map((id) => ({
  id,
  linkId: `${id}-track`,
  modules: moduleIndex.filter(({ track }) => track === id),
}));

export const findTrack = (linkId: string | undefined): Track | undefined =>
  tracks.find((track) => track.linkId === linkId);

/** Counts a track's steps, including those that the core course has completed, and finds the first open one. */
export function getTrackProgress(
  progress: Progress,
  { modules }: Track,
): { readonly done: number; readonly all: number; readonly next: PathStep | undefined } {
  const steps = modules.flatMap((module) => listCountedSteps(progress, module));
  const open = steps.filter((step) => !isStepCompleted(progress, step));
  return { done: steps.length - open.length, all: steps.length, next: open[0] };
}
