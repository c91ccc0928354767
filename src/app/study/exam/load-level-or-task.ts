import { loadLevel } from 'virtual:levels';
import { loadTask } from 'virtual:performance-tasks';
import { isPerformanceTask } from '#exam';

/** Loads the built-in level that a lab or performance task runs. */
export const loadLevelOrTask = (id: string) => (isPerformanceTask(id) ? loadTask(id) : loadLevel(id));
