import {
  type ActivitySettings,
  canPlayInTeams,
  DEFAULT_LAB_OPTIONS,
  getOpenEndTime,
  hasOwnDesigns,
  type InstructorCommandBody,
  type PlannedActivity,
  type PlannedLab,
} from '#classroom';
import { commandSpecs, type FaultOnTarget } from '#domain';
import { QUIZ_EXAM_ID } from '#exam';
import type { ActivityDefinition, Course } from '../classes/class-kinds.ts';
import { draftRequestedLab } from '../classes/draft-level.ts';
import type { LevelProvider } from '../classes/level-provider.ts';
import type { ClassDraft } from '../classes/new-class.ts';
import { draftExamSession } from '../exam/exam-session.ts';
import type { HostedExamService } from '../exam/hosted-exam-service.ts';
import { HttpError } from '../http/requests.ts';
import { requireInjectableFaults } from '../lab/require-faults.ts';
import { newId } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import { buildQuizBank, type QuizSource } from './quiz.ts';

export interface ActivitySources {
  readonly store: ClassStore;
  readonly exams: HostedExamService;
  readonly examSource: QuizSource;
  readonly levels: LevelProvider;
}

type CourseFields = Pick<Course, 'title' | 'owner' | 'keptUntil' | 'gradingVersion'>;

/** Replaces an activity's settings. Settings that do not apply to its kind are ignored. */
export function withActivitySettings<Definition extends ActivityDefinition>(
  activity: Definition,
  { day, start, minutes, introduction, dueAt, attempts, weight, review, ...chosen }: ActivitySettings,
): Definition {
  const { kind, grading, schedule } = activity;
  const { breakBefore, teaching } = chosen;
  const teamSize = kind === 'lab' ? chosen.teams : undefined;
  if (kind === 'lab' && teamSize && !canPlayInTeams(activity))
    throw new HttpError(400, 'teamsNeedCase', activity.levelId);
  const isAssessment = activity.kind === 'quiz' && activity.assessment !== undefined;
  const optional = (kind === 'lab' && chosen.optional) || undefined;
  const {
    hints = DEFAULT_LAB_OPTIONS.hints,
    coach = DEFAULT_LAB_OPTIONS.coach,
    clusterView = DEFAULT_LAB_OPTIONS.clusterView,
    realTime = DEFAULT_LAB_OPTIONS.realTime,
    answerHint = DEFAULT_LAB_OPTIONS.answerHint,
    fixedSeed = DEFAULT_LAB_OPTIONS.fixedSeed,
    onYourOwn,
  } = chosen;
  // A quiz's duration is its time limit, which cannot change.
  const fixedMinutes = kind === 'quiz' ? schedule?.minutes : undefined;
  return {
    ...activity,
    schedule: { day, start, minutes: fixedMinutes ?? minutes, introduction, breakBefore, teaching, optional },
    grading: {
      ...grading,
      weight: isAssessment ? 0 : (weight ?? (teamSize === undefined ? undefined : 0)),
      dueAt,
      attemptLimit: kind === 'lab' ? attempts : undefined,
      review: kind === 'quiz' ? review : undefined,
    },
    ...(kind === 'lab' && {
      teamSize,
      options: {
        hints,
        coach,
        clusterView,
        realTime,
        answerHint,
        fixedSeed,
        ...(onYourOwn && { onYourOwn }),
      },
    }),
  };
}

/** Drafts a closed activity of a course. Throws if the activity is invalid. */
export function draftActivity(
  sources: ActivitySources,
  course: CourseFields,
  planned: PlannedActivity,
): ClassDraft<ActivityDefinition> {
  const draft = draftContent(sources, course, planned);
  const grading = course.gradingVersion === undefined ? {} : { version: course.gradingVersion };
  return { ...draft, definition: withActivitySettings({ ...draft.definition, grading }, planned) };
}

/** Rejects a year in which trainees operate their own designs, unless its challenge is among the activities. */
export function requireChallenge(activity: ActivityDefinition, others: readonly ActivityDefinition[]): void {
  if (activity.kind !== 'lab' || !hasOwnDesigns(activity)) return;
  const challengeId = activity.year?.challengeId;
  if (!others.some((one) => one.kind === 'lab' && one.levelId === challengeId))
    throw new HttpError(400, 'needsChallenge', challengeId);
}

function draftContent(
  { exams, examSource, levels }: ActivitySources,
  { title, owner, keptUntil }: CourseFields,
  planned: PlannedActivity,
): ClassDraft<ActivityDefinition> {
  const common = { keptUntil, ...(owner === undefined ? {} : { owner }) };
  if ('lab' in planned) {
    const { lab: levelId, level, design, lesson } = planned;
    const options = { ...common, title, levelId, seeds: 'own', yearSeeds: 'same', clock: 'own' } as const;
    const draft = draftRequestedLab(newId(), levels, { ...options, level, design });
    if (lesson?.length) requireInjectableFaults(draft.definition);
    return { ...draft, commands: toCommands(planned) };
  }
  const window = { from: exams.now(), until: getOpenEndTime(keptUntil, exams.now()), keptDays: 0 };
  const request = { title, password: '', draw: 'own', ...window } as const;
  if ('exam' in planned)
    return draftExamSession(
      exams,
      examSource,
      { ...request, examId: planned.exam, holdReview: true },
      common,
    );
  const quizSource = { ...examSource, getQuestionBank: () => buildQuizBank(examSource, planned) };
  const draft = draftExamSession(exams, quizSource, { ...request, examId: QUIZ_EXAM_ID }, common);
  const { topics, source, questionIds, questions, assessment } = planned;
  return {
    ...draft,
    definition: { ...draft.definition, kind: 'quiz', topics, source, questionIds, questions, assessment },
  };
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
