import { useTranslation } from 'react-i18next';
import {
  type ChangeImpact,
  type ImpactValue,
  type InterruptedWork,
  REPORT_GRACE_MS,
  type TraineeImpact,
} from '#classroom';
import { formatDecimal, formatPercentage, withNames } from '../../trainee/activity-text.ts';
import type { SendChange } from '../data/instructor-api.ts';
import { LateWorkButtons } from '../exam/late-work-buttons.tsx';
import '../../trainee/grading.css';

const isWaiting = ({ interruptions }: TraineeImpact): boolean =>
  interruptions.some((one) => one.isOnlyWaiting);

/** Lists the trainees whom a change affects, with their interrupted work and their old and new grades. */
export function ImpactTable(props: { readonly impact: ChangeImpact; readonly send: SendChange }) {
  const { activities, trainees } = props.impact;
  const { t, i18n } = useTranslation(['courses', 'class', 'grading']);
  const { compare } = new Intl.Collator(i18n.language, { numeric: true });
  const names = new Map(withNames(activities).map(({ id, name }) => [id, name]));
  const hasTotals = trainees.some(({ total }) => total.from !== total.to);
  const formatGrade = (value: ImpactValue) =>
    typeof value === 'number' ? formatDecimal(value) : t(`impact.${value ?? 'notCounted'}`);
  const formatTotal = (value: ImpactValue) =>
    typeof value === 'number' ? formatPercentage(value) : value === null ? '–' : t('impact.pending');
  const describe = ({ activity, kind, hasFinishedBefore }: InterruptedWork) => {
    const name = names.get(activity) ?? '';
    return hasFinishedBefore && (kind === 'cutOff' || kind === 'removed')
      ? t(`class:closing.repeating.${kind}`, { name })
      : t(`impact.interruption.${kind}`, { name, minutes: REPORT_GRACE_MS / 60_000 });
  };
  return (
    <div className="total-breakdown">
      <table>
        <thead>
          <tr>
            <th scope="col">{t('column.name')}</th>
            {hasTotals && <th scope="col">{t('impact.before')}</th>}
            {hasTotals && <th scope="col">{t('impact.after')}</th>}
          </tr>
        </thead>
        <tbody>
          {trainees
            .toSorted((a, b) => Number(isWaiting(b)) - Number(isWaiting(a)) || compare(a.name, b.name))
            .map(({ id, name, total, grades, interruptions, lateWork = [] }) => (
              <tr key={id}>
                <th scope="row">
                  {name}
                  {interruptions.map((work) => (
                    <small key={work.activity}>
                      {work.isOnlyWaiting && <strong>{t('class:closing.onlyWaiting')} </strong>}
                      {describe(work)}
                    </small>
                  ))}
                  {lateWork.map(({ activity, seat }) => (
                    <div key={seat}>
                      <small>{t('grading:late.inActivity', { name: names.get(activity) ?? '' })}</small>
                      <LateWorkButtons seat={seat} name={name} send={props.send} />
                    </div>
                  ))}
                  {grades.map(({ activity, from, to }) => (
                    <small key={activity}>
                      {t('impact.change', {
                        name: names.get(activity) ?? '',
                        from: formatGrade(from),
                        to: formatGrade(to),
                      })}
                    </small>
                  ))}
                </th>
                {hasTotals && <td>{formatTotal(total.from)}</td>}
                {hasTotals && <td>{formatTotal(total.to)}</td>}
              </tr>
            ))}
        </tbody>
      </table>
    </div>
  );
}
