import { appendFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { runInCheckout, withCommit } from './check-out.ts';

const ARCHIVE_FOLDER = 'src/released/archive';

/** Implements `ArchivedEngine` with the release's own sources. */
const ENGINE_ENTRY = `
import { createSession, openSave, runScript } from '#session';
import { archivedMargins as margins } from './src/domain/run/score.ts';
import { continueSession } from './src/session/create-session.ts';

function medalCriteria(level, seed) {
  const session = createSession({ level, seed });
  runScript(session, session.level.reference, level.setup.deadlineMs + 1);
  return { margins, floorUserMs: session.report().floorUserMs };
}

export const engine = { createSession, continueSession, openSave, medalCriteria };
`;

/** Exports the medal margins. The releases up to 265d97c9 keep them in two private constants. */
const exportMargins = (folder: string): string =>
  existsSync(join(folder, 'src/domain/run/medal.ts'))
    ? "export { medalMargins as archivedMargins } from './medal.ts';"
    : 'export const archivedMargins = { percent: medalLimits, graceUserMs: grace };';

const PRINT_LEVELS = `
import * as compiler from './src/courseware/level-json.ts';
import { listBuiltInLevelIds } from './src/courseware/load-level.ts';
const levels = listBuiltInLevelIds().map(compiler.loadLevelOrThrow).map(compiler.toPlayableLevel);
console.log(JSON.stringify({ levels: [...levels, ...compiler.compileTaskLevels()] }));
`;

const PRINT_QUESTIONS = `
import { readCompiledQuestions } from './src/courseware/questions/read-question-bank.ts';
const { bank, retired } = readCompiledQuestions();
console.log(JSON.stringify({ questions: bank, retired }));
`;

async function bundleEngine(folder: string): Promise<string> {
  const entry = join(folder, 'archived-engine.js');
  writeFileSync(entry, ENGINE_ENTRY);
  appendFileSync(join(folder, 'src/domain/run/score.ts'), exportMargins(folder));
  const bundles = await build({
    root: folder,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    build: {
      lib: { entry, formats: ['es'] },
      write: false,
      target: 'es2023',
      rolldownOptions: { output: { minify: true } },
    },
  });
  const [bundle] = [bundles].flat();
  const chunk = bundle !== undefined && 'output' in bundle ? bundle.output[0] : undefined;
  if (chunk?.type !== 'chunk') throw new Error('The build produced no module');
  return chunk.code;
}

/** The type declarations of each generated module. */
const DECLARATIONS = {
  levels: `import type { CompiledLevel } from '#levels';
export const levels: CompiledLevel[];`,
  questions: `import type { QuestionBank } from '#exam';
export const questions: QuestionBank;
export const retired: QuestionBank['items'];`,
  engine: `import type { ArchivedEngine } from '../archive-types.ts';
export const engine: ArchivedEngine;`,
};

/** Converts a JSON object to a module that exports each of its fields. */
const toDataModule = (json: string): string =>
  Object.entries(JSON.parse(json))
    .map(([name, value]) => `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(value))});`)
    .join('\n');

async function archiveRelease(commit: string, folder: string): Promise<void> {
  const header = `// @generated from commit ${commit} by scripts/release/archive-release.ts. Do not edit.`;
  const write = (name: keyof typeof DECLARATIONS, code: string) => {
    const path = join(ARCHIVE_FOLDER, `${name}-${commit}`);
    writeFileSync(`${path}.js`, `${header}\n${code}\n`);
    writeFileSync(`${path}.d.ts`, `${header}\n${DECLARATIONS[name]}\n`);
  };
  mkdirSync(ARCHIVE_FOLDER, { recursive: true });
  write('levels', toDataModule(runInCheckout(folder, PRINT_LEVELS)));
  write('questions', toDataModule(runInCheckout(folder, PRINT_QUESTIONS)));
  write('engine', await bundleEngine(folder));
}

const [commit] = process.argv.slice(2);
if (commit === undefined) {
  console.error('Usage: npx tsx scripts/release/archive-release.ts COMMIT');
  process.exitCode = 2;
} else await withCommit(commit, (folder) => archiveRelease(commit, folder));
