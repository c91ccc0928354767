import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { decodeText } from '#files';
import type { CompiledLevel, LevelFileInput } from '#levels';
import { getLevelActivity } from '#session';
import { openCacheEntry } from '../../src/courseware/cache/content-cache.ts';
import { listYamlFiles } from '../../src/courseware/folders.ts';
import { compileTaskLevels, loadLevelOrThrow, toPlayableLevel } from '../../src/courseware/level-json.ts';
import { levelsRoot, listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { readYamlFile } from '../../src/courseware/yaml-source.ts';
import { type ChapterId, defaultChapter } from '../../src/levels/chapters.ts';
import { exportJson, lazyModules, type Modules } from './modules.ts';

type LevelText = CompiledLevel['texts'][string];

const mapTexts = <T>({ texts }: CompiledLevel, pick: (text: LevelText) => T) =>
  Object.fromEntries(Object.entries(texts).map(([language, text]) => [language, pick(text)]));

/** The chapter selects the levels of the daily challenge. It is not part of the compiled level. */
function readChapter(id: string): ChapterId {
  const entry = openCacheEntry<ChapterId>(`chapters/${id}`, [`levels/${id}/level.yaml`]);
  const read = () => readYamlFile(join(levelsRoot, id, 'level.yaml')).value as LevelFileInput;
  return entry.read() ?? entry.write(read().chapter ?? defaultChapter);
}

/** The YAML sources of a folder, which the editor offers as a template. */
function readSources(folder: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    listYamlFiles(join(levelsRoot, folder)).map((path) => {
      const text = decodeText(readFileSync(path));
      return [basename(path), text.ok ? text.value : ''];
    }),
  );
}

/**
 * Compiles the built-in levels and performance tasks, so that the browser can play them without a YAML parser
 * or validation code. Throws with the file, line and remedy if one is invalid.
 */
export function compileLevelModules(): Modules {
  const ids = listBuiltInLevelIds();
  const levels = ids.map(loadLevelOrThrow);
  const levelIndex = levels.map((level) => ({
    id: level.id,
    chapter: readChapter(level.id),
    course: level.course ?? null,
    kind: getLevelActivity(level).kind,
    ...(level.yearPlan !== undefined && { offersYear: true }),
    text: mapTexts(level, ({ title }) => ({ title })),
  }));
  const tasks = compileTaskLevels();
  const taskIndex = tasks.map((task) => ({ id: task.id, titles: mapTexts(task, ({ title }) => title) }));
  return {
    ...lazyModules(
      'virtual:levels',
      'loadLevel',
      levels.map((level) => [level.id, toPlayableLevel(level)]),
      [exportJson('levelIndex', levelIndex)],
    ),
    ...lazyModules(
      'virtual:performance-tasks',
      'loadTask',
      tasks.map((task) => [task.id, task]),
      [exportJson('taskIndex', taskIndex)],
    ),
    ...lazyModules(
      'virtual:level-files',
      'loadLevelFiles',
      ['presets', ...ids].map((folder) => [folder, readSources(folder)]),
    ),
  };
}
