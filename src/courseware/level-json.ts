import type { CompiledLevel, LevelWithFaultyRuns } from '#levels';
import { formatLevelError } from './errors.ts';
import { loadLevel } from './load-level.ts';
import { listTaskIds, loadTask } from './load-task.ts';

/** Loads a level, or throws an error that lists every problem with its file, line and suggested fix. */
export function loadLevelOrThrow(idOrFolder: string): LevelWithFaultyRuns {
  const level = loadLevel(idOrFolder);
  if (level.ok) return level.value;
  const { error } = level;
  if (error.kind === 'usage') throw new Error(`${error.error.message}\n  ${error.error.remedy}`);
  throw new Error(error.errors.map(formatLevelError).join('\n'));
}

/** Returns the level as the browser loads it, without its faulty runs and its course map data. */
export const toPlayableLevel = ({
  blunders: _,
  course: _course,
  ...level
}: LevelWithFaultyRuns): CompiledLevel => level;

/** Compiles all performance tasks to the levels that the browser loads. Throws if any task is invalid. */
export const compileTaskLevels = (): readonly CompiledLevel[] =>
  listTaskIds().map((id) => {
    const task = loadTask(id);
    if (!task.ok) throw new Error(task.error.map(formatLevelError).join('\n'));
    return task.value.level;
  });
