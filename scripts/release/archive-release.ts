import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { runThere, withCommit } from './check-out.ts';

/** The module of a release; `src/released/released-rules.ts` has its type. */
const MODULE = `
import { openSave } from '#session';
import levels from './kept-levels.json';

const known = new Map(levels.map((level) => [level.id, level]));

export function liveThrough(save) {
  const opened = openSave(save, (id) => known.get(id) ?? null);
  if (!opened.ok) return opened;
  const session = opened.value;
  const { world } = session.frame();
  const report = world.goal.outcome === 'running' ? null : session.report();
  return { ok: true, value: { level: session.level, world, report } };
}
`;

/** Prints the built-in levels as the players of that release got them. */
const LEVELS = `
import { existsSync, readdirSync } from 'node:fs';
import { compiledText } from './src/cli/compiled-text.ts';

const ids = readdirSync('levels').filter((id) => existsSync('levels/' + id + '/level.yaml')).sort();
console.log('[' + ids.map((id) => compiledText('levels/' + id)).join(',') + ']');
`;

/** Engine and levels of a commit as one module, which lives through the saves of that release. */
async function keepRules(folder: string): Promise<string> {
  writeFileSync(join(folder, 'kept-levels.json'), runThere(folder, LEVELS));
  writeFileSync(join(folder, 'kept-rules.js'), MODULE);
  const bundles = await build({
    root: folder,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    build: {
      lib: { entry: join(folder, 'kept-rules.js'), formats: ['es'] },
      write: false,
      target: 'es2023',
      rolldownOptions: { output: { minify: true } },
    },
  });
  const [bundle] = [bundles].flat();
  const chunk = bundle !== undefined && 'output' in bundle ? bundle.output[0] : undefined;
  if (chunk?.type !== 'chunk') throw new Error('The build gave no module');
  return chunk.code;
}

const [commit, file] = process.argv.slice(2);
if (commit === undefined || file === undefined) {
  console.error('Usage: npx tsx scripts/release/keep-rules.ts COMMIT FILE.js');
  process.exitCode = 2;
} else writeFileSync(file, await withCommit(commit, keepRules));
