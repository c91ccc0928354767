// Usage: tsx scripts/build.ts [game] [program]
// Builds the game (the default) or the packaged program, unless the last build is up to date and intact.
// Progress goes to stderr, because stdout belongs to npm.
import { join } from 'node:path';
import { readCacheFile, writeCacheFile } from '../src/courseware/cache/cache-file.ts';
import { hashFiles } from '../src/courseware/cache/hash-files.ts';
import { productRoot } from '../src/courseware/product-root.ts';

/** The outputs of each target. The packaged program reads the built-in content from the cache. */
const OUTPUTS = { game: ['dist'], program: ['program', '.cache/content'] };
type Target = keyof typeof OUTPUTS;

const inputHash = hashFiles(productRoot, [
  ...['src', 'scripts', 'public', 'levels', 'learning-path', 'items', 'exams'],
  ...[
    'index.html',
    'vite.config.ts',
    'tsconfig.json',
    'tsconfig.base.json',
    'package.json',
    'package-lock.json',
  ],
]);
const recordOf = (target: Target) => join(productRoot, '.cache/build', target);
const hashOutput = (target: Target) => hashFiles(productRoot, OUTPUTS[target]);
const report = (text: string) =>
  console.error(`[${(performance.now() / 1000).toFixed(1).padStart(5)} s] ${text}`);

async function buildTargets(targets: readonly Target[]): Promise<void> {
  report(`Building the ${targets.join(' and the ')}. The result is reused until a file changes.`);
  process.env['NODE_ENV'] = 'production';
  // Vite loads only now, so that an up-to-date build starts immediately.
  const { build } = await import('vite');
  const { CONTENT_PARTS, createContentCompiler } = await import('./content/compile-content.ts');
  const compile = createContentCompiler();
  const loadConfig = {
    game: async () => (await import('../vite.config.ts')).createGameConfig(compile),
    program: async () => (await import('./vite/program.config.ts')).default,
  };
  await Promise.all([
    ...CONTENT_PARTS.map((part) => compile(part).then(() => report(`Compiled the ${part}.`))),
    ...targets.map(async (target) => {
      await build({ ...(await loadConfig[target]()), configFile: false, logLevel: 'warn' });
      report(`Bundled the ${target}.`);
    }),
  ]);
  for (const target of targets) writeCacheFile(recordOf(target), inputHash, hashOutput(target));
}

const names = process.argv.length > 2 ? process.argv.slice(2) : ['game'];
const requested = names.filter((name): name is Target => Object.hasOwn(OUTPUTS, name));
if (requested.length < names.length) throw new Error('Usage: tsx scripts/build.ts [game] [program]');
const outdated = requested.filter(
  (target) => readCacheFile(recordOf(target), inputHash) !== hashOutput(target),
);
if (outdated.length > 0)
  await buildTargets(outdated).catch((error: Error) => {
    console.error(`The build failed.\n${error.message}`);
    process.exit(1);
  });
