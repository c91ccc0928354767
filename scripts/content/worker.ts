// Compiles one part of the built-in content, and sends its modules to the parent thread.
import { parentPort, workerData } from 'node:worker_threads';
import { readLearningModules } from '../../src/courseware/learning-path/read-modules.ts';
import { loadLevelOrThrow } from '../../src/courseware/level-json.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { compileLearningPath } from './learning-path-modules.ts';
import { compileLevelModules } from './level-modules.ts';
import type { Modules } from './modules.ts';
import { compileQuestionModules } from './question-modules.ts';
import { compileSummaryModules } from './summary-modules.ts';

function compileCourse(): Modules {
  const levels = listBuiltInLevelIds().map(loadLevelOrThrow);
  const modules = readLearningModules();
  return {
    ...compileLevelModules(levels),
    ...compileLearningPath(modules),
    ...compileSummaryModules(levels, modules),
  };
}

function compileQuestions(): Modules {
  // The question bank lists the levels. The other thread compiles them in order, so starting from the last one
  // divides that work between the threads, which share the cache.
  for (const id of listBuiltInLevelIds().toReversed()) loadLevelOrThrow(id);
  return compileQuestionModules();
}

const compilers = { levels: compileCourse, questions: compileQuestions };

export type ContentPart = keyof typeof compilers;

// The YAML parser reads `process.env` for every token, which is much faster if it is a plain object.
process.env = { ...process.env };
parentPort?.postMessage(compilers[workerData as ContentPart]());
