import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { QUIZ_EXAM_ID, type QuestionBank } from '#exam';
import { isYamlName } from '#files';
import { err, ok, type Result } from '#kernel';
import type { LevelError, SourceLocation } from '#levels';
import { rereadOnChange } from '../cache/hash-files.ts';
import { customLevelFoldersByName } from '../custom-levels.ts';
import { findMisnamedFileErrors, joinIgnoringCase, listFolderEntries, listYamlFiles } from '../folders.ts';
import { listBuiltInLevelIds } from '../load-level.ts';
import { readYamlFile } from '../yaml-source.ts';
import { listExamFiles, readExam, readExamLabIfEligible } from './read-exams.ts';
import { toExamQuestion } from './read-question-bank.ts';
import { OBJECTIVES_FILE, readExamObjectives, readQuestionFile } from './read-questions.ts';
import { listRetiredQuestionsNotIn, selectRetiredQuestionsFor } from './retired-questions.ts';

type ReadResult<T> = Result<T, readonly LevelError[]>;

/** Lists the custom question files in a class server's data folder. */
export const listCustomQuestionFiles = (folder: string): readonly string[] =>
  listYamlFiles(joinIgnoringCase(folder, 'items'));

/** Returns a function that calls `read` again only if a data folder's levels, questions or exams have changed. */
export const rereadOnContentChange = <T>(folder: string, read: () => T): (() => T) =>
  rereadOnChange(
    folder,
    () => listFolderEntries(folder).filter((name) => /^(?:levels|items|exams)$/i.test(name)),
    read,
  );

/** Reads the custom exam objectives in a data folder. */
export function readCustomObjectives(folder: string): ReturnType<typeof readExamObjectives> {
  const exams = joinIgnoringCase(folder, 'exams');
  return existsSync(joinIgnoringCase(exams, OBJECTIVES_FILE)) ? readExamObjectives(exams) : ok([]);
}

interface CustomContent {
  /**
   * The valid custom exams and everything they draw from. Null if questions or objectives have errors,
   * because any exam might use them.
   */
  readonly stock: QuestionBank | null;
  readonly errors: readonly LevelError[];
  /** Files and entries that were left out, with the reason for each. */
  readonly skipped: readonly LevelError[];
}

/**
 * Reads a data folder's custom exams, questions, objectives and labs, with any errors. Custom exams draw from
 * both custom and built-in questions and levels.
 */
export function readCustomExamContent(builtIn: QuestionBank, folder: string): CustomContent {
  const skipped = [...skippedFiles(folder)];
  const added = readCustomObjectives(folder);
  if (!added.ok) return { stock: null, errors: added.error, skipped };
  const objectives = [...builtIn.objectives, ...added.value];
  const files = listCustomQuestionFiles(folder).map((path) => readQuestionFile(path, objectives));
  const errors = files.flatMap((file) => (file.ok ? [] : file.error));
  if (errors.length > 0) return { stock: null, errors, skipped };
  const examFiles = listExamFiles(joinIgnoringCase(folder, 'exams'));
  const retired = listRetiredQuestionsNotIn(builtIn.items);
  const claimItemId = idRegistry([...builtIn.items, ...retired], skipped);
  const items = files
    .flatMap((file) => (file.ok ? file.value : []))
    .filter(({ item, locate }) => claimItemId(item.id, () => locate([])));
  const stock = {
    objectives,
    items: [...builtIn.items, ...items.map(toExamQuestion)],
    rooms: [...builtIn.rooms, ...listNonConflictingCustomLevelFolders(folder).flatMap(readExamLabIfEligible)],
  };
  const claimExamId = idRegistry(builtIn.exams, skipped);
  const exams = examFiles.flatMap((path) => {
    const exam = readExam(path, {
      ...stock,
      items: [...stock.items, ...retired.filter(({ study }) => study === undefined)],
    });
    if (!exam.ok) errors.push(...exam.error);
    return exam.ok && claimExamId(exam.value.id, () => readYamlFile(path).locate(['id'])) ? [exam.value] : [];
  });
  return { stock: { ...stock, exams }, errors, skipped };
}

/** Reads the question bank for a data folder's custom exams. Fails if any file has an error. */
export function readCustomQuestionBank(builtIn: QuestionBank, folder: string): ReadResult<QuestionBank> {
  const { stock, errors } = readCustomExamContent(builtIn, folder);
  return stock === null || errors.length > 0 ? err(errors) : ok(stock);
}

/**
 * Returns a function that claims an id. If the id is taken, it adds the reason to `skipped` and returns
 * false.
 */
function idRegistry(builtIn: readonly { readonly id: string }[], skipped: LevelError[]) {
  const taken = new Map<string, LevelError['code']>(builtIn.map(({ id }) => [id, 'name.builtIn']));
  return (name: string, locate: () => SourceLocation): boolean => {
    const code = taken.get(name);
    if (code === undefined) taken.set(name, 'name.duplicate');
    else skipped.push({ ...locate(), path: 'id', code, params: { name } });
    return code === undefined;
  };
}

function skippedFiles(folder: string): readonly LevelError[] {
  const levels = joinIgnoringCase(folder, 'levels');
  const levelFolders = listFolderEntries(levels)
    .map((name) => join(levels, name))
    .filter((path) => listFolderEntries(path).length > 0);
  return [
    joinIgnoringCase(folder, 'exams'),
    joinIgnoringCase(folder, 'items'),
    levels,
    ...levelFolders,
  ].flatMap((path) => findMisnamedFileErrors(path, isYamlName));
}

/** Lists the custom level folders, except those that have the ID of a built-in level. */
export function listNonConflictingCustomLevelFolders(folder: string): readonly string[] {
  const builtIn = listBuiltInLevelIds();
  return [...customLevelFoldersByName(folder)].flatMap(([id, path]) => (builtIn.includes(id) ? [] : [path]));
}

/** Returns the question bank for an exam or for quizzes. Built-in exams never draw from custom content. */
export function selectBankForExam(
  examId: string,
  builtIn: QuestionBank,
  custom: QuestionBank | null,
): QuestionBank {
  if (custom === null) return builtIn;
  const exam = custom.exams.find(({ id }) => id === examId);
  if (exam === undefined) return examId === QUIZ_EXAM_ID ? custom : builtIn;
  return { ...custom, items: [...custom.items, ...selectRetiredQuestionsFor(exam, custom.items)] };
}
