import type { ScoreReport } from '#domain';
import type { Keeper } from '../store/keeper.ts';
import { share } from '../store/shared.ts';
import { parseLearnt, withAnswer } from './learnt.ts';
import { cardOf } from './skills.ts';

/** Schedules a level for review. A gold or silver medal results in a longer interval. */
export async function rememberRun(
  { keeper }: { readonly keeper: Keeper },
  levelId: string,
  { medal }: ScoreReport,
): Promise<void> {
  const learnt = await share(keeper, 'practice', parseLearnt);
  const isGood = medal === 'gold' || medal === 'silver';
  await learnt.change((before) => withAnswer(before, cardOf(levelId), isGood, new Date()));
}
