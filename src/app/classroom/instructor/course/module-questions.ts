import { practicePagesByModule } from 'virtual:learning-path/practice-pages';
import { questionRoute } from '../../../study/practice/question-route.ts';

interface QuizQuestion {
  readonly id: string;
  readonly titles: Readonly<Record<string, string>>;
  readonly page: string;
}

/** Selects the built-in questions that a quiz on a module can ask. */
export const listModuleQuestions = (questions: readonly QuizQuestion[], moduleId: string) =>
  questions
    .filter(({ page }) => practicePagesByModule[moduleId]?.includes(page))
    .map(({ id, titles }) => ({
      id,
      titles,
      preview: questionRoute({ id, seed: null, answer: [], scope: null }),
    }));
