import type { ChallengeRules, DesignScores } from '#domain';
import { t } from '#i18n';
import { listDesignMedalLimits } from '#session';
import { formatDollars, formatDowntime } from '../shell/design-scores-text.ts';

/** Explains a design's medal by what it lacks for the next better one. */
export function explainMedal(rules: ChallengeRules, scores: DesignScores): string {
  const { cost, downtimeMinutes } = scores;
  if (downtimeMinutes === null) return t('design-results:verdict.notBuilt');
  const limits = listDesignMedalLimits(rules);
  const next = limits.findLast((limit) => cost > limit.cost || downtimeMinutes > limit.downtimeMinutes);
  if (next === undefined) return t('design-results:verdict.gold');
  const [overCost, overDowntime] = [cost - next.cost, downtimeMinutes - next.downtimeMinutes];
  const gap = overCost <= 0 ? 'downtime' : overDowntime <= 0 ? 'cost' : 'both';
  return t(`design-results:verdict.reduce.${gap}`, {
    medal: t(`design-results:verdict.medal.${next.medal}`),
    cost: formatDollars(overCost),
    downtime: formatDowntime(overDowntime),
  });
}
