import {
  type AttemptResult,
  attemptStatus,
  type CourseActivity,
  type ExamSitting,
  type Grade,
  type Gradebook,
  type GradebookCell,
  type GradebookRow,
  getScoreKind,
  hasPassMark,
  isCounted,
  isGradableAttempt,
  isTotalPending,
} from '#classroom';
import { i18n, t } from '#i18n';
import { USER_MS_PER_MINUTE } from '../../../shell/user-minutes.ts';
import { withNames } from '../../trainee/activity-text.ts';
import { formatYesNo } from '../../trainee/grade-text.ts';
import { formatDiagnosisGrade } from '../results/diagnosis-text.ts';
import {
  getResultFormat,
  listScoreColumns,
  type ScoreColumn,
  toGradeCell,
} from '../results/result-formats.ts';
import type { CellValue, Table } from '../spreadsheet/table.ts';
import { withParticipationColumn } from '../teams/participation-column.ts';
import { buildCalculationTable, buildHistoryTable } from './calculation-export.ts';
import { withDetailColumns } from './detail-columns.ts';

type Results = Pick<Gradebook, 'activities' | 'rows' | 'history'>;

const ATTEMPT_COLUMNS = [
  'name',
  'activity',
  'level',
  'attempt',
  'date',
  'status',
  'graded',
  'points',
  'maximum',
  'medal',
  'lost',
  'time',
  'diagnosis',
  'hints',
  'helped',
] as const;
const ADDED_ATTEMPT_COLUMNS = ['passed', 'diagnosisPoints', 'sawAnswer'] as const;
type AttemptRow = Partial<
  Record<(typeof ATTEMPT_COLUMNS | typeof ADDED_ATTEMPT_COLUMNS)[number] | ScoreColumn, CellValue>
>;

/** A course with grading version 1 exports exactly the columns that it always has. */
const hasAddedColumns = ({ activities }: Results): boolean =>
  activities.some(({ grading }) => grading.version === 2);

/** Counts the results that an export waits for. A late submission needs a decision, so waiting would not help. */
export const countPendingResults = ({ rows }: Results): number =>
  rows.flatMap(({ cells, grades }) =>
    grades.filter(
      ({ isResultPending }, index) =>
        (isResultPending && !cells[index]?.lateWork) || cells[index]?.isVerifying,
    ),
  ).length;

export function sortByName(rows: readonly GradebookRow[]): readonly GradebookRow[] {
  const { compare } = new Intl.Collator(i18n.language, { numeric: true });
  return rows.toSorted((a, b) => compare(a.name, b.name));
}

/**
 * Returns one row per trainee and one column per activity. A missing grade is empty, because 0 is a grade. A pending
 * grade, and a total that depends on one, is text.
 */
export function buildGradeTable(results: Results): Table {
  const named = withNames(results.activities);
  const added = <T>(...values: T[]) => (hasAddedColumns(results) ? values : []);
  const listNames = ({ grades }: GradebookRow, matches: (grade: Grade) => boolean) =>
    named.flatMap(({ name }, index) => (grades[index] && matches(grades[index]) ? name : [])).join(' | ');
  return [
    [
      t('courses:column.name'),
      t('courses:column.total'),
      ...named.map(({ name }) => name),
      ...added(t('grading:column.missing'), t('grading:column.notCounted')),
    ],
    ...sortByName(results.rows).map((row) => [
      row.name,
      isTotalPending(row.grades) ? t('grading:pending.value') : (row.total ?? ''),
      ...row.grades.map((grade, index) =>
        grade.isResultPending && row.cells[index]?.lateWork ? t('grading:late.waiting') : toGradeCell(grade),
      ),
      ...added(
        listNames(row, ({ status }) => status === 'missing'),
        listNames(row, (grade) => !isCounted(grade) && !isTotalPending([grade])),
      ),
    ]),
  ];
}

/** Returns one row per attempt. */
export function buildAttemptTable(results: Results): Table {
  const { activities, rows } = results;
  const added = hasAddedColumns(results) ? ADDED_ATTEMPT_COLUMNS : [];
  const scores = listScoreColumns(activities);
  const named = withNames(activities);
  const attempts = sortByName(rows).flatMap(({ name, cells, grades }) =>
    named.flatMap((activity, index) =>
      describeAttempts(activity, cells[index] ?? null, grades[index]).map(
        (row): AttemptRow => ({ name, activity: activity.name, level: activity.levelId, ...row }),
      ),
    ),
  );
  return [
    [
      ...ATTEMPT_COLUMNS.map((column) => t(`courses:column.${column}`)),
      ...added.map((column) => t(`grading:column.${column}`)),
      ...scores.map(({ heading }) => heading),
    ],
    ...attempts.map((row) =>
      [...ATTEMPT_COLUMNS, ...added, ...scores.map(({ id }) => id)].map((column) => row[column] ?? ''),
    ),
  ];
}

/** A kept grade has a row of its own while it takes the place of the graded attempt. */
function describeAttempts(
  activity: CourseActivity,
  cell: GradebookCell | null,
  grade: Grade | undefined,
): readonly AttemptRow[] {
  const [isGraded, canFail] = [grade?.status !== 'ungraded', hasPassMark(activity, grade)];
  if (grade?.kept === undefined || grade.isResultPending) return describeCell(cell, { isGraded, canFail });
  const kept = {
    status: t(grade.isFromEarlierTeam ? 'teams:kept.attempt' : 'grading:keptAttempt'),
    graded: formatYesNo(isGraded),
    points: grade.kept,
    maximum: 100,
    passed: grade.isPassed === undefined || !canFail ? '' : formatYesNo(grade.isPassed),
  };
  return [kept, ...describeCell(cell, { isGraded: false, canFail })];
}

/** Whether a result counts toward the total, and whether it is reported as passed or not. */
type Marking = Readonly<Record<'isGraded' | 'canFail', boolean>>;

function describeCell(cell: GradebookCell | null, { isGraded, canFail }: Marking): readonly AttemptRow[] {
  if (cell === null) return [];
  if (cell.isVerifying) {
    const status = t(`class:desk.need.${cell.reportDueAt === undefined ? 'verifying' : 'reportDue'}`);
    return [{ status, points: t('grading:pending.value') }];
  }
  if (cell.exam !== undefined)
    return (cell.sittings ?? [{ seat: cell.seat, exam: cell.exam }]).map(({ seat, exam }, index) => ({
      attempt: index + 1,
      ...describeExam(exam, { isGraded: isGraded && seat === cell.seat, canFail }),
      ...(seat === cell.lateWork?.seat && describeLateWork(cell.lateWork)),
    }));
  const ended = cell.attempts.map((result) => {
    const { attempt, endedAt, hints, ungraded: reason } = result;
    const graded = formatYesNo(isGraded && attempt === cell.counted);
    return {
      attempt,
      date: endedAt === undefined ? '' : new Date(endedAt),
      status: t(`class:attempts.status.${attemptStatus(result, cell)}`),
      graded: reason === undefined ? graded : t(`courses:ungraded.${reason}`),
      hints,
      ...describeScore(result),
      ...(!canFail && { passed: '' }),
    };
  });
  const isOpen = cell.attempts.every(({ attempt }) => attempt !== cell.attempt);
  const status = t(cell.isUnstarted ? 'courses:status.notStarted' : 'courses:status.unfinished');
  const open = { attempt: cell.attempt, status, graded: t('courses:no') };
  return isOpen ? [...ended, open] : ended;
}

const describeLateWork = ({ isPending }: NonNullable<GradebookCell['lateWork']>): AttemptRow => ({
  status: t('grading:late.waiting'),
  ...(isPending && { points: t('grading:pending.value'), passed: '' }),
});

function describeExam(exam: ExamSitting['exam'], { isGraded, canFail }: Marking): AttemptRow {
  if (typeof exam === 'string') return { status: t('courses:status.unfinished'), graded: formatYesNo(false) };
  const { points, isPassed, endedAt } = exam;
  return {
    date: new Date(endedAt),
    status: t(canFail ? `courses:status.${isPassed ? 'passed' : 'failed'}` : 'grading:finished'),
    graded: formatYesNo(isGraded),
    points,
    maximum: 1000,
    passed: canFail ? formatYesNo(isPassed) : '',
  };
}

function describeScore(result: AttemptResult): AttemptRow {
  const { score, row } = result;
  if (score === null || row === null) return {};
  const toMinutes = (ms: number) => Math.round((ms / USER_MS_PER_MINUTE) * 100) / 100;
  return {
    points: score.points,
    maximum: 100,
    medal: t(`app:medal.${score.medal}`),
    ...(getScoreKind(row) !== 'design' && { lost: toMinutes(row.lostUserMs), time: toMinutes(row.now) }),
    ...getResultFormat(row).toCells(row),
    diagnosis: formatDiagnosisGrade(result),
    helped: row.helped,
    passed: isGradableAttempt(result) ? formatYesNo(score.medal !== 'none') : '',
    diagnosisPoints: score.diagnosis ?? '',
    sawAnswer: score.diagnosis === undefined ? '' : formatYesNo(result.hasSeenAnswer === true),
  };
}

const withLastColumns = (table: Table, { activities, rows }: Results, isPerActivity: boolean): Table =>
  withParticipationColumn(withDetailColumns(table, rows), withNames(activities), rows, isPerActivity);

/** The tables of a gradebook, in the order of the workbook's sheets. They omit the personal codes. */
export const gradebookTables = {
  grades: (results: Results) => withLastColumns(buildGradeTable(results), results, false),
  attempts: (results: Results) => withLastColumns(buildAttemptTable(results), results, true),
  calculation: ({ activities, rows }: Results) =>
    withLastColumns(
      buildCalculationTable(withNames(activities), sortByName(rows)),
      { activities, rows },
      true,
    ),
  history: ({ activities, rows, history }: Results) =>
    buildHistoryTable(withNames(activities), sortByName(rows), history),
} as const;

export type GradebookTableName = keyof typeof gradebookTables;
export const gradebookTableNames = Object.keys(gradebookTables) as readonly GradebookTableName[];

export async function createGradebookWorkbook(results: Results): Promise<Blob> {
  const { createWorkbook } = await import('../spreadsheet/xlsx.ts');
  const sheets = gradebookTableNames.map((name) => [
    t(`courses:sheet.${name}`),
    gradebookTables[name](results),
  ]);
  return createWorkbook(Object.fromEntries(sheets));
}
