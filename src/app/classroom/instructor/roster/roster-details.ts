import { type TraineeDetails, toNameKey, traineeDetailFields, traineeDetailsSchema } from '#classroom';
import { listIdColumns } from './column-roles.ts';
import { cleanCell, isFormulaError } from './name-text.ts';
import type { RosterRow } from './roster-rows.ts';

export const NO_COLUMN = -1;

/** The column of each detail, counted from 0, or `NO_COLUMN`. */
export type DetailColumns = Readonly<Record<keyof TraineeDetails, number>>;
export type NamedDetails = TraineeDetails & { readonly name: string };

/** A cell can also have a name, as in "Anna Berg <anna@example.org>". */
const findEmail = (cell: string): string =>
  cell.split(/[\s<>(),;:]/).find((word) => /^[^@]+@[^@]+$/.test(word)) ?? '';

/** Finds the ID by its header, and the email address by its content. */
export function proposeDetailColumns(rows: readonly RosterRow[], headerRow: number): DetailColumns {
  const trainees = rows.filter(({ skipped }) => skipped === null).map(({ cells }) => cells);
  const isFilled = (column: number) => trainees.some((cells) => cleanCell(cells[column]) !== '');
  const hasEmail = (cell: string) => findEmail(cell) !== '';
  return {
    studentId: listIdColumns(rows[headerRow - 1]?.cells ?? []).find(isFilled) ?? NO_COLUMN,
    email: trainees.find((cells) => cells.some(hasEmail))?.findIndex(hasEmail) ?? NO_COLUMN,
  };
}

/** Reads each row's details. An invalid value is left out, so that it cannot keep a trainee from being added. */
export const readDetails = (rows: readonly RosterRow[], columns: DetailColumns): readonly RosterRow[] =>
  rows.map((row) => {
    const entries = Object.entries({
      studentId: cleanCell(row.cells[columns.studentId]),
      email: findEmail(cleanCell(row.cells[columns.email])),
    }).filter(
      ([field, value]) =>
        /[\p{L}\p{N}]/u.test(value) &&
        !isFormulaError(value) &&
        traineeDetailsSchema.safeParse({ [field]: value }).success,
    );
    return { ...row, details: Object.fromEntries(entries) };
  });

/** Lists the details of new trainees, and those that fill a gap for a known one. Nothing stored is replaced. */
export function listNewDetails(
  rows: readonly RosterRow[],
  trainees: readonly NamedDetails[],
): readonly NamedDetails[] {
  const known = new Map(trainees.map((trainee) => [toNameKey(trainee.name), trainee]));
  return rows.flatMap(({ name, details = {}, skipped }) => {
    const fields = traineeDetailFields.filter(
      (field) => details[field] && !known.get(toNameKey(name))?.[field],
    );
    if (fields.length === 0 || (skipped !== null && skipped !== 'known')) return [];
    return { name, ...Object.fromEntries(fields.map((field) => [field, details[field]])) };
  });
}
