import {
  estimateIntroductionMinutes,
  readLearningModules,
} from '../../src/courseware/learning-path/read-modules.ts';
import { exportJson, lazyModules, type Modules } from './modules.ts';

/** Compiles the learning path into an index for the course map, and one download for each module's screens. */
export function compileLearningPath(): Modules {
  const modules = readLearningModules();
  const index = modules.map((module, place) => ({
    id: module.id,
    number: place + 1,
    title: module.title,
    summary: module.summary,
    labs: module.labs,
    optionalLabs: module.optionalLabs,
    introductionMinutes: estimateIntroductionMinutes(module),
    checkLength: module.check.length,
  }));
  return lazyModules(
    'virtual:learning-path',
    'loadModule',
    modules.map((module) => [module.id, module]),
    [exportJson('moduleIndex', index)],
  );
}
