import type { ExamQuestion } from '#exam';
import {
  type AnswerGrade,
  type AnswerHistory,
  openAnswerHistory,
  recordAnswerEvent,
} from '../../platform/progress/answer-history.ts';
import {
  applyQuizAction,
  countGradedQuestions,
  keepActiveQuestions,
  parseQuiz,
  parseQuizSettings,
  QUIZ_KEYS,
  type Quiz,
  type QuizAction,
  type QuizKind,
  type QuizSettings,
} from '../../platform/progress/quiz.ts';
import {
  parseReviewSchedule,
  type ReviewSchedule,
  recordReview,
} from '../../platform/progress/review-schedule.ts';
import { openSolvedTasks } from '../../platform/progress/solved-tasks.ts';
import { type CrossTabStore, openCrossTabStore } from '../../platform/store/cross-tab-store.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { gradeQuiz } from './study-plan.ts';

/** The stored data of the practice pages, and the questions that it refers to. */
export interface StudyStores extends Readonly<Record<QuizKind, CrossTabStore<Quiz | null>>> {
  readonly items: readonly ExamQuestion[];
  readonly schedule: CrossTabStore<ReviewSchedule>;
  readonly history: CrossTabStore<AnswerHistory>;
  readonly quizSettings: CrossTabStore<QuizSettings>;
  readonly solvedTasks: CrossTabStore<readonly string[]>;
}

export async function openStudyStores(
  storage: KeyValueStore,
  items: readonly ExamQuestion[],
): Promise<StudyStores> {
  const parseActiveQuiz = (value: unknown) => {
    const stored = parseQuiz(value);
    return stored && keepActiveQuestions(stored, (id) => items.some((item) => item.id === id));
  };
  const [schedule, history, placement, quiz, quizSettings, solvedTasks] = await Promise.all([
    openCrossTabStore(storage, 'practice', parseReviewSchedule),
    openAnswerHistory(storage),
    openCrossTabStore(storage, QUIZ_KEYS.placement, parseActiveQuiz),
    openCrossTabStore(storage, QUIZ_KEYS.quiz, parseActiveQuiz),
    openCrossTabStore(storage, 'study:quiz-settings', parseQuizSettings),
    openSolvedTasks(storage),
  ]);
  return { items, schedule, history, placement, quiz, quizSettings, solvedTasks };
}

/** Adds answers to the review schedule and to the answer history. */
export async function recordAnswers(
  { schedule, history }: StudyStores,
  answers: readonly { readonly id: string; readonly outcome: AnswerGrade }[],
): Promise<void> {
  if (answers.length === 0) return;
  const now = new Date();
  await Promise.all([
    history.change((before) =>
      answers.reduce((all, { id, outcome }) => recordAnswerEvent(all, id, outcome, now.getTime()), before),
    ),
    schedule.change((before) =>
      answers.reduce((all, { id, outcome }) => recordReview(all, id, outcome === 'correct', now), before),
    ),
  ]);
}

/** Applies an action to a quiz, and records the answers that it makes final. */
export async function dispatchQuizAction(
  stores: StudyStores,
  kind: QuizKind,
  action: QuizAction,
): Promise<void> {
  const before = stores[kind].get();
  if (before === null) return;
  const after = applyQuizAction(before, action);
  const graded = gradeQuiz(after, stores.items).slice(
    countGradedQuestions(before),
    countGradedQuestions(after),
  );
  await Promise.all([recordAnswers(stores, graded), stores[kind].change(() => after)]);
}
