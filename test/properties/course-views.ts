import { unzipSync } from 'fflate';
import Papa from 'papaparse';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { I18nextProvider } from 'react-i18next';
import readXlsxFile from 'read-excel-file/universal';
import { expect } from 'vitest';
import type { LabResults } from '#api';
import { type Gradebook, getCountedAttempt, isCounted, type OwnResult } from '#classroom';
import { i18n } from '#i18n';
import { gradebookTables } from '../../src/app/classroom/instructor/course/gradebook-export.ts';
import { buildClassResultsTable } from '../../src/app/classroom/instructor/results/results.ts';
import { formatCsv } from '../../src/app/classroom/instructor/spreadsheet/csv.ts';
import type { Table } from '../../src/app/classroom/instructor/spreadsheet/table.ts';
import { ActivityResult } from '../../src/app/classroom/trainee/activity-result.tsx';
import { withNames } from '../../src/app/classroom/trainee/activity-text.ts';
import { describeOwnResult, formatTotal } from '../../src/app/classroom/trainee/grade-text.ts';
import type { Instructor } from '../support/class/archive-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { type CourseModel, NAMES } from './course-model.ts';

export const PENDING = 'pending';

/** What a page or a file states, by subject, such as `Anna 0 hints`. A value is a number, `pending` or empty. */
export type Statements = Record<string, string>;

type Results = Pick<Gradebook, 'activities' | 'rows'>;
type Row = Readonly<Record<string, string>>;

/** Reads a table as its recipient would, from the CSV file. */
const readCsv = (table: Table): readonly Row[] =>
  Papa.parse<Row>(formatCsv(table, 'en').trim(), { header: true }).data;

const readValue = (text: string): string =>
  /pending|\d+(\.\d+)?/.exec(text.replace(/<[^>]*>/g, ' '))?.[0] ?? '';

/** States the gradebook's data, against which every view is compared. */
export function readRecords({ rows }: Results): Statements {
  const stated: Record<string, unknown> = {};
  for (const { name, total, grades, cells } of rows) {
    stated[`${name} total`] = total;
    stated[`${name} not counted`] = grades.filter((grade) => !isCounted(grade)).length;
    for (const [lab, grade] of grades.entries()) {
      const attempt = cells[lab] ? getCountedAttempt(cells[lab]) : undefined;
      stated[`${name} ${lab} grade`] = grade.percent;
      stated[`${name} ${lab} effective grade`] = grade.percent ?? (isCounted(grade) ? 0 : null);
      stated[`${name} ${lab} points`] = attempt?.score?.points;
      stated[`${name} ${lab} hints`] = attempt?.hints;
      stated[`${name} ${lab} minutes`] = attempt?.row && Math.round(attempt.row.now / 600) / 100;
      stated[`${name} ${lab} objectives`] = attempt?.row?.met;
    }
  }
  return Object.fromEntries(Object.entries(stated).map(([subject, value]) => [subject, String(value ?? '')]));
}

function readPage({ activities, rows }: Results): Statements {
  const stated: Statements = {};
  for (const row of rows) {
    stated[`${row.name} total`] = readValue(formatTotal(row));
    for (const [lab, activity] of activities.entries()) {
      const props = { activity, cell: row.cells[lab] ?? null, grade: row.grades[lab] };
      stated[`${row.name} ${lab} grade`] = readValue(
        renderToStaticMarkup(createElement(I18nextProvider, { i18n }, createElement(ActivityResult, props))),
      );
    }
  }
  return stated;
}

function readGradeSheet(rows: readonly Row[], { activities }: Results): Statements {
  const stated: Statements = {};
  for (const { Name: name, 'Total (%)': total = '', 'Not counted': omitted = '', ...grades } of rows) {
    const left = omitted.split(' | ').filter(Boolean);
    stated[`${name} total`] = total;
    if (total !== PENDING) stated[`${name} not counted`] = String(left.length);
    for (const [lab, activity] of withNames(activities).entries())
      stated[`${name} ${lab} grade`] = grades[activity.name] ?? expect.fail(activity.name);
  }
  return stated;
}

/** Works out each total from the Calculation sheet, and takes the figures from the graded rows of Attempts. */
function readOtherSheets(results: Results): Statements {
  const labs = withNames(results.activities).map(({ name }) => name);
  const subjectOf = (row: Row) => `${row['Name']} ${labs.indexOf(row['Activity'] ?? '')}`;
  const stated: Statements = {};
  const calculation = readCsv(gradebookTables.calculation(results));
  for (const row of calculation) stated[`${subjectOf(row)} effective grade`] = row['Grade'] ?? '';
  for (const name of NAMES) {
    const sum = (column: string) =>
      calculation.reduce((total, row) => total + (row['Name'] === name ? Number(row[column]) : 0), 0);
    const [points, weight] = [sum('Grade × weight'), sum('Weight in the total')];
    const total = weight === 0 ? '' : String(Math.round((points / weight) * 10) / 10);
    stated[`${name} total`] = Number.isNaN(points) ? PENDING : total;
  }
  for (const row of readCsv(gradebookTables.attempts(results)))
    if (row['Graded'] === 'yes' && row['Attempt'] !== '')
      Object.assign(stated, readFigures(subjectOf(row), row, 'Simulated time (minutes)'));
  return stated;
}

const readFigures = (subject: string, row: Row, minutes: string): Statements => ({
  [`${subject} points`]: row['Points'] ?? '',
  [`${subject} hints`]: row['Hints'] ?? '',
  [`${subject} minutes`]: row[minutes] ?? '',
});

/** A team's row has the figures of its best attempt, which are also a member's if they have that attempt's points. */
function readLabExport(results: LabResults, lab: number): Statements {
  const stated: Statements = {};
  const rows = readCsv(buildClassResultsTable(results, i18n.getFixedT('en', 'class')));
  for (const [index, row] of rows.entries()) {
    const { Name: names = '', Grade: grades = '', Points: points = '', Objective: objectives = '' } = row;
    const cells = results.desks[index]?.results.map(({ cell }) => `${cell?.counted} ${cell?.percent}`);
    for (const name of NAMES.filter((one) => names.includes(one))) {
      const subject = `${name} ${lab}`;
      const own = grades.split(' | ').find((one) => one.startsWith(name)) ?? grades;
      stated[`${subject} grade`] = readValue(own);
      if (new Set(cells).size > 1) continue;
      stated[`${subject} points`] = points;
      if (points === '' || points === PENDING) continue;
      Object.assign(stated, readFigures(subject, row, 'Time (minutes)'));
      if (objectives !== '') stated[`${subject} objectives`] = readValue(objectives);
    }
  }
  return stated;
}

/** The last points that the lab's page mentions must be the trainee's grade. */
async function readLabPage(url: string, subject: string, token: string): Promise<Statements> {
  const result = await new InstructorClient(url).setToken(token).request<OwnResult>('GET', 'seat/result');
  const points = [...describeOwnResult(result).matchAll(/([\d.]+) point/g)].at(-1)?.[1] ?? '';
  return result.attempt === undefined ? {} : { [`${subject} effective grade`]: points };
}

/** Reads every page and export of a course at about the same time. */
export async function readViews(
  url: string,
  instructor: Instructor,
  { course, trainees, tokens }: CourseModel,
): Promise<Record<string, Statements>> {
  const gradebook = course.gradebook();
  const views: Record<string, Promise<Statements>> = {
    gradebook: gradebook.then(readPage),
    'Grades sheet': gradebook.then((one) => readGradeSheet(readCsv(gradebookTables.grades(one)), one)),
    'other sheets': gradebook.then(readOtherSheets),
  };
  for (const [lab, id] of course.activities.entries())
    views[`export of lab ${lab}`] = instructor
      .get<LabResults>(`classes/${id}/results`)
      .then((one) => readLabExport(one, lab));
  for (const [name, trainee] of Object.entries(trainees))
    views[`course page of ${name}`] = trainee
      .progress()
      .then((one) => readPage({ ...one, rows: [one.trainee] }));
  for (const [subject, token] of tokens) views[`lab page of ${subject}`] = readLabPage(url, subject, token);
  return Object.fromEntries(
    await Promise.all(Object.entries(views).map(async ([name, view]) => [name, await view])),
  );
}

export async function readArchivedWorkbook(archive: Uint8Array, results: Results): Promise<Statements> {
  const file = unzipSync(archive)['results.xlsx'] ?? expect.fail();
  const [sheet] = await readXlsxFile(new Blob([new Uint8Array(file)]));
  const table = (sheet?.data ?? []).map((row) =>
    row.map((value) => (typeof value === 'number' ? value : String(value ?? ''))),
  );
  return readGradeSheet(readCsv(table), results);
}
