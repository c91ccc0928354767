import {
  type CoursePlan,
  getCanceledCommandNumbers,
  type PlannedActivity,
  type PlannedLab,
} from '#classroom';
import type { Activity, Course } from '../classes/class-kinds.ts';
import type { ClassStore } from '../store/class-store.ts';
import { loadActivities } from './course-record.ts';

/** Returns the plan from which a course with the same activities can be created. */
export async function exportPlan(store: ClassStore, course: Course): Promise<CoursePlan> {
  const activities = (await loadActivities(store, course)).map((one) => toPlannedActivity(store, one));
  return { title: course.title, rule: course.rule, activities: await Promise.all(activities) };
}

async function toPlannedActivity(store: ClassStore, activity: Activity): Promise<PlannedActivity> {
  const schedule = { ...activity.schedule, weight: activity.grading?.weight };
  switch (activity.kind) {
    case 'lab': {
      const lesson = await readLesson(store, activity.id);
      return {
        lab: activity.levelId,
        ...(activity.year && { design: activity.year.design }),
        ...schedule,
        ...activity.options,
        teams: activity.teamSize,
        attempts: activity.grading?.attemptLimit,
        ...(lesson.length > 0 ? { lesson } : {}),
      };
    }
    case 'quiz': {
      const { examId, titles, topics, source, questionIds, questions, assessment, grading } = activity;
      const [title = examId] = Object.values(titles);
      return {
        quiz: title,
        ...schedule,
        minutes: schedule.minutes ?? 0,
        topics: [...topics],
        source,
        questionIds: questionIds && [...questionIds],
        questions,
        assessment,
        review: grading?.review,
      };
    }
    case 'exam':
      return { exam: activity.examId, ...schedule };
  }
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
