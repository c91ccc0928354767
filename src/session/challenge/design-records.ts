import type { ChallengeRules, DesignScores } from '#domain';
import { awardDesignMedal } from './score-design.ts';

const measures = ['cost', 'downtimeMinutes'] as const;

/** The lowest cost or expected downtime among the known gold designs, compared with the trainee's. */
export interface DesignRecord {
  readonly measure: (typeof measures)[number];
  /** Both scores of the design that holds the record. */
  readonly holder: Readonly<Record<(typeof measures)[number], number>>;
  readonly standing: 'beaten' | 'matched' | 'open';
  /** The distance between the trainee's score and the record, in dollars or minutes. */
  readonly gap: number;
}

/** Returns the two records, or none unless both the trainee's design and a known design earn gold. */
export function listDesignRecords(
  rules: ChallengeRules,
  known: readonly DesignScores[],
  own: DesignScores,
): readonly DesignRecord[] {
  const isGold = (scores: DesignScores): scores is DesignScores & DesignRecord['holder'] =>
    awardDesignMedal(rules, scores) === 'gold';
  if (!isGold(own)) return [];
  return measures.flatMap((measure) => {
    const [holder] = known
      .filter(isGold)
      .toSorted(
        (a, b) => a[measure] - b[measure] || a.cost - b.cost || a.downtimeMinutes - b.downtimeMinutes,
      );
    if (holder === undefined) return [];
    const lead = holder[measure] - own[measure];
    const standing = lead === 0 ? 'matched' : lead > 0 ? 'beaten' : 'open';
    // Expected downtime is rounded to a tenth of a minute.
    return { measure, holder, standing, gap: Math.round(Math.abs(lead) * 10) / 10 };
  });
}
