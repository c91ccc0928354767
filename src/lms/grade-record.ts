import type { GradingVersion } from '#exam';
import type { LmsPackageConfig } from './lms-package.ts';
import type { ScormResult } from './scorm-api.ts';

/** The result of the graded runs of one lab. Empty fields are omitted to keep the suspend data small. */
export interface LabGrade {
  /** The best points, from 0 to 100. */
  readonly points: number;
  /** The number of graded runs that have been started. */
  readonly runs: number;
  /** Absent until a run earns a medal or fails. A later run clears `failed`, but never `passed`. */
  readonly status?: 'passed' | 'failed';
  /** The seed of every graded run. Present only if the plan fixes it. */
  readonly seed?: number;
  /** The seeds for which the trainee has seen the answer hint. */
  readonly forfeited?: readonly number[];
}

/**
 * The lab grades of one LMS attempt. Only a run that is being played for credit writes to this record. The
 * score is never derived from medals or saved runs, because trainees can import those.
 */
export interface GradeRecord {
  /** The policy under which the attempt began. It still applies after the package is replaced. */
  readonly policy: GradingVersion;
  /** The levels that do not count, because the package did not have them when the attempt began. */
  readonly exempt?: readonly string[];
  /** Grades by level ID. */
  readonly labs: Readonly<Record<string, LabGrade>>;
}

export const getLabGrade = ({ labs }: GradeRecord, levelId: string): LabGrade =>
  labs[levelId] ?? { points: 0, runs: 0 };

export const getLabWeight = ({ outline }: LmsPackageConfig, { exempt }: GradeRecord, id: string): number =>
  exempt?.includes(id) ? 0 : (outline?.labs[id]?.weight ?? 1);

/** Returns the number of graded runs that the trainee can still start, or Infinity if there is no limit. */
export function getRemainingRuns({ outline }: LmsPackageConfig, record: GradeRecord, id: string): number {
  return Math.max(
    0,
    (outline?.labs[id]?.attempts ?? Number.POSITIVE_INFINITY) - getLabGrade(record, id).runs,
  );
}

/** Adds newer results to a record. Points, passes, used runs and forfeits are never lost. */
export function mergeLabGrades(record: GradeRecord, newer: GradeRecord['labs']): GradeRecord {
  const merged = Object.entries(newer).map(([id, grade]): [string, LabGrade] => {
    const before = getLabGrade(record, id);
    const latest = before.runs > grade.runs ? before : grade;
    const status = [before, grade].some((one) => one.status === 'passed') ? 'passed' : latest.status;
    const seed = before.seed ?? grade.seed;
    const forfeited = [...new Set([before, grade].flatMap((one) => one.forfeited ?? []))];
    return [
      id,
      {
        points: Math.max(before.points, grade.points),
        runs: Math.max(before.runs, grade.runs),
        ...(status && { status }),
        ...(seed !== undefined && { seed }),
        ...(forfeited.length > 0 && { forfeited }),
      },
    ];
  });
  return { ...record, labs: { ...record.labs, ...Object.fromEntries(merged) } };
}

/** Returns the weighted average of a package's labs. Passing requires a medal in every graded lab. */
export function computePackageResult(lmsPackage: LmsPackageConfig, record: GradeRecord): ScormResult {
  const labs = lmsPackage.levels
    .map((id) => ({ ...getLabGrade(record, id), weight: getLabWeight(lmsPackage, record, id) }))
    .filter(({ weight }) => weight > 0);
  if (labs.length === 0) return { grade: 0, status: 'incomplete' };
  const totalWeight = labs.reduce((sum, { weight }) => sum + weight, 0);
  const average = labs.reduce((sum, { points, weight }) => sum + points * weight, 0) / totalWeight;
  const isPassed = labs.every(({ status }) => status === 'passed');
  // A failed run does not fail a package that has several levels.
  const isFailed = lmsPackage.levels.length === 1 && labs[0]?.status === 'failed';
  return {
    grade: record.policy === 1 ? Math.floor(average) : Math.round(average * 10) / 10,
    status: isPassed ? 'passed' : isFailed ? 'failed' : 'incomplete',
  };
}
