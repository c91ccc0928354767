import { join } from 'node:path';
import type { LearningModule } from '../../src/courseware/learning-path/module-schema.ts';
import { estimateIntroductionMinutes } from '../../src/courseware/learning-path/read-modules.ts';
import { productRoot } from '../../src/courseware/product-root.ts';
import { readYamlFile } from '../../src/courseware/yaml-source.ts';
import { exportJson, lazyModules, type Modules } from './modules.ts';

interface PlanFile {
  readonly title: Readonly<Record<string, string>>;
  readonly activities: readonly { readonly lab?: string }[];
}

/** Reads the title and labs of the course plan that the title page offers to solo learners. */
function readShortCourse() {
  const file = readYamlFile(join(productRoot, 'courses/ninety-minutes.yaml'), 'mixed');
  const { title, activities } = file.value as PlanFile;
  return { title, labs: activities.flatMap(({ lab }) => lab ?? []) };
}

/** Compiles the learning path into an index for the course map, and one download for each module's screens. */
export function compileLearningPath(modules: readonly LearningModule[]): Modules {
  const index = modules.map((module, place) => ({
    id: module.id,
    number: place + 1,
    title: module.title,
    labs: module.labs,
    optionalLabs: module.optionalLabs,
    standalone: module.standalone,
    introductionMinutes: estimateIntroductionMinutes(module),
    checkLength: module.check.length,
  }));
  const pages = Object.fromEntries(modules.map(({ id, handbook }) => [id, handbook]));
  const path = lazyModules(
    'virtual:learning-path',
    'loadModule',
    modules.map((module) => [module.id, module]),
    [exportJson('moduleIndex', index), exportJson('shortCourse', readShortCourse())],
  );
  return { ...path, 'virtual:learning-path/handbook-pages': exportJson('handbookPagesByModule', pages) };
}
