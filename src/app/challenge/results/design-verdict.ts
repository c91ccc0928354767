import { describeWeaknessFix } from '#content';
import type { ChallengeRules, DesignScores } from '#domain';
import { gradeRun } from '#exam';
import { t, translate } from '#i18n';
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

/** Whether a design is better than a reference design in one score, no worse in the other, and has no weakness. */
export function beatsReference(own: DesignScores, reference: DesignScores): boolean {
  if (own.downtimeMinutes === null || reference.downtimeMinutes === null || own.weaknesses?.length)
    return false;
  const savings = [reference.cost - own.cost, reference.downtimeMinutes - own.downtimeMinutes];
  return Math.min(...savings) >= 0 && Math.max(...savings) > 0;
}

/** Explains a design's medal by what it lacks for the next better one. */
export function explainMedal(rules: ChallengeRules, scores: DesignScores): string {
  const { cost, downtimeMinutes } = scores;
  if (downtimeMinutes === null) return t('design-results:verdict.notBuilt');
  const limits = listDesignMedalLimits(rules);
  const next = limits.findLast((limit) => cost > limit.cost || downtimeMinutes > limit.downtimeMinutes);
  const fixes = (scores.weaknesses ?? []).map((one) => describeWeaknessFix(one, translate));
  const handover = fixes.length === 0 ? null : t('design-results:verdict.weakness', { fix: fixes.join(' ') });
  if (next === undefined) return handover ?? t('design-results:verdict.gold');
  const [overCost, overDowntime] = [cost - next.cost, downtimeMinutes - next.downtimeMinutes];
  const gap = overCost <= 0 ? 'downtime' : overDowntime <= 0 ? 'cost' : 'both';
  const reduce = t(`design-results:verdict.reduce.${gap}`, {
    medal: t(`design-results:verdict.medal.${next.medal}`),
    cost: formatDollars(overCost),
    downtime: formatDowntime(overDowntime),
  });
  return handover === null ? reduce : `${reduce} ${handover}`;
}
