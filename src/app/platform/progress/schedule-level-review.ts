import type { ScoreReport } from '#domain';
import { openCrossTabStore } from '../store/cross-tab-store.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';
import { levelReviewKey, parseReviewSchedule, recordReview } from './review-schedule.ts';

/**
 * Schedules a level for review. A gold or silver medal results in a longer interval. In a case, the diagnosis
 * must also be correct.
 */
export async function scheduleLevelReview(
  { storage }: { readonly storage: KeyValueStore },
  levelId: string,
  { medal, unfixedCauses, diagnosis }: ScoreReport,
): Promise<void> {
  const schedule = await openCrossTabStore(storage, 'practice', parseReviewSchedule);
  const isCase = unfixedCauses !== undefined;
  const isGood = (medal === 'gold' || medal === 'silver') && (!isCase || diagnosis?.grade === 'correct');
  await schedule.change((before) =>
    recordReview(before, levelReviewKey(levelId), isGood, new Date(), 'level'),
  );
}
