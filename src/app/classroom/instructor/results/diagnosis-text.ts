import type { AttemptResult } from '#classroom';
import { describeComponent } from '#content';
import type { Diagnosis } from '#domain';
import { t, translate } from '#i18n';

type VerifiedResult = Pick<AttemptResult, 'row' | 'doubt' | 'ending'>;

/** Returns the grade of a verified run's diagnosis. Empty unless the run is a case whose objectives are met. */
export function formatDiagnosisGrade({ row, doubt, ending }: VerifiedResult): string {
  if (doubt !== null || row === null) return '';
  if (row.isWrappingUp) return t(ending === undefined ? 'class:desk.wrappingUp' : 'incident:grade.none');
  return row.diagnosis === undefined ? '' : t(`incident:grade.${row.diagnosis?.grade ?? 'none'}`);
}

export const formatNamedCause = ({ component, cause }: Diagnosis): string =>
  `${describeComponent(component, translate)}: ${t(`incident:cause.${cause}`)}`;

/** Returns the grade, followed by the component and the root cause that the trainee named. */
export function formatDiagnosis(result: VerifiedResult): string {
  const grade = formatDiagnosisGrade(result);
  const diagnosis = result.row?.diagnosis;
  if (grade === '' || diagnosis == null) return grade;
  return `${grade} (${formatNamedCause(diagnosis)})`;
}
