import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ok } from '#kernel';
import type { LevelError } from '#levels';
import { builtInLevels, levelsRoot, loadLevel } from '../load-level.ts';
import { exitCodes, type Output, reportLevelErrors, reportUsage } from '../output.ts';
import { objectiveTable } from './objective-table.ts';
import { ownItems, ownLevels, ownObjectives, readOwnContent } from './own-stock.ts';
import { type KeyFault, proveItem } from './prove-item.ts';
import { examRooms, readExams } from './read-exams.ts';
import { builtInItems, readItems, readObjectives, type WrittenItem } from './read-items.ts';
import { practiceItem, readStock } from './read-stock.ts';

export interface ItemsOptions {
  readonly only?: string;
  readonly data?: string;
}

/**
 * Runs `sim items`, which validates all answer keys and exams, or only the keys in the specified files.
 * Returns 0 on success, 1 if an answer key is wrong, or 2 if a file is invalid.
 */
export function items(files: readonly string[], { only, data }: ItemsOptions, output: Output): number {
  if (data !== undefined && !existsSync(data))
    return reportUsage(output, {
      message: `The folder "${data}" was not found.`,
      remedy: "Set --data to the class server's data folder.",
    });
  const objectives = objectivesWith(data);
  if (!objectives.ok) return reportLevelErrors(output, objectives.error);
  const written: WrittenItem[] = [];
  const wrong: LevelError[] = [];
  for (const file of files.length > 0
    ? files
    : [...builtInItems(), ...(data === undefined ? [] : ownItems(data))]) {
    const read = readItems(file, objectives.value);
    if (read.ok) written.push(...read.value.filter(({ item }) => only === undefined || item.id === only));
    else wrong.push(...read.error);
  }
  const isAll = files.length === 0 && only === undefined;
  if (isAll && data !== undefined && wrong.length === 0) wrong.push(...customErrors(data));
  // Validating the answer keys is slow, so errors in the files are reported first.
  if (wrong.length > 0) return reportLevelErrors(output, wrong);
  const faults: KeyFault[] = [];
  for (const { item, locate } of written) {
    const proved = proveItem(item, locate);
    if (proved.ok) faults.push(...proved.value);
    else wrong.push(...proved.error);
  }
  if (only !== undefined && written.length === 0 && wrong.length === 0)
    return reportUsage(output, {
      message: `The question "${only}" was not found.`,
      remedy: 'Set --only to the ID of an existing question.',
    });
  if (isAll && wrong.length === 0) {
    const exams = readExams({
      objectives: objectives.value,
      items: written.map(practiceItem),
      rooms: examRooms(),
    });
    if (!exams.ok) wrong.push(...exams.error);
  }
  if (wrong.length > 0) return reportLevelErrors(output, wrong);
  for (const fault of faults) output.line(faultText(fault));
  if (isAll) {
    const levels = [
      ...builtInLevels().map((id) => join(levelsRoot, id)),
      ...(data === undefined ? [] : ownLevels(data)),
    ];
    for (const line of objectiveTable(
      objectives.value,
      written.map(({ item }) => item),
      levels,
    ))
      output.line(line);
  }
  output.line(`Questions checked: ${written.length}. Answer key errors: ${faults.length}.`);
  return faults.length === 0 ? exitCodes.ok : exitCodes.notWon;
}

function customErrors(folder: string): readonly LevelError[] {
  const { errors, skipped } = readOwnContent(readStock(), folder);
  const levelErrors = ownLevels(folder).flatMap((path) => {
    const level = loadLevel(path);
    return !level.ok && level.error.kind === 'level' ? level.error.errors : [];
  });
  return [...levelErrors, ...errors, ...skipped];
}

/** Reads the built-in exam objectives and any custom ones in the data folder. */
function objectivesWith(folder: string | undefined): ReturnType<typeof readObjectives> {
  const builtIn = readObjectives();
  const own = folder === undefined ? ok([]) : ownObjectives(folder);
  return builtIn.ok && own.ok ? ok([...builtIn.value, ...own.value]) : builtIn.ok ? own : builtIn;
}

function faultText({ item, option, isRight, failure }: KeyFault): string {
  if (option === null)
    return `${item}: The setup failed at ${JSON.stringify(failure?.wanted)}. Actual result: ${failure?.was}`;
  if (!isRight)
    return `${item}, option ${option}: This option is marked as incorrect, but it passes in the simulator.`;
  return `${item}, option ${option}: This option is marked as correct, but ${JSON.stringify(failure?.wanted)} failed. Actual result: ${failure?.was}`;
}
