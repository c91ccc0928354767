import { readFactCitations } from '../../src/courseware/questions/read-fact-citations.ts';
import { readCompiledQuestions } from '../../src/courseware/questions/read-question-bank.ts';
import { exportJson, type Modules } from './modules.ts';

/** Compiles the questions. The modules are separate so that each loads only when it is needed. */
export function compileQuestionModules(): Modules {
  const { bank, retired, simulations } = readCompiledQuestions();
  return {
    'virtual:items': exportJson('stock', bank),
    'virtual:retired-items': exportJson('retired', retired),
    'virtual:rooms': exportJson('rooms', simulations),
    'virtual:facts': exportJson('facts', readFactCitations()),
  };
}
