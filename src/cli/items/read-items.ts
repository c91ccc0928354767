import { dirname, join } from 'node:path';
import { type ExamObjective, type Item, itemsSchema, objectivesSchema, type Syllabus } from '#exam';
import { err, ok, type Result } from '#kernel';
import { checkShape, type LevelError, LevelErrors, type LevelPath, type Locate } from '#levels';
import { pathIn, yamlFilesIn } from '../folders.ts';
import { levelsRoot } from '../load-level.ts';
import { readYamlFile } from '../yaml-source.ts';

/** The question folder is next to the level folder, both in the repository and in the package. */
const root = dirname(levelsRoot);

/** The folder that contains the built-in exams and their objectives. */
export const examsRoot = join(root, 'exams');

export const OBJECTIVES = 'objectives.yaml';

/** A question and a function that returns its location in the source file. */
export interface WrittenItem {
  readonly item: Item;
  readonly locate: Locate;
}

type Read<T> = Result<T, readonly LevelError[]>;

export const builtInItems = (): readonly string[] => yamlFilesIn(join(root, 'items'));

/** Reads the exam objectives. */
export function readObjectives(folder = examsRoot): Read<readonly ExamObjective[]> {
  const read = readSyllabus(folder);
  return read.ok ? ok(read.value.objectives) : read;
}

/** Reads the exam objectives, along with the exam topics that the product does not cover. */
export function readSyllabus(folder = examsRoot): Read<Syllabus> {
  const file = readYamlFile(pathIn(folder, OBJECTIVES));
  if (file.problems.length > 0) return err(file.problems);
  const errors = new LevelErrors(([, ...path]) => file.locate(path));
  const shape = checkShape(objectivesSchema, file.value, ['objectives'], errors);
  return shape === null ? err(errors.list) : ok(shape);
}

/** Checks that a hot area question has a screen, and a control and an action for each option. */
function checkAreas({ screen, options }: Item, at: LevelPath, errors: LevelErrors): void {
  if (screen === undefined) errors.add(at, 'key.missing', { key: 'screen' });
  for (const [place, option] of options.entries())
    for (const key of ['at', 'do'] as const)
      if (option[key] === undefined) errors.add([...at, 'options', place], 'key.missing', { key });
}

/** Reads the questions in a file, or returns all of the file's errors. */
export function readItems(path: string, objectives: readonly ExamObjective[]): Read<readonly WrittenItem[]> {
  const file = readYamlFile(path);
  if (file.problems.length > 0) return err(file.problems);
  const errors = new LevelErrors(([, ...rest]) => file.locate(rest));
  const shape = checkShape(itemsSchema, file.value, ['items'], errors);
  if (shape === null) return err(errors.list);
  const known = objectives.map(({ id }) => id);
  const found = [
    ...shape.items.map((item: Item, index) => ({ item, at: ['items', 'items', index] as LevelPath })),
    ...shape.cases.flatMap(({ items, objective, given, id, text }, place) =>
      items.map((one, index) => ({
        item: { ...one, objective, given, study: { id, text } },
        at: ['items', 'cases', place, 'items', index] as LevelPath,
      })),
    ),
  ];
  for (const { item, at } of found) {
    if (!known.includes(item.objective))
      errors.add([...at, 'objective'], 'name.unknown', {
        what: 'objective',
        name: item.objective,
        known: known.join(', '),
      });
    if (item.kind === 'hotArea') checkAreas(item, at, errors);
    const parts = ['options', 'why', ...(item.kind === 'match' ? (['partners'] as const) : [])] as const;
    for (const [language, text] of Object.entries(item.text))
      for (const { id } of item.options)
        for (const part of parts)
          if (text[part]?.[id] === undefined)
            errors.add([...at, 'text', language, part], 'key.missing', { key: id });
  }
  if (errors.list.length > 0) return err(errors.list);
  // Validation recombines the steps, so errors in them are reported at the question's location.
  return ok(found.map(({ item, at: [, ...path] }) => ({ item, locate: () => file.locate(path) })));
}
