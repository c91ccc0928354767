import {
  type Assessment,
  type ExamQuestion,
  getFormOfSeed,
  getOtherForm,
  gradeForm,
  selectFormQuestions,
  type TestResults,
  toFormSeed,
} from '#exam';
import { shuffled } from '#kernel';
import {
  applyQuizAction,
  createQuiz,
  type Quiz,
  type QuizAction,
  type SoloAssessments,
} from '../../platform/progress/quiz.ts';

function createFormQuiz(items: readonly ExamQuestion[], seed: number): Quiz {
  const ids = selectFormQuestions(items, seed).map(({ id }) => id);
  return createQuiz(shuffled(ids, seed, 'questions'), 'end', seed);
}

/** Starts the pretest with the form that the seed selects, or the posttest with the other form. */
export function startNextTest(
  tests: SoloAssessments | null,
  items: readonly ExamQuestion[],
  seed: number,
): SoloAssessments {
  if (tests === null) return { pretest: createFormQuiz(items, seed) };
  if (!tests.pretest.isFinished || tests.posttest !== undefined) return tests;
  const form = getOtherForm(getFormOfSeed(tests.pretest.seed));
  return { ...tests, posttest: createFormQuiz(items, toFormSeed(seed, form)) };
}

export function applyTestAction(
  tests: SoloAssessments | null,
  assessment: Assessment,
  action: QuizAction,
): SoloAssessments | null {
  const quiz = tests?.[assessment];
  return tests === null || quiz === undefined
    ? tests
    : { ...tests, [assessment]: applyQuizAction(quiz, action) };
}

export function gradeTests(
  { pretest, posttest }: SoloAssessments,
  items: readonly ExamQuestion[],
): TestResults {
  const grade = (quiz: Quiz | undefined) => (quiz?.isFinished ? gradeForm(quiz.questions, items) : null);
  return { pretest: grade(pretest), posttest: grade(posttest) };
}
