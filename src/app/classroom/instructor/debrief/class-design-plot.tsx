import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import { type DeskOverview, getLevelStorageKey } from '#classroom';
import { getChallengeRules } from '#session';
import { DesignPlot } from '../../../challenge/results/design-plot.tsx';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { SectionCard } from '../../../shell/controls/card.tsx';
import { useClassLevel } from '../data/use-class-level.ts';

/** Plots each desk's design with the scores that the server has computed. */
export function ClassDesignPlot(props: {
  readonly snapshot: ClassSnapshot;
  readonly nameOf: (desk: DeskOverview, index: number) => string;
}) {
  const { t } = useTranslation('class');
  const { desks, class: record } = props.snapshot;
  const key = getLevelStorageKey(record.settings);
  const level = useClassLevel(key);
  if (level === null) return null;
  if (!level.ok) return <ApiErrorNotice problem={level.error} />;
  const points = desks.flatMap((desk, index) => {
    const scores = desk.doubt === null ? desk.row?.design : null;
    return scores ? { id: desk.id, label: props.nameOf(desk, index), kind: 'trainee' as const, scores } : [];
  });
  return (
    <SectionCard className="class-card class-designs" title={t('designs.title')}>
      <p className="class-quiet">{t(points.length === 0 ? 'designs.none' : 'designs.lead')}</p>
      <DesignPlot goal={getChallengeRules(level.value)} points={points} />
    </SectionCard>
  );
}
