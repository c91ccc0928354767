import { z } from 'zod';
import type { Answer } from '#exam';

const feedbackSchema = z.enum(['each', 'end']);

const quizSchema = z
  .object({
    /** Determines the order of the options. */
    seed: z.int().min(0).max(0xffff_ffff),
    /** Whether the answer key is shown after each question or at the end. */
    feedback: feedbackSchema,
    /** A submitted question with an empty answer was skipped. `isExpanded` applies to the review. */
    questions: z.array(z.object({ id: z.string(), answer: z.array(z.string()), isExpanded: z.boolean() })),
    current: z.int().min(0),
    /** The number of submitted questions. Questions are submitted in order. */
    submitted: z.int().min(0),
    isFinished: z.boolean(),
  })
  .refine(({ questions, current, submitted }) => current < questions.length && current <= submitted);

const settingsSchema = z.object({
  /** Null selects all objectives. */
  objectives: z.array(z.string()).nullable().catch(null),
  filter: z.enum(['all', 'unseen', 'missed']).catch('all'),
  length: z.int().min(1).catch(10),
  feedback: feedbackSchema.catch('each'),
});

/** A placement test or a custom quiz. Neither is an exam attempt. */
export type Quiz = z.output<typeof quizSchema>;
export type QuizSettings = z.output<typeof settingsSchema>;

export const QUIZ_KEYS = { placement: 'study:placement', quiz: 'study:quiz' } as const;

export type QuizKind = keyof typeof QUIZ_KEYS;

export type QuizAction =
  | { readonly act: 'choose'; readonly answer: Answer }
  | { readonly act: 'expand'; readonly ids: readonly string[]; readonly isExpanded: boolean }
  | { readonly act: 'submit' | 'skip' | 'next' | 'back' | 'finish' };

/** Parses a stored or imported quiz. Returns null if it is missing or invalid. */
export const parseQuiz = (value: unknown): Quiz | null => quizSchema.safeParse(value).data ?? null;

const assessmentsSchema = z.object({ pretest: quizSchema, posttest: quizSchema.optional() });

/** A solo learner's pretest and posttest. They are stored together because they must use different forms. */
export type SoloAssessments = z.output<typeof assessmentsSchema>;

export const ASSESSMENTS_KEY = 'study:assessments';

export const parseAssessments = (value: unknown): SoloAssessments | null =>
  assessmentsSchema.safeParse(value).data ?? null;

export const parseQuizSettings = (value: unknown): QuizSettings =>
  settingsSchema.safeParse(value).data ?? settingsSchema.parse({});

export const createQuiz = (ids: readonly string[], feedback: Quiz['feedback'], seed: number): Quiz => ({
  seed,
  feedback,
  questions: ids.map((id) => ({ id, answer: [], isExpanded: false })),
  current: 0,
  submitted: 0,
  isFinished: false,
});

/** Removes the questions that have been retired since the quiz started. Returns null if none remain. */
export function keepActiveQuestions(quiz: Quiz, isActive: (id: string) => boolean): Quiz | null {
  const activeBefore = (end: number) => quiz.questions.slice(0, end).filter(({ id }) => isActive(id));
  const questions = activeBefore(quiz.questions.length);
  if (questions.length === 0) return null;
  const current = Math.min(activeBefore(quiz.current).length, questions.length - 1);
  return { ...quiz, questions, current, submitted: activeBefore(quiz.submitted).length };
}

/** Returns the number of leading questions whose answers are final and whose keys can be displayed. */
export function countGradedQuestions({ isFinished, feedback, questions, submitted }: Quiz): number {
  if (isFinished) return questions.length;
  return feedback === 'each' ? submitted : 0;
}

/** Returns the number of leading questions that have been displayed. */
export const countDisplayedQuestions = ({ feedback, current, submitted, questions }: Quiz): number =>
  Math.min(questions.length, (feedback === 'each' ? current : submitted) + 1);

/** Returns the quiz after an action. An action that does not apply is ignored. */
export function applyQuizAction(quiz: Quiz, action: QuizAction): Quiz {
  if (action.act === 'expand') {
    const { ids, isExpanded } = action;
    return { ...quiz, questions: quiz.questions.map((q) => (ids.includes(q.id) ? { ...q, isExpanded } : q)) };
  }
  if (quiz.isFinished) return quiz;
  if (action.act === 'finish') return finish(quiz);
  if (quiz.current < countGradedQuestions(quiz)) return action.act === 'next' ? advance(quiz) : quiz;
  if (action.act === 'choose') return withAnswer(quiz, action.answer);
  if (action.act === 'back')
    return quiz.feedback === 'end' ? { ...quiz, current: Math.max(0, quiz.current - 1) } : quiz;
  if (action.act === 'next') return quiz;
  const answered = action.act === 'skip' ? withAnswer(quiz, []) : quiz;
  const submitted = { ...answered, submitted: Math.max(quiz.submitted, quiz.current + 1) };
  return quiz.feedback === 'end' ? advance(submitted) : submitted;
}

const withAnswer = (quiz: Quiz, answer: Answer): Quiz => ({
  ...quiz,
  questions: quiz.questions.map((q, index) => (index === quiz.current ? { ...q, answer: [...answer] } : q)),
});

const advance = (quiz: Quiz): Quiz =>
  quiz.current + 1 < quiz.questions.length ? { ...quiz, current: quiz.current + 1 } : finish(quiz);

/** Grades every displayed question, so that ending a quiz is not a way to avoid a difficult one. */
function finish(quiz: Quiz): Quiz {
  const questions = quiz.questions.slice(0, countDisplayedQuestions(quiz));
  return { ...quiz, questions, submitted: questions.length, isFinished: true };
}
