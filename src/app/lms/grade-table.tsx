import { useTranslation } from 'react-i18next';
import { formatNumber } from '#i18n';
import {
  computePackageResult,
  type GradeRecord,
  getLabGrade,
  getLabResult,
  getLabWeight,
  type LmsPackageConfig,
} from '#lms';
import {
  getStepRoute,
  isStepCompleted,
  type PathStep,
  selectSteps,
} from '../platform/progress/learning-path.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { useStepTitle } from '../shell/continue-link.tsx';
import type { PackageAttempt } from './package-attempt.ts';
import './grade-table.css';

export const formatPoints = (points: number): string =>
  formatNumber(points, Number.isInteger(points) ? 0 : 1);

/** Lists a package's steps with the points that count toward its score. */
export function GradeTable({ attempt: { config, grades } }: { readonly attempt: PackageAttempt }) {
  const { t } = useTranslation(['lms', 'grading']);
  const record = useStore(grades);
  const steps = selectSteps(config.outline?.steps).filter(
    ({ kind }) => config.outline !== undefined || kind === 'lab',
  );
  const total = computePackageResult(config, record);
  return (
    <div className="lms-grades">
      <p>
        {t('grades.total')} {record.policy === 2 && `${t('grades.case')} ${t('grading:package.explained')}`}{' '}
        {t('grades.practice')}
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('grades.activity')}</th>
            <th scope="col">{t('grades.weight')}</th>
            <th scope="col">{t('grades.points')}</th>
            <th scope="col">{t('grades.status')}</th>
          </tr>
        </thead>
        <tbody>
          {steps.map((step) => (
            <StepRow key={step.id} step={step} config={config} record={record} />
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{t('grades.average')}</th>
            <td />
            <td>{formatPoints(total.grade)}</td>
            <td>{t(`status.${total.status}`)}</td>
          </tr>
        </tfoot>
      </table>
    </div>
  );
}

function StepRow(props: {
  readonly step: PathStep;
  readonly config: LmsPackageConfig;
  readonly record: GradeRecord;
}) {
  const { step, config, record } = props;
  const { t } = useTranslation('lms');
  const titleOf = useStepTitle();
  const progress = useStore(useServices().progress);
  const weight = step.kind === 'lab' ? getLabWeight(config, record, step.id) : 0;
  const { runs } = getLabGrade(record, step.id);
  const { points, status = runs > 0 ? 'incomplete' : 'notStarted' } = getLabResult(record, step.id);
  const limit = config.outline?.labs[step.id]?.attempts;
  return (
    <tr>
      <th scope="row">
        <a href={hrefOf(getStepRoute(step))}>{titleOf(step)}</a>
      </th>
      <td>{weight > 0 ? formatPoints(weight) : t('grades.ungraded')}</td>
      <td>{weight > 0 && formatPoints(points)}</td>
      <td>
        {t(`status.${weight === 0 && isStepCompleted(progress, step) ? 'completed' : status}`)}
        {limit !== undefined && ` · ${t('grades.runsUsed', { runs, limit })}`}
      </td>
    </tr>
  );
}
