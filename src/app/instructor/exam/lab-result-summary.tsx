import { useTranslation } from 'react-i18next';
import { formatClock, selectTranslation } from '#i18n';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { fillRunPlaceholders } from '#session';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';

const MS_PER_MINUTE = 60_000;

/** Replays a lab and shows its grade, downtime and objectives. */
export function LabResultSummary(props: {
  /** Undefined if the candidate did not attempt the lab. */
  readonly save: { readonly level: CompiledLevel } | undefined;
  readonly grade: number;
}) {
  const { t, i18n } = useTranslation('class');
  const { save, grade } = props;
  const opened = useResolvedValue(async () => ({ run: save && (await openAnySave(save, () => null)) }), '');
  const text = selectTranslation(save?.level.texts ?? {}, i18n.language);
  if (opened === null) return <p role="status">{t('appeal.loading')}</p>;
  if (opened.run?.ok !== true) return <p>{t('appeal.noRun')}</p>;
  const report = opened.run.value.report();
  return (
    <section>
      <h3>{text?.title}</h3>
      <p>
        {t('appeal.run', {
          grade,
          minutes: Math.floor(report.lostUserMs / MS_PER_MINUTE),
          medal: t(`appeal.medal.${report.medal}`),
        })}
      </p>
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
