import { type GradableRunReport, gradeRun } from '#exam';
import type { ScormResult } from './scorm-api.ts';

/** A learner's progress in one level: the best medal, and the objectives of the latest run. */
export interface LmsLevelResult extends GradableRunReport {
  /** Whether the latest run failed. */
  readonly isLost: boolean;
}

/** Combines the results of all levels in a package. Passing requires a medal in every level. */
export function computePackageResult(levels: readonly LmsLevelResult[]): ScormResult {
  const sum = levels.reduce((all, level) => all + gradeRun(level), 0);
  const isPassed = levels.every(({ medal }) => medal !== 'none');
  // A failed run does not fail a package that has several levels.
  const isFailed = levels.length === 1 && levels.every(({ isLost }) => isLost);
  return {
    grade: Math.floor(sum / Math.max(1, levels.length)),
    status: isPassed ? 'passed' : isFailed ? 'failed' : 'incomplete',
  };
}
