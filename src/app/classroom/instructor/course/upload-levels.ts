import type { PlannedActivity } from '#classroom';
import { loadAnyLevel } from '../../../game/custom-levels/load-any-level.ts';
import type { AppServices } from '../../../platform/services.ts';

/** Attaches a lab's level if it is a custom level that only this browser has. */
export async function withLocalLevel(
  { storage, ownLevels }: AppServices,
  activity: PlannedActivity,
): Promise<PlannedActivity> {
  if (!('lab' in activity) || !(activity.lab in ownLevels.get())) return activity;
  const level = await loadAnyLevel(storage, activity.lab);
  return level === null ? activity : { ...activity, level: { ...level } };
}
