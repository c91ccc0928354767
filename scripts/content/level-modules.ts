import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { decodeText } from '#files';
import type { CompiledLevel, LevelWithFaultyRuns } from '#levels';
import { getLevelActivity } from '#session';
import { listYamlFiles } from '../../src/courseware/folders.ts';
import { compileTaskLevels, toPlayableLevel } from '../../src/courseware/level-json.ts';
import { levelsRoot, readLevelListing } from '../../src/courseware/load-level.ts';
import { defaultChapter } from '../../src/levels/chapters.ts';
import { exportJson, lazyModules, type Modules } from './modules.ts';

type LevelText = CompiledLevel['texts'][string];

const mapTexts = <T>({ texts }: CompiledLevel, pick: (text: LevelText) => T) =>
  Object.fromEntries(Object.entries(texts).map(([language, text]) => [language, pick(text)]));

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
 * Provides the built-in levels and performance tasks, so that the browser can play them without a YAML parser
 * or validation code. Throws with the file, line and remedy if a task is invalid.
 */
export function compileLevelModules(levels: readonly LevelWithFaultyRuns[]): Modules {
  const levelIndex = levels.map((level) => ({
    id: level.id,
    chapter: readLevelListing(join(levelsRoot, level.id)).chapter ?? defaultChapter,
    course: level.course ?? null,
    kind: getLevelActivity(level).kind,
    ...(level.yearPlan !== undefined && { offersYear: true }),
    ...(level.isGuidedTour && { isGuidedTour: true }),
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
      ['presets', ...levels.map(({ id }) => id)].map((folder) => [folder, readSources(folder)]),
    ),
  };
}
