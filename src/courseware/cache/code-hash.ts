import { productRoot } from '../product-root.ts';
import { hashFiles } from './hash-files.ts';

/** A bundle has no sources to hash, so the bundler records the hash of the sources that it was built from. */
declare const BUNDLED_CODE_HASH: string | undefined;

/** The folders of `src` that this folder imports, directly or indirectly. A test keeps the list complete. */
export const COMPILER_FOLDERS = [
  'authoring',
  'content',
  'courseware',
  'domain',
  'exam',
  'files',
  'i18n',
  'kernel',
  'levels',
  'prompt',
  'scenarios',
  'schema',
  'session',
];

export const hashCompilerSources = (): string =>
  hashFiles(productRoot, ['package-lock.json', ...COMPILER_FOLDERS.map((folder) => `src/${folder}`)]);

/** Identifies the code that is running. It is fixed at startup, because the sources can change afterward. */
export const codeHash = typeof BUNDLED_CODE_HASH === 'string' ? BUNDLED_CODE_HASH : hashCompilerSources();
