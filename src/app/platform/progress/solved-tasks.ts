import { type CrossTabStore, openCrossTabStore } from '../store/cross-tab-store.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';

export const SOLVED_TASKS_KEY = 'performance-tasks';

export const parseTaskIds = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.filter((id) => typeof id === 'string') : [];

/** Opens the IDs of the performance tasks that the trainee has solved in practice. */
export const openSolvedTasks = (storage: KeyValueStore): Promise<CrossTabStore<readonly string[]>> =>
  openCrossTabStore(storage, SOLVED_TASKS_KEY, parseTaskIds);
