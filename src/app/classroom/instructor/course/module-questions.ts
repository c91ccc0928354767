import { stock } from 'virtual:items';
import { mapValues } from '#kernel';
import { findModule } from '../../../platform/progress/course-order.ts';
import { isTaughtInModule } from '../../../study/practice/module-questions.ts';
import { questionRoute } from '../../../study/practice/question-route.ts';

/** Lists the built-in questions that a quiz on a module can ask. A quiz has no case studies. */
export function listModuleQuestions(moduleId: string) {
  const module = findModule(moduleId);
  if (module === undefined) return [];
  return stock.items
    .filter((item) => item.study === undefined && isTaughtInModule(item, module))
    .map(({ id, text }) => ({
      id,
      titles: mapValues(text, ({ question }) => question),
      preview: questionRoute({ id, seed: null, answer: [], scope: null }),
    }));
}
