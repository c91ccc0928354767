import {
  type ActivitySettings,
  type ClassSettings,
  DEFAULT_LAB_OPTIONS,
  getExpiryTime,
  getLatestDeletionTime,
  type InstructorCommandBody,
  type PlannedActivity,
  type PlannedLab,
  type PlannedQuiz,
} from '#classroom';
import { commandSpecs, type FaultOnTarget } from '#domain';
import { QUIZ_EXAM_ID, type QuestionBank } from '#exam';
import { createExamSession } from '../exam/exam-session.ts';
import type { HostedExamService } from '../exam/hosted-exam-service.ts';
import { type LevelProvider, loadLevelOrThrow } from '../level-provider.ts';
import { getOrCreateClass } from '../new-class.ts';
import { HttpError } from '../requests.ts';
import { newId } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import { updateClassSettings } from '../store/update-settings.ts';
import type { Course } from './course-record.ts';
import { buildQuizBank, type QuizSource } from './quiz.ts';

export interface ActivitySources {
  readonly store: ClassStore;
  readonly exams: HostedExamService;
  readonly examSource: QuizSource;
  readonly levels: LevelProvider;
}

/** Returns the class settings that store an activity's settings. */
export function toClassSettings(
  { exam, quiz, grading, schedule }: ClassSettings,
  { day, start, minutes, dueAt, attempts, ...chosen }: ActivitySettings,
): Partial<ClassSettings> {
  const {
    hints = DEFAULT_LAB_OPTIONS.hints,
    coach = DEFAULT_LAB_OPTIONS.coach,
    clusterView = DEFAULT_LAB_OPTIONS.clusterView,
    realTime = DEFAULT_LAB_OPTIONS.realTime,
  } = chosen;
  const isLab = exam === undefined;
  return {
    // A quiz's duration is its time limit, which cannot change.
    schedule: { day, start, minutes: (quiz && schedule?.minutes) ?? minutes },
    grading: { ...grading, dueAt, attemptLimit: isLab ? attempts : undefined },
    ...(isLab ? { options: { hints, coach, clusterView, realTime } } : {}),
  };
}

/** Creates the closed class that holds an activity, and returns its ID. The caller adds it to the course. */
export async function createActivity(
  sources: ActivitySources,
  course: Course,
  planned: PlannedActivity,
): Promise<string> {
  const { store, exams, examSource, levels } = sources;
  const { title, owner } = course.settings;
  const id = newId();
  const keptUntil = getExpiryTime(course);
  const common = {
    keptUntil,
    parent: { courseId: course.id, coursePin: course.pin },
    ...(owner === undefined ? {} : { owner }),
  };
  if ('lab' in planned) {
    const level = loadLevelOrThrow(levels, planned.lab, planned.level);
    const commands = toCommands(planned);
    await getOrCreateClass(store, id, level, {
      ...common,
      title,
      levelId: planned.lab,
      seeds: 'own',
      clock: 'own',
    });
    for (const command of commands) await store.addCommand(id, command, Date.now());
  } else {
    const isQuiz = 'quiz' in planned;
    const source = isQuiz
      ? { ...examSource, getQuestionBank: () => createQuizBank(examSource, planned) }
      : examSource;
    const examId = isQuiz ? QUIZ_EXAM_ID : planned.exam;
    const window = { from: exams.now(), until: getLatestDeletionTime(course), keptDays: 0 };
    const request = { title, examId, password: '', draw: 'own', holdReview: !isQuiz, ...window } as const;
    await createExamSession(store, exams, source, request, { id, ...common });
  }
  await updateClassSettings(store.db, id, (settings) => ({
    ...toClassSettings(settings, planned),
    ...('quiz' in planned ? { quiz: { topics: planned.topics, questions: planned.questions } } : {}),
  }));
  return id;
}

function createQuizBank(source: QuizSource, planned: PlannedQuiz): QuestionBank {
  const bank = buildQuizBank(source.getQuestionBank(''), planned);
  return source.withExhibits?.(bank, QUIZ_EXAM_ID) ?? bank;
}

/** Converts a lab's lesson steps to scheduled instructor commands. */
function toCommands({ lab, lesson = [] }: PlannedLab): readonly InstructorCommandBody[] {
  return lesson.flatMap(({ minute, say, fault, target }) => {
    const schedule = { to: 'all', at: Math.round(minute * 60_000) } as const;
    const messages = say === undefined ? [] : [{ ...schedule, id: newId(), say }];
    if (fault === undefined) return messages;
    const parsed = commandSpecs.injectFault.schema().safeParse({ fault, target });
    if (!parsed.success) throw new HttpError(400, 'malformed', `${lab}: ${fault}`);
    const command = { type: 'injectFault', ...(parsed.data as FaultOnTarget) } as const;
    return [...messages, { ...schedule, id: newId(), do: command }];
  });
}
