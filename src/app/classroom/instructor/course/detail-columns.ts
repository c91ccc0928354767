import { type GradebookRow, traineeDetailFields } from '#classroom';
import { t } from '#i18n';
import type { CellValue, Table } from '../spreadsheet/table.ts';

/** Appends the student ID and the email address, if anyone has them, to a table whose first column is the name. */
export function withDetailColumns([header = [], ...body]: Table, trainees: readonly GradebookRow[]): Table {
  const fields = traineeDetailFields.filter((field) => trainees.some((trainee) => trainee[field]));
  const byName = new Map<CellValue | undefined, GradebookRow>(
    trainees.map((trainee) => [trainee.name, trainee]),
  );
  return [
    [...header, ...fields.map((field) => t(`courses:column.${field}`))],
    ...body.map((row) => [...row, ...fields.map((field) => byName.get(row[0])?.[field] ?? '')]),
  ];
}
