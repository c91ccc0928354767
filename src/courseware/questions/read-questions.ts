import { join } from 'node:path';
import {
  type ExamObjective,
  type QuestionDefinition,
  questionFileSchema,
  type Syllabus,
  syllabusSchema,
} from '#exam';
import { collectionLimits } from '#files';
import { err, ok, type Result } from '#kernel';
import {
  type LevelError,
  LevelErrorCollector,
  type LevelValuePath,
  parseWithSchema,
  type SourceLocator,
} from '#levels';
import { joinIgnoringCase, listYamlFiles } from '../folders.ts';
import { productRoot } from '../product-root.ts';
import { readYamlFile } from '../yaml-source.ts';

/** The folder that contains the built-in exams and their objectives. */
export const examsRoot = join(productRoot, 'exams');

export const OBJECTIVES_FILE = 'objectives.yaml';

/** A question and a function that returns its location in the source file. */
export interface LocatedQuestion {
  readonly item: QuestionDefinition;
  readonly locate: SourceLocator;
}

type ReadResult<T> = Result<T, readonly LevelError[]>;

/** Lists the files that contain the active built-in questions. */
export const listBuiltInQuestionFiles = (): readonly string[] => listYamlFiles(join(productRoot, 'items'));

export const listRetiredQuestionFiles = (): readonly string[] =>
  listYamlFiles(join(productRoot, 'items', 'retired'));

/** Reads the exam objectives. */
export function readExamObjectives(folder = examsRoot): ReadResult<readonly ExamObjective[]> {
  const read = readObjectivesAndExclusions(folder);
  return read.ok ? ok(read.value.objectives) : read;
}

/** Reads the exam objectives, along with the exam topics that the product does not cover. */
export function readObjectivesAndExclusions(folder = examsRoot): ReadResult<Syllabus> {
  const file = readYamlFile(joinIgnoringCase(folder, OBJECTIVES_FILE));
  if (file.problems.length > 0) return err(file.problems);
  const errors = new LevelErrorCollector(([, ...path]) => file.locate(path));
  const shape = parseWithSchema(syllabusSchema, file.value, ['objectives'], errors);
  return shape === null ? err(errors.list) : ok(shape);
}

/** Checks that a hot area question has a screen, and a control and an action for each option. */
function checkHotArea(
  { screen, options }: QuestionDefinition,
  at: LevelValuePath,
  errors: LevelErrorCollector,
): void {
  if (screen === undefined) errors.add(at, 'key.missing', { key: 'screen' });
  for (const [place, option] of options.entries())
    for (const key of ['at', 'do'] as const)
      if (option[key] === undefined) errors.add([...at, 'options', place], 'key.missing', { key });
}

/** Whether a question uses any key that requires an initial state. */
const needsInitialState = ({ steps, goal, vary, screen, exhibit, options }: QuestionDefinition): boolean =>
  [steps, goal, vary, screen, exhibit, ...options.map((option) => option.do ?? option.holds)].some(Boolean);

/** Reads the questions in a file, or returns all of the file's errors. */
export function readQuestionFile(
  path: string,
  objectives: readonly ExamObjective[],
): ReadResult<readonly LocatedQuestion[]> {
  const file = readYamlFile(path, 'names', collectionLimits);
  if (file.problems.length > 0) return err(file.problems);
  const errors = new LevelErrorCollector(([, ...rest]) => file.locate(rest));
  const shape = parseWithSchema(questionFileSchema, file.value, ['items'], errors);
  if (shape === null) return err(errors.list);
  const known = objectives.map(({ id }) => id);
  const found = [
    ...shape.items.map((item: QuestionDefinition, index) => ({
      item,
      at: ['items', 'items', index] as LevelValuePath,
    })),
    ...shape.cases.flatMap(({ items, objective, given, id, text }, place) =>
      items.map((one, index) => ({
        item: { ...one, objective, given, study: { id, text } },
        at: ['items', 'cases', place, 'items', index] as LevelValuePath,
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
    if (item.given === undefined && needsInitialState(item)) errors.add(at, 'key.missing', { key: 'given' });
    if (item.kind === 'hotArea') checkHotArea(item, at, errors);
    for (const [language, text] of Object.entries(item.text))
      if (item.exhibit !== undefined && text.exhibit === undefined)
        errors.add([...at, 'text', language], 'key.missing', { key: 'exhibit' });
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
