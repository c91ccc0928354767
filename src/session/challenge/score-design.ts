import {
  buildScoreReport,
  type ChallengeRules,
  type Design,
  type DesignScores,
  type Medal,
  medalOrder,
  type ScoreReport,
  type World,
} from '#domain';
import { hashOf } from '#kernel';
import type { CompiledLevel } from '#levels';
import { getChallengeRules } from './design-parts.ts';
import { evaluateDesign } from './evaluate-design.ts';

/** The highest cost and downtime that earn a medal. */
export interface DesignMedalLimit {
  readonly medal: Exclude<Medal, 'none'>;
  readonly cost: number;
  readonly downtimeMinutes: number;
}

/** Returns the limits of each medal, best first. */
export const listDesignMedalLimits = ({
  budget,
  targetMinutes,
}: Pick<ChallengeRules, 'budget' | 'targetMinutes'>): readonly DesignMedalLimit[] => [
  { medal: 'gold', cost: budget, downtimeMinutes: targetMinutes },
  { medal: 'silver', cost: Math.round(budget * 1.1), downtimeMinutes: targetMinutes * 1.5 },
  { medal: 'bronze', cost: Math.round(budget * 1.25), downtimeMinutes: targetMinutes * 3 },
];

export function awardDesignMedal(rules: ChallengeRules, scores: DesignScores): Medal {
  const { cost, downtimeMinutes, weaknesses = [] } = scores;
  const isWithin = (limit: DesignMedalLimit) =>
    downtimeMinutes !== null && downtimeMinutes <= limit.downtimeMinutes && cost <= limit.cost;
  const medal = listDesignMedalLimits(rules).find(isWithin)?.medal ?? 'none';
  return medal === 'gold' && weaknesses.length > 0 ? 'silver' : medal;
}

/**
 * Returns the number of the attempt with the best medal, and then the least downtime and cost. The marked attempt
 * stays the best while its scores are unknown.
 */
export function findBestAttempt(
  rules: ChallengeRules,
  attempts: readonly { readonly number: number; readonly scores: DesignScores | undefined }[],
  marked: number | null,
): number | null {
  if (attempts.some(({ number, scores }) => number === marked && scores === undefined)) return marked;
  const ranked = attempts.flatMap(({ number, scores }) =>
    scores === undefined || scores.downtimeMinutes === null
      ? []
      : {
          number,
          rank: medalOrder.indexOf(awardDesignMedal(rules, scores)),
          minutes: scores.downtimeMinutes,
          cost: scores.cost,
        },
  );
  return (
    ranked.toSorted((a, b) => b.rank - a.rank || a.minutes - b.minutes || a.cost - b.cost)[0]?.number ?? null
  );
}

const MAX_CACHED_SCORES = 500;
const cachedScores = new Map<string, DesignScores>();

/** Identifies everything that determines a design's scores under the current rules. */
export const getDesignKey = (level: CompiledLevel, design: Design): string =>
  `${level.hash}:${hashOf(design)}`;

/** Stores scores that were computed on another thread, so that a report does not have to test the design again. */
export function rememberDesignScores(key: string, scores: DesignScores): void {
  cachedScores.set(key, scores);
  const [oldest] = cachedScores.keys();
  if (cachedScores.size > MAX_CACHED_SCORES && oldest !== undefined) cachedScores.delete(oldest);
}

export const findDesignScores = (key: string): DesignScores | undefined => cachedScores.get(key);

export function getDesignScores(level: CompiledLevel, design: Design): DesignScores {
  const key = getDesignKey(level, design);
  const scores = cachedScores.get(key) ?? evaluateDesign(level, design).scores;
  rememberDesignScores(key, scores);
  return scores;
}

/** Builds the report of a challenge. Par does not apply, and a design without a medal meets no objective. */
export function scoreChallenge(level: CompiledLevel, world: World): ScoreReport {
  const report = buildScoreReport(world, { horizonMs: level.horizonMs, floorUserMs: null });
  const submitted = world.goal.challenge?.submitted ?? null;
  if (submitted === null) return report;
  const design = getDesignScores(level, submitted);
  const medal = awardDesignMedal(getChallengeRules(level), design);
  if (medal !== 'none') return { ...report, design, medal };
  const objectives = report.objectives.map((objective) => ({ ...objective, metAtMs: null }));
  return { ...report, design, medal, outcome: 'lost', objectives };
}
