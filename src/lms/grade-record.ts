import type { GradingVersion } from '#exam';
import { roundPercent } from '#kernel';
import type { LmsPackageConfig } from './lms-package.ts';
import type { ScormResult } from './scorm-api.ts';

/** The result of a run, or the best result of several runs. */
export interface LabResult {
  /** From 0 to 100. */
  readonly points: number;
  /** Absent until a run earns a medal or fails. A later run clears `failed`, but never `passed`. */
  readonly status?: 'passed' | 'failed';
}

/** The best result of a lab's ended runs. Empty fields are omitted to keep the suspend data small. */
export interface LabGrade extends LabResult {
  /** The number of graded runs that have been started. */
  readonly runs: number;
  /** The latest run as it stands, if it has not ended. It is kept apart because it can still get worse. */
  readonly current?: LabResult;
  /** The seed of every graded run. Present only if the plan fixes it. */
  readonly seed?: number;
  /** The answers that a hint or a debrief has given in any run. See `listAnswerKeys`. */
  readonly seenAnswers?: readonly string[];
  /** The seeds for which the trainee has seen the answer hint. Only earlier releases add to it. */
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
  /** The highest level number that the attempt has met. Each release numbers its new levels above the last. */
  readonly newestLevel?: number;
  /** Grades by level ID. */
  readonly labs: Readonly<Record<string, LabGrade>>;
}

export const getLabGrade = ({ labs }: GradeRecord, levelId: string): LabGrade =>
  labs[levelId] ?? { points: 0, runs: 0 };

/** Returns the higher points, and a pass if either result has one. Otherwise, the later status applies. */
export function combineResults(earlier: LabResult, later: LabResult): LabResult {
  const status = earlier.status === 'passed' ? earlier.status : later.status;
  return { points: Math.max(earlier.points, later.points), ...(status && { status }) };
}

/** Returns the result that counts for a lab, including an unfinished run. */
export function getLabResult(record: GradeRecord, levelId: string): LabResult {
  const grade = getLabGrade(record, levelId);
  return combineResults(grade, grade.current ?? grade);
}

export const getLabWeight = ({ outline }: LmsPackageConfig, { exempt }: GradeRecord, id: string): number =>
  exempt?.includes(id) ? 0 : (outline?.labs[id]?.weight ?? 1);

/** Returns the number of graded runs that the trainee can still start, or Infinity if there is no limit. */
export function getRemainingRuns({ outline }: LmsPackageConfig, record: GradeRecord, id: string): number {
  return Math.max(
    0,
    (outline?.labs[id]?.attempts ?? Number.POSITIVE_INFINITY) - getLabGrade(record, id).runs,
  );
}

/** Adds newer results to a record. The results of ended runs, used runs and forfeits are never lost. */
export function mergeLabGrades(record: GradeRecord, newer: GradeRecord['labs']): GradeRecord {
  const merged = Object.entries(newer).map(([id, grade]): [string, LabGrade] => {
    const before = getLabGrade(record, id);
    const [earlier, later] = before.runs > grade.runs ? [grade, before] : [before, grade];
    const hasEnded = earlier.runs === later.runs && earlier.current === undefined;
    const current = hasEnded ? undefined : later.current;
    const seed = before.seed ?? grade.seed;
    const forfeited = [...new Set([before, grade].flatMap((one) => one.forfeited ?? []))];
    const seenAnswers = [...new Set([before, grade].flatMap((one) => one.seenAnswers ?? []))];
    return [
      id,
      {
        ...combineResults(earlier, later),
        runs: later.runs,
        ...(current && { current }),
        ...(seed !== undefined && { seed }),
        ...(seenAnswers.length > 0 && { seenAnswers }),
        ...(forfeited.length > 0 && { forfeited }),
      },
    ];
  });
  return { ...record, labs: { ...record.labs, ...Object.fromEntries(merged) } };
}

/** Returns the weighted average of a package's labs. Passing requires a medal in every graded lab. */
export function computePackageResult(lmsPackage: LmsPackageConfig, record: GradeRecord): ScormResult {
  const labs = lmsPackage.levels
    .map((id) => ({ ...getLabResult(record, id), weight: getLabWeight(lmsPackage, record, id) }))
    .filter(({ weight }) => weight > 0);
  if (labs.length === 0) return { grade: 0, status: 'incomplete' };
  const totalWeight = labs.reduce((sum, { weight }) => sum + weight, 0);
  const average = labs.reduce((sum, { points, weight }) => sum + points * weight, 0) / totalWeight;
  const isPassed = labs.every(({ status }) => status === 'passed');
  // A failed run does not fail a package that has several levels.
  const isFailed = lmsPackage.levels.length === 1 && labs[0]?.status === 'failed';
  return {
    grade: record.policy === 1 ? Math.floor(average) : roundPercent(average),
    status: isPassed ? 'passed' : isFailed ? 'failed' : 'incomplete',
  };
}

/** Whether the package is passed regardless of how its unfinished runs end. */
export const hasFinalPass = (lmsPackage: LmsPackageConfig, record: GradeRecord): boolean =>
  lmsPackage.levels.every(
    (id) => getLabWeight(lmsPackage, record, id) === 0 || getLabGrade(record, id).status === 'passed',
  );
