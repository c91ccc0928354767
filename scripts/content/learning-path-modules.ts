import { join } from 'node:path';
import type { LearningModule } from '../../src/courseware/learning-path/module-schema.ts';
import { estimateIntroductionMinutes } from '../../src/courseware/learning-path/read-modules.ts';
import { productRoot } from '../../src/courseware/product-root.ts';
import { readYamlFile } from '../../src/courseware/yaml-source.ts';
import { exportJson, lazyModules, type Modules } from './modules.ts';

interface PlanFile {
  readonly activities: readonly {
    readonly lab: string;
    readonly minutes: number;
    readonly introduction?: string;
    readonly breakBefore?: number;
  }[];
}

/** Reads the step IDs and the duration of each part of the core course. */
function readCoreCourse(modules: readonly LearningModule[]) {
  const { activities } = readYamlFile(join(productRoot, 'courses/core.yaml'), 'mixed').value as PlanFile;
  const parts: { minutes: number; steps: readonly string[] }[] = [];
  for (const [index, { lab, minutes, introduction, breakBefore }] of activities.entries()) {
    const part = (breakBefore === undefined && parts.pop()) || { minutes: 0, steps: [] };
    const module = modules.find(({ id }) => id === introduction);
    const steps = module === undefined ? [lab] : [`${module.id}/introduction`, lab];
    parts.push({
      minutes: part.minutes + minutes + (module === undefined ? 0 : estimateIntroductionMinutes(module)),
      // A newcomer plays the first failover, and then reads the introduction that explains it.
      steps: [...part.steps, ...(index === 0 ? steps.toReversed() : steps)],
    });
  }
  return parts;
}

/** Compiles the learning path into an index for the course map, and one download for each module's screens. */
export function compileLearningPath(modules: readonly LearningModule[]): Modules {
  const index = modules.map((module, place) => ({
    id: module.id,
    number: place + 1,
    title: module.title,
    labs: module.labs,
    optionalLabs: module.optionalLabs,
    extraLabs: module.extraLabs,
    track: module.track,
    standalone: module.standalone,
    introductionMinutes: estimateIntroductionMinutes(module),
    checkLength: module.check.length,
  }));
  const pages = Object.fromEntries(modules.map(({ id, practice }) => [id, practice]));
  const path = lazyModules(
    'virtual:learning-path',
    'loadModule',
    modules.map((module) => [module.id, module]),
    [exportJson('moduleIndex', index), exportJson('coreCourse', readCoreCourse(modules))],
  );
  return { ...path, 'virtual:learning-path/practice-pages': exportJson('practicePagesByModule', pages) };
}
