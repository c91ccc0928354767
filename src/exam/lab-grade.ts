import { type GradableRunReport, gradeRun } from './grading.ts';

/** Version 1 grades a lab by its medal alone. Courses, links and packages from earlier releases keep it. */
export type GradingVersion = 1 | 2;

/** The points that a diagnosis earns in a case. The remaining points come from the medal. */
const DIAGNOSIS_POINTS = { correct: 30, partial: 15, incorrect: 0 } as const;

type DiagnosisGrade = keyof typeof DIAGNOSIS_POINTS;

interface GradableDiagnosis {
  readonly grade: DiagnosisGrade;
  /** In a real-time shift, each incident has an equal share of the points. */
  readonly incidents?: readonly { readonly diagnosis: GradableDiagnosis | null }[];
}

export interface GradableLabReport extends GradableRunReport {
  readonly diagnosis?: GradableDiagnosis | null | undefined;
}

export interface LabCircumstances {
  /** Whether the diagnosis earns a share of the points, as it does in a case. */
  readonly hasDiagnosis: boolean;
  /** Whether the trainee opened the hint that gives the answer. */
  readonly hasSeenAnswer: boolean;
}

/** Scales a grade from `gradeRun` to the medal's share of a case. The result has at most one decimal place. */
export const getMedalPoints = (runGrade: number): number =>
  (runGrade * (100 - DIAGNOSIS_POINTS.correct)) / 100;

/** A diagnosis counts only with a medal, so that a run without a medal stays below every run with one. */
export function getDiagnosisPoints(
  { medal, diagnosis }: Pick<GradableLabReport, 'medal' | 'diagnosis'>,
  hasSeenAnswer: boolean,
): number {
  if (medal === 'none' || hasSeenAnswer) return 0;
  const parts = diagnosis?.incidents ?? [{ diagnosis }];
  const total = parts.reduce((sum, one) => sum + DIAGNOSIS_POINTS[one.diagnosis?.grade ?? 'incorrect'], 0);
  return Math.round(total / parts.length);
}

/** Returns a lab's points from 0 to 100 under grading version 2. */
export function gradeLab(
  report: GradableLabReport,
  { hasDiagnosis, hasSeenAnswer }: LabCircumstances,
): number {
  const grade = gradeRun(report);
  return hasDiagnosis ? getMedalPoints(grade) + getDiagnosisPoints(report, hasSeenAnswer) : grade;
}

/** Returns the lowest points that a run with a medal can have. */
export const getPassGrade = (hasDiagnosis: boolean): number =>
  gradeLab({ medal: 'bronze', objectives: [] }, { hasDiagnosis, hasSeenAnswer: true });
