import type { ChallengeRules, DesignScores } from '#domain';
import { gradeRun } from '#exam';
import { t } from '#i18n';
import { awardDesignMedal, listDesignMedalLimits } from '#session';
import { formatDollars, formatDowntime } from '../../shell/design-scores-text.ts';

/** Names the design that counts in a run without a submission, its medal and, in a graded run, its points. */
export function describeCountedDesign(
  rules: ChallengeRules,
  { number, scores }: { readonly number: number; readonly scores: DesignScores },
  isGraded: boolean,
): string {
  const medal = awardDesignMedal(rules, scores);
  return t(`design-results:verdict.counted.${isGraded ? 'graded' : 'practice'}`, {
    number,
    medal: t(`design-results:verdict.medal.${medal}`),
    points: gradeRun({ medal, objectives: [] }),
  });
}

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
