import { getLevelStorageKey } from '#classroom';
import { getLevelActivity } from '#session';
import type { Activity, Course } from '../classes/class-kinds.ts';
import { updateActivity, updateCourse } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import { isUnused } from './activity-seats.ts';
import { loadActivities } from './course-record.ts';

/** Returns a function that moves an activity to grading version 2, with what that version needs to know. */
async function prepareUpgrade(store: ClassStore, activity: Activity): Promise<(one: Activity) => Activity> {
  const level = activity.kind === 'lab' ? await store.level(getLevelStorageKey(activity)) : null;
  const wasUnused = activity.grading?.closedAt !== undefined && (await isUnused(store, activity));
  return (one) => ({
    ...one,
    ...(level !== null && getLevelActivity(level).hasDiagnosis && { isCase: true }),
    grading: { ...one.grading, version: 2, ...(wasUnused && { isUnused: true }) },
  });
}

/** Returns a course's activities as they would be under grading version 2, without storing them. */
export async function previewGradingUpgrade(store: ClassStore, course: Course): Promise<readonly Activity[]> {
  const activities = await loadActivities(store, course);
  return Promise.all(activities.map(async (one) => (await prepareUpgrade(store, one))(one)));
}

/** Moves a course and its activities to grading version 2, and has its LTI grades sent again if they change. */
export async function upgradeGrading(store: ClassStore, course: Course): Promise<void> {
  const activities = await loadActivities(store, course);
  const upgrades = await Promise.all(
    activities.map(async (one) => [one.id, await prepareUpgrade(store, one)] as const),
  );
  await store.db.transaction().execute(async (db) => {
    await updateCourse(db, course.id, () => ({ gradingVersion: 2 }));
    for (const [id, upgrade] of upgrades) {
      await updateActivity(db, id, upgrade);
      const seats = db.selectFrom('seats').select('id').where('class', '=', id);
      await db.updateTable('lti_seats').set({ seen: '' }).where('seat', 'in', seats).execute();
    }
  });
}
