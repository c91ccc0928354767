import { QUARTER_MS, QUARTERS, YEAR_MS } from '#domain';
import { invariant } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, playYear, scriptedOperator } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { plainRecipe } from '../../support/designs/challenges.ts';
import { createDesign, type Recipe } from '../../support/designs/design-recipe.ts';
import { getYearLevel, LAW_FIRM } from '../../support/years.ts';
import { costRow, measureCost } from '../baseline.ts';
import type { BenchSection, Measurement } from '../measure.ts';

const SEED = 2;

export function getEightNodeYear(): CompiledLevel {
  const challenge = getBuiltInLevel('60-design-for-maintenance');
  const recipe = {
    ...plainRecipe,
    virtualServers: 4,
    passiveNodes: 4,
    fabric: 'fc-switch-16',
    circuits: ['ups-large', 'ups-large'],
  };
  const design = createDesign(challenge, recipe as unknown as Recipe);
  invariant(design !== null, 'eight nodes do not fit');
  return getYearLevel(challenge, design);
}

/** Measures the play from `fromMs` to `toMs`. The part of the year before that is not timed. */
const measurePlay = (level: CompiledLevel, fromMs: number, toMs: number) =>
  measureCost(() => {
    const session = playYear(createSession({ level, seed: SEED }), scriptedOperator, fromMs);
    return () => void playYear(session, scriptedOperator, toMs);
  });

/** Times the scripted operator's year for the smallest and the largest cluster. */
export const yearBenchmark: BenchSection = {
  name: 'year',
  run: async (): Promise<readonly Measurement[]> => {
    const small = getYearLevel(getBuiltInLevel(LAW_FIRM));
    const [first, last] = [0, QUARTERS - 1].map(
      (index) => measurePlay(small, index * QUARTER_MS, (index + 1) * QUARTER_MS).ratio,
    );
    return [
      costRow('Scripted year on 2 nodes: cost', measurePlay(small, 0, YEAR_MS), 10),
      costRow('Scripted year on 8 nodes: cost', measurePlay(getEightNodeYear(), 0, YEAR_MS), 60),
      {
        name: 'Fourth quarter vs. first quarter',
        value: (last ?? 0) / (first ?? 1),
        unit: '×',
        limit: 2,
        sense: 'at most',
        detail: `${last?.toFixed(2)} and ${first?.toFixed(2)} baselines`,
      },
    ];
  },
};
