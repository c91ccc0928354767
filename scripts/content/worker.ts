// Compiles one part of the content and sends its modules to the parent thread.
import { parentPort, workerData } from 'node:worker_threads';
import { compileLearningPath } from './learning-path-modules.ts';
import { compileLevelModules } from './level-modules.ts';
import { compileQuestionModules } from './question-modules.ts';
import { compileSummaryModules } from './summary-modules.ts';

const compilers = {
  levels: () => ({ ...compileLevelModules(), ...compileLearningPath(), ...compileSummaryModules() }),
  questions: compileQuestionModules,
};

export type ContentPart = keyof typeof compilers;

// The YAML parser reads `process.env` for every token, which is much faster if it is a plain object.
process.env = { ...process.env };
parentPort?.postMessage(compilers[workerData as ContentPart]());
