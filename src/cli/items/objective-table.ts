import type { ExamObjective, Item } from '#exam';
import type { WrittenLevel } from '#levels';
import { pathIn } from '../folders.ts';
import { readYamlFile } from '../yaml-source.ts';
import { examRoom } from './read-exams.ts';

/**
 * Formats the number of levels, labs and questions per exam objective, then lists the objectives with gaps.
 */
export function objectiveTable(
  objectives: readonly ExamObjective[],
  items: readonly Pick<Item, 'objective'>[],
  levelFolders: readonly string[],
): readonly string[] {
  const named = {
    levels: levelFolders.flatMap(trainedIn),
    labs: levelFolders.flatMap(examRoom).flatMap((room) => room.objectives),
    questions: items.map(({ objective }) => objective),
  };
  const ids = objectives.map(({ id }) => id).toSorted();
  const width = Math.max(...ids.map((id) => id.length));
  const row = (first: string, cells: readonly (string | number)[]) =>
    first.padEnd(width) + cells.map((cell) => String(cell).padStart(11)).join('');
  const countsOf = (id: string) => Object.values(named).map((all) => all.filter((one) => one === id).length);
  const missingIn = (all: readonly string[]) => ids.filter((id) => !all.includes(id)).join(', ') || 'none';
  return [
    row('objective', Object.keys(named)),
    ...ids.map((id) => row(id, countsOf(id))),
    `Objectives without a lab: ${missingIn(named.labs)}`,
    `Objectives without questions: ${missingIn(named.questions)}`,
  ];
}

function trainedIn(folder: string): readonly string[] {
  const level = readYamlFile(pathIn(folder, 'level.yaml')).value as Partial<WrittenLevel> | null;
  return level?.certification ?? [];
}
