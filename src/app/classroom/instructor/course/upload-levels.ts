import type { PlannedActivity } from '#classroom';
import { toChallengeId } from '#session';
import { loadAnyLevel } from '../../../game/custom-levels/load-any-level.ts';
import type { AppServices } from '../../../platform/services.ts';

/** Attaches a lab's level, or a year's challenge, if it is a custom level that only this browser has. */
export async function withLocalLevel(
  { storage, ownLevels }: AppServices,
  activity: PlannedActivity,
): Promise<PlannedActivity> {
  const ids = 'lab' in activity ? [activity.lab, toChallengeId(activity.lab)] : [];
  const localId = ids.find((id) => id !== null && id in ownLevels.get());
  if (!('lab' in activity) || localId == null) return activity;
  const level = await loadAnyLevel(storage, localId);
  return level === null ? activity : { ...activity, level: { ...level } };
}
