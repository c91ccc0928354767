import { useTranslation } from 'react-i18next';
import type { DesignScores } from '#domain';
import type { CompiledLevel } from '#levels';
import { type DesignRecord, getChallengeRules, listDesignRecords, listKnownDesigns } from '#session';
import { formatDollars, formatDowntime } from '../../shell/design-scores-text.ts';
import { useDesignScores } from './use-design-test.ts';

/**
 * Compares a gold design with the cheapest and the most reliable known designs, and shows only their scores.
 */
export function RecordList(props: {
  readonly level: CompiledLevel;
  readonly scores: DesignScores;
  /** Whether a different test has priority. */
  readonly isPaused: boolean;
}) {
  const { t } = useTranslation('design-results');
  const { level, scores, isPaused } = props;
  const designs = listKnownDesigns(level).map(({ design }) => design);
  const known = useDesignScores(level, designs, isPaused).filter((one) => one !== undefined);
  const missing = designs.length - known.length;
  if (missing > 0) return <p className="design-note">{t('plot.missing', { count: missing })}</p>;
  return (
    <dl className="debrief-figures design-records">
      {listDesignRecords(getChallengeRules(level), known, scores).map((record) => (
        <RecordItem key={record.measure} record={record} />
      ))}
    </dl>
  );
}

function RecordItem({ record }: { readonly record: DesignRecord }) {
  const { t } = useTranslation('design-results');
  const { measure, holder, standing, gap } = record;
  const format = measure === 'cost' ? formatDollars : formatDowntime;
  const figures = { cost: formatDollars(holder.cost), downtime: formatDowntime(holder.downtimeMinutes) };
  return (
    <div>
      <dt>{t(`records.${measure}.title`)}</dt>
      <dd>{format(holder[measure])}</dd>
      <dd className="debrief-note">{t(`records.${measure}.other`, figures)}</dd>
      <dd className="debrief-note" data-standing={standing}>
        {t(`records.${measure}.${standing}`, { gap: format(gap) })}
      </dd>
    </div>
  );
}
