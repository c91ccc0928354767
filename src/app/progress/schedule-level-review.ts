import type { ScoreReport } from '#domain';
import { openCrossTabStore } from '../store/cross-tab-store.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';
import { parseReviewSchedule, recordReview } from './review-schedule.ts';
import { levelReviewKey } from './skills.ts';

/** Schedules a level for review. A gold or silver medal results in a longer interval. */
export async function scheduleLevelReview(
  { storage }: { readonly storage: KeyValueStore },
  levelId: string,
  { medal }: ScoreReport,
): Promise<void> {
  const schedule = await openCrossTabStore(storage, 'practice', parseReviewSchedule);
  const isGood = medal === 'gold' || medal === 'silver';
  await schedule.change((before) => recordReview(before, levelReviewKey(levelId), isGood, new Date()));
}
