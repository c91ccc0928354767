import type { CourseCatalog, PlannedQuiz, QuizSelection } from '#classroom';
import {
  type Assessment,
  type Exam,
  type ExamQuestion,
  PASS_SCORE,
  type ParallelForms,
  QUIZ_EXAM_ID,
  type QuestionBank,
} from '#exam';
import { mapValues } from '#kernel';
import type { ExamSource } from '../exam/exam-content.ts';
import { HttpError } from '../http/requests.ts';

/** An exam source that can also complete a question bank that it did not build. */
export interface QuizSource extends ExamSource {
  /** Renders the text exhibits of the questions that one of the bank's exams can draw. */
  withExhibits?(bank: QuestionBank, examId: string): QuestionBank;
  getParallelForms?(): ParallelForms;
}

const PASS_SHARE = 0.65;

/** Returns every exam objective with its questions, except those that need their case study. */
function listTopics(source: ExamSource) {
  const builtInIds = new Set(source.getQuestionBank('').items.map(({ id }) => id));
  const { objectives, items } = source.getQuestionBank(QUIZ_EXAM_ID);
  return objectives.map((objective) => {
    const all = items.filter((item) => item.objective === objective.id && item.study === undefined);
    const builtIn = all.filter(({ id }) => builtInIds.has(id));
    return { objective, all, builtIn, custom: all.filter(({ id }) => !builtInIds.has(id)) };
  });
}

const getStems = ({ text }: ExamQuestion) => mapValues(text, ({ question }) => question);

/** Lists the built-in questions that a quiz can ask, each with the handbook page that teaches it. */
export const listBuiltInQuizQuestions = (source: ExamSource) =>
  source
    .getQuestionBank('')
    .items.filter(({ study }) => study === undefined)
    .map((item) => ({ id: item.id, titles: getStems(item), page: item.reference?.handbook ?? '' }));

/** Describes the topics and the custom questions that an instructor can choose. */
export function describeQuizContent(source: ExamSource): Pick<CourseCatalog, 'topics' | 'customQuestions'> {
  const topics = listTopics(source);
  const describe = (item: ExamQuestion) => ({ id: item.id, topic: item.objective, titles: getStems(item) });
  return {
    topics: topics.map(({ objective: { id, text }, builtIn }) => ({
      id,
      titles: text,
      questions: builtIn.length,
    })),
    customQuestions: topics.flatMap(({ custom }) => custom.map(describe)),
  };
}

/**
 * Returns the questions that a quiz draws from, by topic. A built-in topic includes custom questions only on
 * request, because a quiz's review would reveal the keys of a custom exam.
 */
function selectPools(examSource: ExamSource, { topics, source, questionIds = [] }: QuizSelection) {
  const known = listTopics(examSource);
  const missingTopic = topics.find((id) => !known.some(({ objective }) => objective.id === id));
  if (missingTopic !== undefined) throw new HttpError(404, 'noTopic', missingTopic);
  const missing = questionIds.find((id) => !known.some(({ all }) => all.some((item) => item.id === id)));
  if (missing !== undefined) throw new HttpError(404, 'noQuestion', missing);
  return known.flatMap(({ objective, ...questions }) => {
    const bySource = questions[source ?? (questions.builtIn.length > 0 ? 'builtIn' : 'custom')];
    const chosen = topics.includes(objective.id) ? bySource : [];
    const pool = questions.all.filter((item) => chosen.includes(item) || questionIds.includes(item.id));
    return pool.length === 0 ? [] : [{ objective, pool }];
  });
}

/** Builds a question bank whose only exam is the quiz. The questions are spread evenly over the topics. */
export function buildQuizBank(source: QuizSource, planned: PlannedQuiz): QuestionBank {
  const { quiz: title, questions, assessment } = planned;
  if (assessment !== undefined) return buildAssessmentBank(source, planned, assessment);
  const pools = selectPools(source, planned);
  const objectives = pools.map(({ objective }) => objective);
  const slots = pools
    .flatMap(({ pool }) => pool.map(({ objective }, round) => ({ objective, round })))
    .sort((a, b) => a.round - b.round)
    .slice(0, questions);
  if (slots.length < questions) throw new HttpError(400, 'noQuestions', title);
  const exams = [defineQuiz(planned, objectives, slots)];
  const bank = { objectives, items: pools.flatMap(({ pool }) => pool), rooms: [], exams };
  return source.withExhibits?.(bank, QUIZ_EXAM_ID) ?? bank;
}

/** Builds the bank of a pretest or posttest. It has both forms, and each attempt asks one of them in full. */
function buildAssessmentBank(source: QuizSource, planned: PlannedQuiz, assessment: Assessment): QuestionBank {
  const forms = source.getParallelForms?.();
  if (forms === undefined) throw new HttpError(400, 'noQuestions', planned.quiz);
  const quiz = defineQuiz(
    planned,
    forms.objectives,
    forms.items.filter(({ form }) => form === 'A'),
  );
  // With this passing share, the gradebook's percentage is the share of correct answers.
  return { ...forms, rooms: [], exams: [{ ...quiz, assessment, pass: PASS_SCORE / 1000 }] };
}

/** @param slots the topic of each question to ask */
function defineQuiz(
  { quiz: title, minutes }: PlannedQuiz,
  objectives: QuestionBank['objectives'],
  slots: readonly Pick<ExamQuestion, 'objective'>[],
): Exam {
  const languages = new Set(objectives.flatMap(({ text }) => Object.keys(text)));
  const leadIn = (language: string) => objectives.flatMap(({ text }) => text[language] ?? []).join(' · ');
  return {
    id: QUIZ_EXAM_ID,
    minutes,
    pass: PASS_SHARE,
    attempts: { count: 1, waitHours: 1 },
    saveAndReturn: false,
    roomWorth: 1,
    tasks: objectives
      .map(({ id }) => ({
        objective: id,
        rooms: 0,
        items: slots.filter((one) => one.objective === id).length,
      }))
      .filter(({ items }) => items > 0),
    text: Object.fromEntries([...languages].map((language) => [language, { title, lead: leadIn(language) }])),
  };
}
