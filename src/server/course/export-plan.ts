import {
  type ClassRecord,
  type CoursePlan,
  getCanceledCommandNumbers,
  type PlannedActivity,
  type PlannedLab,
} from '#classroom';
import type { ClassStore } from '../store/class-store.ts';
import { type Course, loadActivities } from './course-record.ts';

/** Returns the plan from which a course with the same activities can be created. */
export async function exportPlan(store: ClassStore, course: Course): Promise<CoursePlan> {
  const activities = (await loadActivities(store, course)).map((one) => toPlannedActivity(store, one));
  const {
    title,
    course: { rule },
  } = course.settings;
  return { title, rule, activities: await Promise.all(activities) };
}

async function toPlannedActivity(store: ClassStore, { id, settings }: ClassRecord): Promise<PlannedActivity> {
  const { levelId, levelTitles, exam, quiz, schedule, options, grading } = settings;
  if (quiz !== undefined) {
    const [title = levelId] = Object.values(levelTitles);
    return {
      quiz: title,
      ...schedule,
      minutes: schedule?.minutes ?? 0,
      topics: [...quiz.topics],
      questions: quiz.questions,
    };
  }
  if (exam !== undefined) return { exam: levelId, ...schedule };
  const lesson = await readLesson(store, id);
  return {
    lab: levelId,
    ...schedule,
    ...options,
    attempts: grading?.attemptLimit,
    ...(lesson.length > 0 ? { lesson } : {}),
  };
}

/** Returns the messages and faults that are scheduled for everyone in a lab. */
async function readLesson(store: ClassStore, classId: string): Promise<NonNullable<PlannedLab['lesson']>> {
  const commands = await store.commandsAfter(classId, 0);
  const canceled = getCanceledCommandNumbers(commands);
  return commands.flatMap(({ n, at, to, say, do: command }) => {
    const fault =
      command?.type === 'injectFault' ? { fault: command.fault, target: { ...command.target } } : undefined;
    if (at === null || to !== 'all' || canceled.has(n) || (fault ?? say) === undefined) return [];
    return [{ minute: at / 60_000, say, ...fault }];
  });
}
