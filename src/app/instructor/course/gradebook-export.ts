import {
  type AttemptResult,
  attemptStatus,
  findUngradedAttempts,
  type Gradebook,
  type GradebookCell,
  type GradebookRow,
} from '#classroom';
import { i18n, t } from '#i18n';
import { type NamedActivity, withNames } from '../../class/activity-text.ts';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { formatDiagnosisGrade } from '../diagnosis-text.ts';
import type { CellValue, Table } from '../spreadsheet/table.ts';

type Results = Pick<Gradebook, 'activities' | 'rows'>;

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
type AttemptRow = Partial<Record<(typeof ATTEMPT_COLUMNS)[number], CellValue>>;

export function sortByName(rows: readonly GradebookRow[]): readonly GradebookRow[] {
  const { compare } = new Intl.Collator(i18n.language, { numeric: true });
  return rows.toSorted((a, b) => compare(a.name, b.name));
}

/** Returns one row per trainee and one column per activity. A missing grade is empty, because 0 is a grade. */
export function buildGradeTable({ activities, rows }: Results): Table {
  return [
    [t('courses:column.name'), t('courses:column.total'), ...withNames(activities).map(({ name }) => name)],
    ...sortByName(rows).map(({ name, total, cells }) => [
      name,
      total ?? '',
      ...cells.map((cell) => cell?.percent ?? ''),
    ]),
  ];
}

/** Returns one row per attempt. */
export function buildAttemptTable({ activities, rows }: Results): Table {
  const named = withNames(activities);
  const attempts = sortByName(rows).flatMap(({ name, cells }) =>
    named.flatMap((activity, index) =>
      describeCell(activity, cells[index] ?? null).map(
        (row): AttemptRow => ({ name, activity: activity.name, level: activity.levelId, ...row }),
      ),
    ),
  );
  return [
    ATTEMPT_COLUMNS.map((column) => t(`courses:column.${column}`)),
    ...attempts.map((row) => ATTEMPT_COLUMNS.map((column) => row[column] ?? '')),
  ];
}

function describeCell({ grading }: NamedActivity, cell: GradebookCell | null): readonly AttemptRow[] {
  if (cell === null) return [];
  if (typeof cell.exam === 'object') {
    const { points, isPassed, endedAt } = cell.exam;
    const status = t(isPassed ? 'courses:status.passed' : 'courses:status.failed');
    return [{ attempt: 1, date: new Date(endedAt), status, graded: t('courses:yes'), points, maximum: 1000 }];
  }
  const ungraded = findUngradedAttempts(cell.attempts, grading);
  const ended = cell.attempts.map((result) => {
    const { attempt, endedAt, hints } = result;
    const reason = ungraded.get(attempt);
    const graded = t(attempt === cell.counted ? 'courses:yes' : 'courses:no');
    return {
      attempt,
      date: endedAt === undefined ? '' : new Date(endedAt),
      status: t(`class:attempts.status.${attemptStatus(result, cell)}`),
      graded: reason === undefined ? graded : t(`courses:ungraded.${reason}`),
      hints,
      ...describeScore(result),
    };
  });
  const isOpen = cell.attempts.every(({ attempt }) => attempt !== cell.attempt);
  const open = { attempt: cell.attempt, status: t('courses:status.unfinished'), graded: t('courses:no') };
  return isOpen ? [...ended, open] : ended;
}

function describeScore(result: AttemptResult): AttemptRow {
  const { score, row } = result;
  if (score === null || row === null) return {};
  const toMinutes = (ms: number) => Math.round((ms / USER_MS_PER_MINUTE) * 100) / 100;
  return {
    points: score.points,
    maximum: 100,
    medal: t(`app:medal.${score.medal}`),
    lost: toMinutes(row.lostUserMs),
    time: toMinutes(row.now),
    diagnosis: formatDiagnosisGrade(result),
    helped: row.helped,
  };
}

/** Creates a workbook with the grades and every attempt. It omits the personal codes. */
export async function createGradebookWorkbook(results: Results): Promise<Blob> {
  const { createWorkbook } = await import('../spreadsheet/xlsx.ts');
  return createWorkbook({
    [t('courses:sheet.grades')]: buildGradeTable(results),
    [t('courses:sheet.attempts')]: buildAttemptTable(results),
  });
}
