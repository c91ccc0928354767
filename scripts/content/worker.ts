// Compiles one part of the content and sends its modules to the parent thread.
import { parentPort, workerData } from 'node:worker_threads';
import { compileLevelModules } from './level-modules.ts';
import { compileQuestionModules } from './question-modules.ts';
import { compileStatechartModules } from './statechart-modules.ts';

const compilers = {
  levels: compileLevelModules,
  questions: compileQuestionModules,
  statecharts: compileStatechartModules,
};

export type ContentPart = keyof typeof compilers;

parentPort?.postMessage(await compilers[workerData as ContentPart]());
