import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ok } from '#kernel';
import type { LevelError } from '#levels';
import { levelsRoot, listBuiltInLevelIds, loadLevel } from '../load-level.ts';
import { exitCodes, type Output, reportLevelErrors, reportUsageError } from '../output.ts';
import {
  listCustomQuestionFiles,
  listNonConflictingCustomLevelFolders,
  readCustomExamContent,
  readCustomObjectives,
} from './custom-content.ts';
import { formatObjectiveCoverageTable } from './objective-table.ts';
import { listBuiltInLabs, readBuiltInExams } from './read-exams.ts';
import { readQuestionBank, toExamQuestion } from './read-question-bank.ts';
import {
  type LocatedQuestion,
  listBuiltInQuestionFiles,
  readExamObjectives,
  readQuestionFile,
} from './read-questions.ts';
import { type AnswerKeyError, findAnswerKeyErrors } from './validate-question.ts';

export interface ValidateQuestionsOptions {
  readonly only?: string;
  readonly data?: string;
}

/**
 * Runs `sim items`, which validates all answer keys and exams, or only the keys in the specified files.
 * Returns 0 on success, 1 if an answer key is wrong, or 2 if a file is invalid.
 */
export function runValidateQuestionsCommand(
  files: readonly string[],
  { only, data }: ValidateQuestionsOptions,
  output: Output,
): number {
  if (data !== undefined && !existsSync(data))
    return reportUsageError(output, {
      message: `The folder "${data}" was not found.`,
      remedy: "Set --data to the class server's data folder.",
    });
  const objectives = readAllObjectives(data);
  if (!objectives.ok) return reportLevelErrors(output, objectives.error);
  const questions: LocatedQuestion[] = [];
  const fileErrors: LevelError[] = [];
  for (const file of files.length > 0
    ? files
    : [...listBuiltInQuestionFiles(), ...(data === undefined ? [] : listCustomQuestionFiles(data))]) {
    const read = readQuestionFile(file, objectives.value);
    if (read.ok) questions.push(...read.value.filter(({ item }) => only === undefined || item.id === only));
    else fileErrors.push(...read.error);
  }
  const isAll = files.length === 0 && only === undefined;
  if (isAll && data !== undefined && fileErrors.length === 0) fileErrors.push(...customErrors(data));
  // Validating the answer keys is slow, so errors in the files are reported first.
  if (fileErrors.length > 0) return reportLevelErrors(output, fileErrors);
  const keyErrors: AnswerKeyError[] = [];
  for (const { item, locate } of questions) {
    const validation = findAnswerKeyErrors(item, locate);
    if (validation.ok) keyErrors.push(...validation.value);
    else fileErrors.push(...validation.error);
  }
  if (only !== undefined && questions.length === 0 && fileErrors.length === 0)
    return reportUsageError(output, {
      message: `The question "${only}" was not found.`,
      remedy: 'Set --only to the ID of an existing question.',
    });
  if (isAll && fileErrors.length === 0) {
    const exams = readBuiltInExams({
      objectives: objectives.value,
      items: questions.map(toExamQuestion),
      rooms: listBuiltInLabs(),
    });
    if (!exams.ok) fileErrors.push(...exams.error);
  }
  if (fileErrors.length > 0) return reportLevelErrors(output, fileErrors);
  for (const keyError of keyErrors) output.line(formatKeyError(keyError));
  if (isAll) {
    const levels = [
      ...listBuiltInLevelIds().map((id) => join(levelsRoot, id)),
      ...(data === undefined ? [] : listNonConflictingCustomLevelFolders(data)),
    ];
    for (const line of formatObjectiveCoverageTable(
      objectives.value,
      questions.map(({ item }) => item),
      levels,
    ))
      output.line(line);
  }
  output.line(`Questions checked: ${questions.length}. Answer key errors: ${keyErrors.length}.`);
  return keyErrors.length === 0 ? exitCodes.ok : exitCodes.notWon;
}

function customErrors(folder: string): readonly LevelError[] {
  const { errors, skipped } = readCustomExamContent(readQuestionBank(), folder);
  const levelErrors = listNonConflictingCustomLevelFolders(folder).flatMap((path) => {
    const level = loadLevel(path);
    return !level.ok && level.error.kind === 'level' ? level.error.errors : [];
  });
  return [...levelErrors, ...errors, ...skipped];
}

/** Reads the built-in exam objectives and any custom ones in the data folder. */
function readAllObjectives(folder: string | undefined): ReturnType<typeof readExamObjectives> {
  const builtIn = readExamObjectives();
  const custom = folder === undefined ? ok([]) : readCustomObjectives(folder);
  return builtIn.ok && custom.ok ? ok([...builtIn.value, ...custom.value]) : builtIn.ok ? custom : builtIn;
}

function formatKeyError({ item, option, isRight, failure }: AnswerKeyError): string {
  if (option === null)
    return `${item}: The setup failed at ${JSON.stringify(failure?.wanted)}. Actual result: ${failure?.was}`;
  if (!isRight)
    return `${item}, option ${option}: This option is marked as incorrect, but it passes in the simulator.`;
  return `${item}, option ${option}: This option is marked as correct, but ${JSON.stringify(failure?.wanted)} failed. Actual result: ${failure?.was}`;
}
