import { type ExamResult, isPerformanceTask } from '#exam';
import { type CrossTabStore, openCrossTabStore } from '../store/cross-tab-store.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';

export const SOLVED_TASKS_KEY = 'performance-tasks';

export const parseTaskIds = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.filter((id) => typeof id === 'string') : [];

/** Opens the IDs of the performance tasks that the trainee has solved in practice or in an exam. */
export const openSolvedTasks = (storage: KeyValueStore): Promise<CrossTabStore<readonly string[]>> =>
  openCrossTabStore(storage, SOLVED_TASKS_KEY, parseTaskIds);

/** Marks the performance tasks that earned full credit in an exam as solved. */
export async function recordSolvedExamTasks(
  storage: KeyValueStore,
  { rooms: grades }: Pick<ExamResult, 'rooms'>,
): Promise<void> {
  const ids = Object.keys(grades).filter((id) => isPerformanceTask(id) && grades[id] === 100);
  if (ids.length === 0) return;
  const solved = await openSolvedTasks(storage);
  await solved.change((before) => [...new Set([...before, ...ids])]);
}
