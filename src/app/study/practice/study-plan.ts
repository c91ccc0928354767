import { type ExamObjective, type ExamQuestion, selectCoreContent } from '#exam';
import { type AnswerGrade, getAnswerGrade } from '../../platform/progress/answer-history.ts';
import type { Quiz } from '../../platform/progress/quiz.ts';
import {
  assessObjective,
  type ObjectiveReadiness,
  type ReadinessInput,
  recommendForQuestion,
} from '../../platform/progress/readiness.ts';

export type GradedQuestion = Quiz['questions'][number] & {
  readonly item: ExamQuestion;
  readonly outcome: AnswerGrade;
};

/** The objectives whose placement question was missed, was not asked, or was answered correctly. */
export type StudyPlan = Readonly<Record<'start' | 'untested' | 'confirm', readonly ObjectiveReadiness[]>>;

export const gradeQuiz = ({ questions }: Quiz, items: readonly ExamQuestion[]): readonly GradedQuestion[] =>
  questions.flatMap((question) => {
    const item = items.find(({ id }) => id === question.id);
    return item === undefined ? [] : [{ ...question, item, outcome: getAnswerGrade(item, question.answer) }];
  });

/**
 * Groups the objectives by placement result. A missed question leads to the page and the lab for its topic.
 * Each group is in the course order of its labs.
 */
export function createStudyPlan(answers: readonly GradedQuestion[], input: ReadinessInput): StudyPlan {
  const answerTo = ({ id }: ExamObjective) => answers.find(({ item }) => item.objective === id);
  const position = ({ nextLab }: ObjectiveReadiness) =>
    nextLab === null ? input.levels.length : input.levels.findIndex(({ id }) => id === nextLab);
  const core = selectCoreContent(input.bank);
  const objectives = core.objectives
    .map((objective) => {
      const [readiness, answer] = [assessObjective(objective, input), answerTo(objective)];
      const isMissed = answer !== undefined && answer.outcome !== 'correct';
      return isMissed ? { ...readiness, ...recommendForQuestion(answer.item) } : readiness;
    })
    .sort((a, b) => position(a) - position(b));
  const withOutcome = (...outcomes: readonly (AnswerGrade | undefined)[]) =>
    objectives.filter(({ objective }) => outcomes.includes(answerTo(objective)?.outcome));
  return {
    start: withOutcome('incorrect', 'skipped'),
    untested: withOutcome(undefined),
    confirm: withOutcome('correct'),
  };
}

export const countCorrect = (answers: readonly GradedQuestion[]): number =>
  answers.filter(({ outcome }) => outcome === 'correct').length;
