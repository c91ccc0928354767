import { join } from 'node:path';
import { readCacheFile, writeCacheFile } from '../src/courseware/cache/cache-file.ts';
import { hashFiles } from '../src/courseware/cache/hash-files.ts';
import { productRoot } from '../src/courseware/product-root.ts';

const INPUTS = [
  ...['src', 'scripts', 'public', 'levels', 'learning-path', 'items', 'exams', 'courses'],
  ...[
    'index.html',
    'vite.config.ts',
    'tsconfig.json',
    ...['base', 'engine', 'web', 'node'].map((project) => `tsconfig.${project}.json`),
    'package.json',
    'package-lock.json',
  ],
];

/** The outputs of each target. The packaged program reads the built-in content from the cache. */
const OUTPUTS = { game: ['dist'], program: ['program', '.cache/content'] };

export type BuildTarget = keyof typeof OUTPUTS;

export const isBuildTarget = (name: string): name is BuildTarget => Object.hasOwn(OUTPUTS, name);

export interface BuildRecords {
  /** Whether the target was built from these sources and its output is intact. */
  isUpToDate(target: BuildTarget): boolean;
  markAsBuilt(target: BuildTarget): void;
}

/** Hashes every file that a build reads. */
export const hashBuildInputs = (): string => hashFiles(productRoot, INPUTS);

/** The constant that gives `#version` its build ID. It depends on neither Git nor the time. */
export const defineBuildId = () => ({ BUNDLED_BUILD_ID: JSON.stringify(hashBuildInputs().slice(0, 8)) });

/** Opens the records of earlier builds, for the sources as they are now. */
export function openBuildRecords(): BuildRecords {
  const inputHash = hashBuildInputs();
  const recordOf = (target: BuildTarget) => join(productRoot, '.cache/build', target);
  const hashOutput = (target: BuildTarget) => hashFiles(productRoot, OUTPUTS[target]);
  return {
    isUpToDate: (target) => readCacheFile(recordOf(target), inputHash) === hashOutput(target),
    markAsBuilt: (target) => writeCacheFile(recordOf(target), inputHash, hashOutput(target)),
  };
}
