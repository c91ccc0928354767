import type { ExamObjective, QuestionDefinition } from '#exam';
import type { LevelFileInput } from '#levels';
import { joinIgnoringCase } from '../folders.ts';
import { listExamPerformanceTasks } from '../load-task.ts';
import { readYamlFile } from '../yaml-source.ts';
import { readExamLabIfEligible } from './read-exams.ts';

/**
 * Formats the number of levels, labs, performance tasks and questions per exam objective, then lists the
 * objectives with gaps.
 */
export function formatObjectiveCoverageTable(
  objectives: readonly ExamObjective[],
  items: readonly Pick<QuestionDefinition, 'objective'>[],
  levelFolders: readonly string[],
): readonly string[] {
  const tasks = listExamPerformanceTasks();
  const columns = {
    levels: levelFolders.flatMap(readLevelObjectives),
    labs: levelFolders.flatMap(readExamLabIfEligible).flatMap((room) => room.objectives),
    tasks: tasks.flatMap((task) => task.objectives),
    questions: items.map(({ objective }) => objective),
  };
  const ids = objectives.map(({ id }) => id).toSorted();
  const width = Math.max(...ids.map((id) => id.length));
  const row = (first: string, cells: readonly (string | number)[]) =>
    first.padEnd(width) + cells.map((cell) => String(cell).padStart(11)).join('');
  const countsOf = (id: string) =>
    Object.values(columns).map((all) => all.filter((one) => one === id).length);
  const missingIn = (all: readonly string[]) => ids.filter((id) => !all.includes(id)).join(', ') || 'none';
  return [
    row('objective', Object.keys(columns)),
    ...ids.map((id) => row(id, countsOf(id))),
    `Performance tasks: ${tasks.length}`,
    `Objectives without a lab: ${missingIn(columns.labs)}`,
    `Objectives without questions: ${missingIn(columns.questions)}`,
  ];
}

function readLevelObjectives(folder: string): readonly string[] {
  const level = readYamlFile(joinIgnoringCase(folder, 'level.yaml')).value as Partial<LevelFileInput> | null;
  return level?.certification ?? [];
}
