import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { Plugin, ViteDevServer } from 'vite';
import { LineCounter, parseDocument } from 'yaml';
import { decodeText } from '../../src/files/decode-text.ts';
import { type ChapterId, chapters, defaultChapter } from '../../src/levels/chapters.ts';
import type { CourseMetadata } from '../../src/levels/course-metadata.ts';
import { importContentLoaders } from './import-content-loaders.ts';

const INDEX_MODULE = 'virtual:levels';
const LEVEL_MODULE = 'virtual:levels/';
const RESOLVED = '\0';

/** The `text.<lang>.yaml` keys that the course map shows. All other text loads with the level. */
const INDEX_TEXT_KEYS = ['title', 'summary'] as const;

/**
 * Checks and compiles the built-in levels at build time, so the browser can play them without a YAML parser
 * or validation code. `virtual:levels` is a small index that loads eagerly. Each level is a separate chunk.
 */
export function levelsPlugin(options: { readonly root: string }): Plugin {
  const levelsRoot = join(options.root, 'levels');
  return {
    name: 'cluster-room-levels',
    // The filters prevent the bundler from calling these hooks for thousands of unrelated modules.
    resolveId: {
      filter: { id: /^virtual:levels(?:\/|$)/ },
      handler: (id) => RESOLVED + id,
    },
    load: {
      filter: { id: /^\0virtual:levels(?:\/|$)/ },
      async handler(id) {
        if (id === RESOLVED + INDEX_MODULE) return generateIndexModule(levelsRoot);
        const levelId = id.slice((RESOLVED + LEVEL_MODULE).length);
        for (const file of levelFiles(levelsRoot, levelId)) this.addWatchFile(file);
        const { compileLevelToJson: compiledText } = await importContentLoaders(options.root);
        return generateLevelModule(compiledText(join(levelsRoot, levelId)));
      },
    },
    configureServer(server) {
      reloadOnLevelChange(server, levelsRoot);
    },
  };
}

/** Returns the sorted IDs (folder names) of the built-in levels. Skips folders without `level.yaml`. */
export function listLevelIds(levelsRoot: string): readonly string[] {
  if (!existsSync(levelsRoot)) return [];
  return readdirSync(levelsRoot, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && existsSync(join(levelsRoot, entry.name, 'level.yaml')))
    .map((entry) => entry.name)
    .sort();
}

/** Generates the source code of `virtual:levels`. */
export function generateIndexModule(levelsRoot: string): string {
  const ids = listLevelIds(levelsRoot);
  const index = ids.map((id) => {
    const level = readYaml(join(levelsRoot, id, 'level.yaml'));
    return { id, chapter: chapterOf(level), course: courseOf(level), text: indexTexts(levelsRoot, id) };
  });
  const loaders = ids.map(
    (id) => `  ${JSON.stringify(id)}: () => import(${JSON.stringify(LEVEL_MODULE + id)}),`,
  );
  return [
    `export const chapters = ${JSON.stringify(chapters)};`,
    `export const levelIndex = ${JSON.stringify(index)};`,
    'const loaders = {',
    '  __proto__: null,',
    ...loaders,
    '};',
    'export async function loadLevel(id) {',
    '  const load = loaders[id];',
    '  if (!load) throw new Error("Unknown level " + JSON.stringify(id));',
    '  return (await load()).level;',
    '}',
  ].join('\n');
}

/** Generates the source code of a level's module from its JSON. */
export function generateLevelModule(json: string): string {
  // Browsers parse a JSON string faster than the equivalent object literal.
  return `export const level = JSON.parse(${JSON.stringify(json)});`;
}

function levelFiles(levelsRoot: string, id: string): readonly string[] {
  return [join(levelsRoot, id), join(levelsRoot, 'presets')].filter(existsSync).flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => name.endsWith('.yaml'))
      .map((name) => join(folder, name)),
  );
}

function levelTexts(folder: string): Record<string, unknown> {
  const texts: Record<string, unknown> = {};
  for (const name of readdirSync(folder).sort()) {
    const language = /^text\.([A-Za-z-]+)\.yaml$/.exec(name)?.[1];
    if (language !== undefined) texts[language] = readYaml(join(folder, name));
  }
  return texts;
}

function indexTexts(levelsRoot: string, id: string): Record<string, Record<string, unknown>> {
  const index: Record<string, Record<string, unknown>> = {};
  for (const [language, text] of Object.entries(levelTexts(join(levelsRoot, id)))) {
    const picked: Record<string, unknown> = {};
    for (const key of INDEX_TEXT_KEYS) {
      const value = (text as Record<string, unknown> | null)?.[key];
      if (value !== undefined) picked[key] = value;
    }
    index[language] = picked;
  }
  return index;
}

/** Returns the level's chapter or the default. An unknown chapter is reported when the level is compiled. */
function chapterOf(level: unknown): ChapterId {
  const named = (level as { readonly chapter?: unknown } | null)?.chapter;
  return chapters.find((chapter) => chapter === named) ?? defaultChapter;
}

/** Returns the level's course map metadata, or null. Errors in it are reported when the level is compiled. */
function courseOf(level: unknown): CourseMetadata | null {
  const { course } = (level ?? {}) as { readonly course?: Partial<CourseMetadata> };
  return course === undefined ? null : ({ buildsOn: [], ...course } as CourseMetadata);
}

/** Reads a file in any supported encoding. Decoding errors are reported when the level is compiled. */
function readText(file: string): string {
  const text = decodeText(readFileSync(file));
  return text.ok ? text.value.replace(/\r\n?/g, '\n') : '';
}

/**
 * Parses a YAML file strictly. Throws with the file, line and column, so that a broken level fails the build.
 */
function readYaml(file: string): unknown {
  if (!existsSync(file)) return undefined;
  const lineCounter = new LineCounter();
  const document = parseDocument(readText(file), { lineCounter, uniqueKeys: true });
  const problem = document.errors[0];
  if (problem !== undefined) {
    const { line, col } = lineCounter.linePos(problem.pos[0]);
    const shown = relative(process.cwd(), file).split(sep).join('/');
    throw new Error(`${shown}:${line}:${col}: ${problem.message}`);
  }
  return document.toJS();
}

function reloadOnLevelChange(server: ViteDevServer, levelsRoot: string): void {
  server.watcher.add(levelsRoot);
  server.watcher.on('all', (_event, path) => {
    if (!path.startsWith(levelsRoot + sep) || !path.endsWith('.yaml')) return;
    for (const module of server.moduleGraph.idToModuleMap.values()) {
      if (module.id?.startsWith(RESOLVED + INDEX_MODULE)) server.moduleGraph.invalidateModule(module);
    }
    server.ws.send({ type: 'full-reload' });
  });
}
