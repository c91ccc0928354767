import { basename, join } from 'node:path';
import { LevelErrorCollector, parseWithSchema } from '#levels';
import { openCacheEntry } from '../cache/content-cache.ts';
import { formatLevelError } from '../errors.ts';
import { listYamlFiles } from '../folders.ts';
import { productRoot } from '../product-root.ts';
import { readYamlFile } from '../yaml-source.ts';
import { type LearningModule, learningModuleSchema } from './module-schema.ts';

const FOLDER = 'learning-path';
/** A module's file name is its position on the path, followed by its ID. */
const FILE_NAME = /^\d+-(.+)\.yaml$/;

const WORDS_PER_MINUTE = 180;
/** The time to choose an answer and watch the simulation. */
const MINUTES_PER_QUESTION = 0.3;

/** Reads the modules of the learning path, in order. Throws with the file and line if one is invalid. */
export function readLearningModules(): readonly LearningModule[] {
  const entry = openCacheEntry<readonly LearningModule[]>('modules', [FOLDER]);
  return entry.read() ?? entry.write(listYamlFiles(join(productRoot, FOLDER)).map(readModule));
}

function readModule(path: string): LearningModule {
  const file = readYamlFile(path);
  const errors = new LevelErrorCollector(([, ...rest]) => file.locate(rest));
  const shape =
    file.problems.length === 0 ? parseWithSchema(learningModuleSchema, file.value, ['module'], errors) : null;
  if (shape === null) throw new Error([...file.problems, ...errors.list].map(formatLevelError).join('\n'));
  return { id: basename(path).replace(FILE_NAME, '$1'), ...shape };
}

/** Estimates the duration of an introduction from its English words and its questions. */
export function estimateIntroductionMinutes({ introduction }: LearningModule): number {
  const questions = introduction.flatMap(({ question }) => question ?? []);
  const words = [
    ...introduction.flatMap(({ title, idea }) => [title, idea]),
    ...questions.flatMap(({ text, options, explanation }) => [
      text,
      explanation,
      ...options.map((option) => option.text),
    ]),
  ].flatMap(({ en }) => en.split(' '));
  return Math.ceil(words.length / WORDS_PER_MINUTE + questions.length * MINUTES_PER_QUESTION);
}
