import { join } from 'node:path';
import { shuffled } from '#kernel';
import { levelsRoot, listBuiltInLevelIds, readLevelListing } from '../../src/courseware/load-level.ts';
import { readParallelForms } from '../../src/courseware/questions/parallel-forms.ts';
import { readFactCitations } from '../../src/courseware/questions/read-fact-citations.ts';
import { readCompiledQuestions } from '../../src/courseware/questions/read-question-bank.ts';
import { exportJson, type Modules } from './modules.ts';

/** Reads the exam objectives of every level. The bank lists only the levels that can be exam labs. */
const readObjectivesByLevel = () =>
  Object.fromEntries(
    listBuiltInLevelIds().map((id) => [id, readLevelListing(join(levelsRoot, id)).certification ?? []]),
  );

/** Compiles the questions. The modules are separate so that each loads only when it is needed. */
export function compileQuestionModules(): Modules {
  const { bank, retired, simulations } = readCompiledQuestions();
  // Shuffling mixes the objectives, and separates the questions that test the same point.
  const questionIndex = shuffled(bank.items, 0, 'index')
    .toSorted((a, b) => Number(a.study !== undefined) - Number(b.study !== undefined))
    .flatMap(({ id, objective, reference: { handbook } = {} }) =>
      handbook === undefined ? [] : { id, objective, reference: { handbook, facts: [] } },
    );
  return {
    'virtual:question-bank': exportJson('stock', bank),
    // A page that needs only the objectives must not load the answer keys, which a class server can withhold.
    'virtual:items': `export { stock } from 'virtual:question-bank';
      ${exportJson('objectivesByLevel', readObjectivesByLevel())}`,
    'virtual:question-index': exportJson('questionIndex', questionIndex),
    'virtual:retired-items': exportJson('retired', retired),
    'virtual:parallel-forms': exportJson('forms', readParallelForms()),
    'virtual:rooms': exportJson('rooms', simulations),
    'virtual:facts': exportJson('facts', readFactCitations()),
  };
}
