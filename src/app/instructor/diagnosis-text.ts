import type { DeskOverview } from '#classroom';
import { t } from '#i18n';
import { formatComponentName } from '../play/incident/component-name.ts';

type VerifiedResult = Pick<DeskOverview, 'row' | 'doubt'>;

/** Returns the grade of a verified run's diagnosis, or an empty string if the run is not a completed case. */
export function formatDiagnosisGrade({ row, doubt }: VerifiedResult): string {
  if (doubt !== null || row?.diagnosis === undefined) return '';
  return t(`incident:grade.${row.diagnosis?.grade ?? 'none'}`);
}

/** Returns the grade, followed by the component and the root cause that the trainee named. */
export function formatDiagnosis(result: VerifiedResult): string {
  const grade = formatDiagnosisGrade(result);
  const diagnosis = result.row?.diagnosis;
  if (grade === '' || diagnosis == null) return grade;
  return `${grade} (${formatComponentName(diagnosis.component)}: ${t(`incident:cause.${diagnosis.cause}`)})`;
}
