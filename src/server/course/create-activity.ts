import {
  type ActivitySettings,
  type ClassRecord,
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
import { draftExamSession } from '../exam/exam-session.ts';
import type { HostedExamService } from '../exam/hosted-exam-service.ts';
import { type LevelProvider, loadLevelOrThrow } from '../level-provider.ts';
import { type ClassDraft, draftLab } from '../new-class.ts';
import { HttpError } from '../requests.ts';
import { newId } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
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

/** Drafts the closed class that holds an activity of a course. Throws if the activity is invalid. */
export function draftActivity(
  sources: ActivitySources,
  course: Pick<ClassRecord, 'created' | 'settings'>,
  planned: PlannedActivity,
): ClassDraft {
  const draft = draftContent(sources, course, planned);
  const quiz = 'quiz' in planned && { quiz: { topics: planned.topics, questions: planned.questions } };
  return { ...draft, settings: { ...draft.settings, ...toClassSettings(draft.settings, planned), ...quiz } };
}

function draftContent(
  { exams, examSource, levels }: ActivitySources,
  course: Pick<ClassRecord, 'created' | 'settings'>,
  planned: PlannedActivity,
): ClassDraft {
  const { title, owner } = course.settings;
  const common = { keptUntil: getExpiryTime(course), ...(owner === undefined ? {} : { owner }) };
  if ('lab' in planned) {
    const level = loadLevelOrThrow(levels, planned.lab, planned.level);
    const options = { ...common, title, levelId: planned.lab, seeds: 'own', clock: 'own' } as const;
    return { ...draftLab(newId(), level, options), commands: toCommands(planned) };
  }
  const isQuiz = 'quiz' in planned;
  const source = isQuiz
    ? { ...examSource, getQuestionBank: () => createQuizBank(examSource, planned) }
    : examSource;
  const examId = isQuiz ? QUIZ_EXAM_ID : planned.exam;
  const window = { from: exams.now(), until: getLatestDeletionTime(course), keptDays: 0 };
  const request = { title, examId, password: '', draw: 'own', holdReview: !isQuiz, ...window } as const;
  return draftExamSession(exams, source, request, common);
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
