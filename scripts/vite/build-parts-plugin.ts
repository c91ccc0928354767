import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { getTranslationPart } from '../../src/i18n/translation-parts.ts';
import { BUILD_PARTS_FILE, type BuildPart, type BuildParts } from '../../src/lms/build-parts.ts';
import { type Chunk, ChunkGraph } from './chunk-graph.ts';

const APP = normalizePath(join(import.meta.dirname, '../../src/app/'));
const LAUNCHER = 'lms/join-lms.ts';
/** Files that no module imports, but that every package needs. */
const PUBLIC_FILES = ['audio/sprite.wav', 'icon.svg', 'third-party-licenses.txt'];

/** A part, or `none` for what no package includes. */
type Owner = BuildPart | 'none';

/**
 * The files and folders of `src/app` that the game imports on demand only where a part is available. The first match
 * applies. Every other lazy import belongs to the code that contains it.
 */
const LAZY_PATHS: readonly (readonly [path: string, owner: Owner])[] = [
  ['classroom/', 'none'],
  ['editor/', 'none'],
  ['game/custom-levels/create-level.ts', 'none'],
  ['sandbox/lab/', 'none'],
  ['challenge/', 'challenges'],
  ['game/design-scores/', 'challenges'],
  ['game/custom-levels/', 'custom-levels'],
  ['handbook/handbook-screen.tsx', 'section/handbook'],
  ['lms/load-interactions.ts', 'section/practice'],
  ['platform/progress/taught-questions.ts', 'section/practice'],
  ['sandbox/', 'section/sandbox'],
  ['study/exam/exams-screen.tsx', 'section/exams'],
  ['study/exercises/', 'section/try'],
  ['study/learn/', 'section/learn'],
  ['study/practice/practice-screen.tsx', 'section/practice'],
  ['year/', 'none'],
];

/** Returns the part that a lazily imported module belongs to, unless it belongs to its importer. */
function findOwner(id: string): Owner | undefined {
  const [, source, key = ''] = /^\0virtual:([\w-]+)\/(.+)$/.exec(id) ?? [];
  if (source === 'levels' || source === 'performance-tasks') return `level/${key}`;
  if (source === 'learning-path') return `module/${key}`;
  // A custom level can use the presets. The files of the built-in levels are only the editor's templates.
  if (source === 'level-files') return key === 'presets' ? 'custom-levels' : 'none';
  const [, namespace = ''] = /\/locales\/\w+\/([\w-]+)\.json$/.exec(normalizePath(id)) ?? [];
  if (getTranslationPart(namespace) === 'instructor') return 'none';
  return LAZY_PATHS.find(([path]) => normalizePath(id).startsWith(APP + path))?.[1];
}

function describeParts(graph: ChunkGraph, files: readonly string[], page: string): BuildParts {
  const lazyIds = [...new Set(graph.chunks.flatMap(({ lazyModules }) => lazyModules))];
  const owners = new Map(lazyIds.map((id) => [id, findOwner(id)]));
  for (const [path] of LAZY_PATHS)
    if (!lazyIds.some((id) => normalizePath(id).startsWith(APP + path)))
      throw new Error(
        `Nothing imports src/app/${path} on demand. Update LAZY_PATHS in build-parts-plugin.ts.`,
      );
  const listFiles = (chunks: readonly Chunk[]) => {
    const reachable = graph.listReachableFiles(chunks, (id) => owners.get(id) === undefined);
    return files.filter((name) => reachable.has(name));
  };
  const entries = graph.chunks.filter(({ isEntry }) => isEntry);
  const launcher = entries.find(
    ({ facadeModuleId }) => normalizePath(facadeModuleId ?? '') === APP + LAUNCHER,
  );
  if (launcher === undefined) throw new Error(`src/app/${LAUNCHER} is not an entry point of the build.`);
  const linked = files.filter((name) => page.includes(name));
  const core = [...new Set([...linked, ...listFiles(entries), ...PUBLIC_FILES])];
  const parts: Partial<Record<BuildPart, readonly string[]>> = {};
  for (const owner of new Set(owners.values())) {
    if (owner === undefined || owner === 'none') continue;
    const chunks = lazyIds.filter((id) => owners.get(id) === owner).flatMap((id) => graph.findChunks(id));
    parts[owner] = listFiles(chunks).filter((file) => !core.includes(file));
  }
  return { launcher: launcher.fileName, core, parts };
}

/** Writes the `BuildParts`, from which the `scorm` command selects the files of a package. */
export function buildPartsPlugin(): Plugin {
  let graph: ChunkGraph;
  return {
    name: 'build-parts',
    apply: 'build',
    // Vite later removes the chunks that contain only styles, and with them the links to those styles.
    generateBundle: {
      order: 'pre',
      handler(_options, bundle) {
        graph = new ChunkGraph(bundle, this);
      },
    },
    writeBundle({ dir = '' }, bundle) {
      // Every supported browser prefers a font's WOFF2 file.
      const files = Object.keys(bundle).filter((name) => !name.endsWith('.woff'));
      const page = readFileSync(join(dir, 'index.html'), 'utf8');
      writeFileSync(join(dir, BUILD_PARTS_FILE), JSON.stringify(describeParts(graph, files, page)));
    },
  };
}
