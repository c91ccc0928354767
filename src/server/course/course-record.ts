import type { ClassRecord, ClassSettings, CourseActivity, CourseSettings } from '#classroom';
import type { ClassStore } from '../store/class-store.ts';
import { updateClassSettings } from '../store/update-settings.ts';

/** A class that represents a course. Its seats are the course's trainees. See ADR 0016. */
export type Course = ClassRecord & { readonly settings: { readonly course: CourseSettings } };

export const isCourse = (record: ClassRecord | null): record is Course =>
  record?.settings.course !== undefined;

export const updateCourseSettings = (
  store: ClassStore,
  id: string,
  change: (course: CourseSettings) => Partial<CourseSettings>,
): Promise<void> =>
  updateClassSettings(store.db, id, ({ course }) =>
    course === undefined ? {} : { course: { ...course, ...change(course) } },
  );

/** Returns the classes that hold a course's activities. Any other class is its own only activity. */
export async function loadActivities(
  store: ClassStore,
  record: ClassRecord,
): Promise<readonly ClassRecord[]> {
  if (!isCourse(record)) return [record];
  const classes = await Promise.all(record.settings.course.activities.map((id) => store.classBy('id', id)));
  return classes.filter((one) => one !== null);
}

/** Whether an activity has not been opened yet or has been closed. An LMS's activities are always open. */
export const isClosed = ({ parent, grading }: ClassSettings): boolean =>
  parent !== undefined && (grading?.openedAt === undefined || grading.closedAt !== undefined);

export function describeActivity(
  { course }: ClassSettings,
  { id, pin, settings }: ClassRecord,
): CourseActivity {
  const { levelId, levelTitles, exam, quiz, grading = {}, schedule, options } = settings;
  const openState = id === course?.current?.id ? 'current' : 'open';
  return {
    id,
    kind: (quiz && 'quiz') ?? (exam && 'exam') ?? 'lab',
    pin,
    levelId,
    titles: levelTitles,
    state: isClosed(settings) ? 'closed' : openState,
    grading: { ...grading, rule: grading.rule ?? course?.rule ?? 'best' },
    settings: { ...schedule, ...options, attempts: grading.attemptLimit, dueAt: grading.dueAt },
  };
}
