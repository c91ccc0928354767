// Compiles the built-in content, and sends each part's modules to the parent thread.
import { parentPort } from 'node:worker_threads';
import { readLearningModules } from '../../src/courseware/learning-path/read-modules.ts';
import { loadLevelOrThrow } from '../../src/courseware/level-json.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { compileLearningPath } from './learning-path-modules.ts';
import { compileLevelModules } from './level-modules.ts';
import type { Modules } from './modules.ts';
import { compileQuestionModules } from './question-modules.ts';
import { compileSummaryModules } from './summary-modules.ts';

export type ContentPart = 'levels' | 'questions';

export interface CompiledPart {
  readonly part: ContentPart;
  readonly modules: Modules;
}

function compileCourse(): Modules {
  const levels = listBuiltInLevelIds().map(loadLevelOrThrow);
  const modules = readLearningModules();
  return {
    ...compileLevelModules(levels),
    ...compileLearningPath(modules),
    ...compileSummaryModules(levels, modules),
  };
}

const send = (compiled: CompiledPart) => parentPort?.postMessage(compiled);

// The YAML parser reads `process.env` for every token, which is much faster if it is a plain object.
process.env = { ...process.env };
send({ part: 'levels', modules: compileCourse() });
send({ part: 'questions', modules: compileQuestionModules() });
