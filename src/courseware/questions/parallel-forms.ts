import { join } from 'node:path';
import { type ExamObjective, type FormName, formNames, type ParallelForms } from '#exam';
import { openCacheEntry } from '../cache/content-cache.ts';
import { readLearningModules } from '../learning-path/read-modules.ts';
import { productRoot } from '../product-root.ts';
import { toExamQuestion, unwrapOrThrow } from './read-question-bank.ts';
import { readQuestionFile } from './read-questions.ts';

export const getFormFile = (form: FormName): string =>
  join(productRoot, 'items', 'parallel-forms', `form-${form.toLowerCase()}.yaml`);

/** Lists the modules, which take the place of exam objectives in the parallel forms. */
export const listModuleObjectives = (): readonly ExamObjective[] =>
  readLearningModules().map(({ id, title }) => ({
    id,
    exam: 'Cluster Room',
    source: 'Core course',
    text: title,
  }));

/** Reads the questions of the pretest and posttest as the browser receives them. Throws if any are invalid. */
export function readParallelForms(): ParallelForms {
  const entry = openCacheEntry<ParallelForms>('parallel-forms', ['items', 'learning-path']);
  return entry.read() ?? entry.write(compileParallelForms());
}

function compileParallelForms(): ParallelForms {
  const modules = listModuleObjectives();
  const items = formNames.flatMap((form) =>
    unwrapOrThrow(readQuestionFile(getFormFile(form), modules)).map((one) => ({
      ...toExamQuestion(one),
      form,
    })),
  );
  const asked = [...new Set(items.map(({ objective }) => objective))];
  return { objectives: asked.flatMap((id) => modules.filter((module) => module.id === id)), items };
}
