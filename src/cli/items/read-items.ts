import { dirname, join } from 'node:path';
import { type ExamObjective, type Item, itemsSchema, objectivesSchema, type Syllabus } from '#exam';
import { err, ok, type Result } from '#kernel';
import { checkShape, type LevelError, LevelErrors, type LevelPath, type Locate } from '#levels';
import { pathIn, yamlFilesIn } from '../folders.ts';
import { levelsRoot } from '../load-level.ts';
import { readYamlFile } from '../yaml-source.ts';

/** Questions lie beside the levels, in the checkout and in the package alike. */
const root = dirname(levelsRoot);

/** The folder of exams and of what they ask for. */
export const examsRoot = join(root, 'exams');

/** The file beside the exams that says what they ask for. */
export const OBJECTIVES = 'objectives.yaml';

/** An item with the way to its place in its file. */
export interface WrittenItem {
  readonly item: Item;
  readonly locate: Locate;
}

type Read<T> = Result<T, readonly LevelError[]>;

/** The files that come with the product. */
export const builtInItems = (): readonly string[] => yamlFilesIn(join(root, 'items'));

/** What the examinations ask for. */
export function readObjectives(folder = examsRoot): Read<readonly ExamObjective[]> {
  const read = readSyllabus(folder);
  return read.ok ? ok(read.value.objectives) : read;
}

/** The same, and what they ask for beyond the product. */
export function readSyllabus(folder = examsRoot): Read<Syllabus> {
  const file = readYamlFile(pathIn(folder, OBJECTIVES));
  if (file.problems.length > 0) return err(file.problems);
  const errors = new LevelErrors(([, ...path]) => file.locate(path));
  const shape = checkShape(objectivesSchema, file.value, ['objectives'], errors);
  return shape === null ? err(errors.list) : ok(shape);
}

/** A hot area needs a screen, and on it a control with its deed for each option. */
function checkAreas({ screen, options }: Item, at: LevelPath, errors: LevelErrors): void {
  if (screen === undefined) errors.add(at, 'key.missing', { key: 'screen' });
  for (const [place, option] of options.entries())
    for (const key of ['at', 'do'] as const)
      if (option[key] === undefined) errors.add([...at, 'options', place], 'key.missing', { key });
}

/** The items of one file, or all that is wrong with it. */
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
  // Steps were put together anew: what is wrong in them is told with the place of the item.
  return ok(found.map(({ item, at: [, ...path] }) => ({ item, locate: () => file.locate(path) })));
}
