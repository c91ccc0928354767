import { useTranslation } from 'react-i18next';
import type { ReviewedLab } from '#exam';
import { formatClock, selectTranslation } from '#i18n';
import { MINUTE_MS } from '#kernel';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { fillRunPlaceholders } from '#session';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { GradedTask } from '../../../study/exam/task/graded-task.tsx';
import { useTaskTitleLabel } from '../../../study/exam/task/task-titles.ts';
import { formatWeaknesses } from '../results/weakness-text.ts';

/** Replays a lab and shows its grade, downtime and objectives, or a performance task's checks. */
export function LabResultSummary(props: {
  readonly id: string;
  readonly lab: ReviewedLab;
  /** Changes when the lab is reloaded, because a lab in progress may have a newer run. */
  readonly version: number;
}) {
  const { t, i18n } = useTranslation('class');
  const label = useTaskTitleLabel();
  const { titles, grade } = props.lab;
  const save = props.lab.save as { readonly level: CompiledLevel } | undefined;
  const opened = useResolvedValue(
    async () => ({ run: save && (await openAnySave(save, () => null)) }),
    String(props.version),
  );
  const text = selectTranslation(save?.level.texts ?? {}, i18n.language);
  const title = <h3>{label(props.id, selectTranslation(titles, i18n.language) ?? '')}</h3>;
  if (opened?.run?.ok !== true)
    return (
      <section>
        {title}
        <p role="status">{t(opened === null ? 'appeal.loading' : 'appeal.noRun')}</p>
      </section>
    );
  if (opened.run.value.level.task !== undefined)
    return (
      <section>
        {title}
        <GradedTask session={opened.run.value} />
      </section>
    );
  const report = opened.run.value.report();
  return (
    <section>
      {title}
      <p>
        {t('appeal.run', {
          grade,
          minutes: Math.round(report.lostUserMs / MINUTE_MS),
          medal: t(`appeal.medal.${report.medal}`),
        })}
      </p>
      {report.assessment?.weaknesses && <p>{formatWeaknesses(report.assessment.weaknesses)}</p>}
      <ul>
        {report.objectives.map(({ id, metAtMs }) => (
          <li key={id}>
            {fillRunPlaceholders(text?.objectives[id]?.title ?? id, null)}:{' '}
            {metAtMs === null ? t('appeal.unmet') : t('appeal.metAt', { time: formatClock(metAtMs) })}
          </li>
        ))}
      </ul>
    </section>
  );
}
