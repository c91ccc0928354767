import type { ExamObjective, Item } from '#exam';
import type { WrittenLevel } from '#levels';
import { pathIn } from '../folders.ts';
import { readYamlFile } from '../yaml-source.ts';
import { examRoom } from './read-exams.ts';

/** How many levels train each objective, how many of them an exam can draw, and its questions; then the gaps by name. */
export function objectiveTable(
  objectives: readonly ExamObjective[],
  items: readonly Pick<Item, 'objective'>[],
  levelFolders: readonly string[],
): readonly string[] {
  const named = {
    levels: levelFolders.flatMap(trainedIn),
    rooms: levelFolders.flatMap(examRoom).flatMap((room) => room.objectives),
    items: items.map(({ objective }) => objective),
  };
  const ids = objectives.map(({ id }) => id).toSorted();
  const width = Math.max(...ids.map((id) => id.length));
  const row = (first: string, cells: readonly (string | number)[]) =>
    first.padEnd(width) + cells.map((cell) => String(cell).padStart(8)).join('');
  const countsOf = (id: string) => Object.values(named).map((all) => all.filter((one) => one === id).length);
  const missingIn = (all: readonly string[]) => ids.filter((id) => !all.includes(id)).join(', ') || 'none';
  return [
    row('objective', Object.keys(named)),
    ...ids.map((id) => row(id, countsOf(id))),
    `Without a room: ${missingIn(named.rooms)}`,
    `Without items: ${missingIn(named.items)}`,
  ];
}

function trainedIn(folder: string): readonly string[] {
  const level = readYamlFile(pathIn(folder, 'level.yaml')).value as Partial<WrittenLevel> | null;
  return level?.certification ?? [];
}
