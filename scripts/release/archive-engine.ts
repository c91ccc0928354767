import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { archiveFileNames } from '../../src/released/archive-format.ts';
import { releases } from '../../src/released/releases.ts';
import { runInCheckout } from './check-out.ts';
import { sha256, writeArchiveFile, writeReleaseContent } from './write-archive.ts';

/** Implements `ArchivedEngine` with the release's own sources. */
const ENGINE_ENTRY = `
import { createSession, openSave, runScript } from '#session';
import { medalMargins as margins } from './src/domain/run/medal.ts';
import { continueSession } from './src/session/create-session.ts';

function medalCriteria(level, seed) {
  const session = createSession({ level, seed });
  runScript(session, session.level.reference, level.setup.deadlineMs + 1);
  return { margins, floorUserMs: session.report().floorUserMs };
}

export const engine = { createSession, continueSession, openSave, medalCriteria };
`;

const PRINT_CONTENT = `
import * as compiler from './src/courseware/level-json.ts';
import { listBuiltInLevelIds } from './src/courseware/load-level.ts';
import { readCompiledQuestions } from './src/courseware/questions/read-question-bank.ts';
const levels = listBuiltInLevelIds().map(compiler.loadLevelOrThrow).map(compiler.toPlayableLevel);
const { bank, retired } = readCompiledQuestions();
console.log(JSON.stringify({ levels: [...levels, ...compiler.compileTaskLevels()], questions: bank, retired }));
`;

async function bundleEngine(folder: string): Promise<string> {
  const entry = join(folder, 'archived-engine.js');
  writeFileSync(entry, ENGINE_ENTRY);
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

/** Writes the engine, levels and questions of an extracted commit to the archive, and returns their hashes. */
export async function archiveEngineAndContent(commit: string, folder: string) {
  const header = `// @generated from commit ${commit} by scripts/release/archive-release.ts. Do not edit.`;
  const { levels, ...questions } = JSON.parse(runInCheckout(folder, PRINT_CONTENT));
  const engine = `${header}\n${await bundleEngine(folder)}\n`;
  await writeReleaseContent(commit, levels, questions, releases);
  writeArchiveFile(archiveFileNames.engine(commit), engine);
  return {
    engine: sha256(engine),
    levels: sha256(JSON.stringify(levels)),
    questions: sha256(JSON.stringify(questions)),
  };
}
