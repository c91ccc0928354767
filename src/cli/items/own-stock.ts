import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Stock } from '#exam';
import { isYamlName } from '#files';
import { err, ok, type Result } from '#kernel';
import type { LevelError, Place } from '#levels';
import { customLevelFolders } from '../custom-levels.ts';
import { namesIn, pathIn, skippedFilesIn, yamlFilesIn } from '../folders.ts';
import { builtInLevels } from '../load-level.ts';
import { readYamlFile } from '../yaml-source.ts';
import { examFilesIn, examRoom, readExam } from './read-exams.ts';
import { OBJECTIVES, readItems, readObjectives } from './read-items.ts';
import { practiceItem } from './read-stock.ts';

type Read<T> = Result<T, readonly LevelError[]>;

/** Lists the custom question files in a class server's data folder. */
export const ownItems = (folder: string): readonly string[] => yamlFilesIn(pathIn(folder, 'items'));

/** Reads the custom exam objectives in a data folder. */
export function ownObjectives(folder: string): ReturnType<typeof readObjectives> {
  const exams = pathIn(folder, 'exams');
  return existsSync(pathIn(exams, OBJECTIVES)) ? readObjectives(exams) : ok([]);
}

interface OwnContent {
  /** The valid custom exams and everything they draw from. Null if questions or objectives have errors, because any exam might use them. */
  readonly stock: Stock | null;
  readonly errors: readonly LevelError[];
  /** Files and entries that were left out, with the reason for each. */
  readonly skipped: readonly LevelError[];
}

/** Reads the custom exams in a data folder. They draw from both custom and built-in questions and levels. */
export function readOwnContent(builtIn: Stock, folder: string): OwnContent {
  const skipped = [...skippedFiles(folder)];
  const added = ownObjectives(folder);
  if (!added.ok) return { stock: null, errors: added.error, skipped };
  const objectives = [...builtIn.objectives, ...added.value];
  const files = ownItems(folder).map((path) => readItems(path, objectives));
  const errors = files.flatMap((file) => (file.ok ? [] : file.error));
  if (errors.length > 0) return { stock: null, errors, skipped };
  const claimItemId = idRegistry(builtIn.items, skipped);
  const items = files
    .flatMap((file) => (file.ok ? file.value : []))
    .filter(({ item, locate }) => claimItemId(item.id, () => locate([])));
  const stock = {
    objectives,
    items: [...builtIn.items, ...items.map(practiceItem)],
    rooms: [...builtIn.rooms, ...ownLevels(folder).flatMap(examRoom)],
  };
  const claimExamId = idRegistry(builtIn.exams, skipped);
  const exams = examFilesIn(pathIn(folder, 'exams')).flatMap((path) => {
    const exam = readExam(path, stock);
    if (!exam.ok) errors.push(...exam.error);
    return exam.ok && claimExamId(exam.value.id, () => readYamlFile(path).locate(['id'])) ? [exam.value] : [];
  });
  return { stock: { ...stock, exams }, errors, skipped };
}

/** Like `readCustomContent`, but fails if any file has an error. */
export function readOwnStock(builtIn: Stock, folder: string): Read<Stock> {
  const { stock, errors } = readOwnContent(builtIn, folder);
  return stock === null || errors.length > 0 ? err(errors) : ok(stock);
}

/** Returns a function that claims an id. If the id is taken, it adds the reason to `skipped` and returns false. */
function idRegistry(builtIn: readonly { readonly id: string }[], skipped: LevelError[]) {
  const taken = new Map<string, LevelError['code']>(builtIn.map(({ id }) => [id, 'name.builtIn']));
  return (name: string, locate: () => Place): boolean => {
    const code = taken.get(name);
    if (code === undefined) taken.set(name, 'name.duplicate');
    else skipped.push({ ...locate(), path: 'id', code, params: { name } });
    return code === undefined;
  };
}

function skippedFiles(folder: string): readonly LevelError[] {
  const levels = pathIn(folder, 'levels');
  const levelFolders = namesIn(levels)
    .map((name) => join(levels, name))
    .filter((path) => namesIn(path).length > 0);
  return [pathIn(folder, 'exams'), pathIn(folder, 'items'), levels, ...levelFolders].flatMap((path) =>
    skippedFilesIn(path, isYamlName),
  );
}

/** Lists the custom level folders, except those that have the ID of a built-in level. */
export function ownLevels(folder: string): readonly string[] {
  const builtIn = builtInLevels();
  return [...customLevelFolders(folder)].flatMap(([id, path]) => (builtIn.includes(id) ? [] : [path]));
}

/** Returns the question bank for an exam. Built-in exams never draw from custom content. */
export function stockOf(examId: string, builtIn: Stock, own: Stock | null): Stock {
  return own?.exams.some(({ id }) => id === examId) === true ? own : builtIn;
}
