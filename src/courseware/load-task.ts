import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { YamlFile } from '#authoring';
import { type ExamLab, PERFORMANCE_TASK_PREFIX } from '#exam';
import { err, type Result } from '#kernel';
import { type CompiledTask, compileTask, type LevelError, type TaskFile } from '#levels';
import { compileOnce } from './cache/content-cache.ts';
import { listYamlFiles } from './folders.ts';
import { levelsRoot } from './product-root.ts';
import { readYamlFile } from './yaml-source.ts';

const tasksRoot = join(levelsRoot, 'tasks');

const pathOf = (id: string): string => join(tasksRoot, `${id.slice(PERFORMANCE_TASK_PREFIX.length)}.yaml`);

/** Returns the sorted IDs of the performance tasks. */
export const listTaskIds = (): readonly string[] =>
  existsSync(tasksRoot)
    ? listYamlFiles(tasksRoot).map((path) => PERFORMANCE_TASK_PREFIX + basename(path, '.yaml'))
    : [];

/** Lists the performance tasks for the question bank. Errors in a task are reported when it is compiled. */
export const listExamPerformanceTasks = (): readonly ExamLab[] =>
  listTaskIds().map((level) => {
    const file = (readYamlFile(pathOf(level)).value ?? {}) as Partial<TaskFile>;
    const { objectives = [], minutes = 0, points } = file;
    return { level, objectives, minutes, ...(points && { points }) };
  });

/** Loads, checks and compiles a performance task. */
export const loadTask = (id: string): Result<CompiledTask, readonly LevelError[]> =>
  compileOnce(`tasks/${id}`, ['levels/tasks', 'levels/presets'], () => compileTaskFile(id));

function compileTaskFile(id: string): Result<CompiledTask, readonly LevelError[]> {
  const task = readYamlFile(pathOf(id));
  if (task.problems.length > 0) return err(task.problems);
  const files = new Map<string, YamlFile>();
  const read = (key: string, path: string) => {
    files.set(key, readYamlFile(path));
    return files.get(key)?.value;
  };
  const compiled = compileTask(id, {
    task: task.value,
    readEnvironment: (name) => read('level', join(tasksRoot, 'environments', `${name}.yaml`)),
    readPreset: (name) => read(`preset ${name}`, join(levelsRoot, 'presets', `${name}.yaml`)),
    locate([kind, ...path]) {
      const [key, inFile] = kind === 'preset' ? [`preset ${path[0]}`, path.slice(1)] : [String(kind), path];
      return (files.get(key) ?? task).locate(inFile);
    },
  });
  const problems = [...files.values()].flatMap((file) => file.problems);
  return problems.length > 0 ? err(problems) : compiled;
}
