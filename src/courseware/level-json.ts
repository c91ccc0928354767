import type { CompiledLevel } from '#levels';
import { formatLevelError } from './errors.ts';
import { loadLevel } from './load-level.ts';
import { listTaskIds, loadTask } from './load-task.ts';

/**
 * Compiles a level folder to the JSON that the browser loads, which omits faulty runs. If the level is
 * invalid, throws an error that lists every problem with its file, line and suggested fix.
 */
export function compileLevelToJson(folder: string): string {
  const level = loadLevel(folder);
  if (level.ok) {
    const { blunders: _, course: _course, ...playable } = level.value;
    return JSON.stringify(playable);
  }
  const { error } = level;
  if (error.kind === 'usage') throw new Error(`${error.error.message}\n  ${error.error.remedy}`);
  throw new Error(error.errors.map(formatLevelError).join('\n'));
}

/** Compiles all performance tasks to the levels that the browser loads. Throws if any task is invalid. */
export const compileTaskLevels = (): readonly CompiledLevel[] =>
  listTaskIds().map((id) => {
    const task = loadTask(id);
    if (!task.ok) throw new Error(task.error.map(formatLevelError).join('\n'));
    return task.value.level;
  });
