import { stock } from 'virtual:items';
import { moduleIndex } from 'virtual:learning-path';
import { mapValues } from '#kernel';
import { isTaughtInModule } from '../../../study/practice/module-questions.ts';
import { questionRoute } from '../../../study/practice/question-route.ts';

/** Lists the built-in questions that a quiz on a module can ask. A quiz has no case studies. */
export const listModuleQuestions = (moduleId: string) =>
  moduleIndex
    .filter(({ id }) => id === moduleId)
    .flatMap((module) =>
      stock.items.filter((item) => item.study === undefined && isTaughtInModule(item, module)),
    )
    .map(({ id, text }) => ({
      id,
      titles: mapValues(text, ({ question }) => question),
      preview: questionRoute({ id, seed: null, answer: [], scope: null }),
    }));
