import {
  type GradebookRow,
  getCountedWeight,
  getWeight,
  type HistoryEntry,
  hasPassed,
  hasPassMark,
  isCounted,
  isTotalPending,
} from '#classroom';
import { t } from '#i18n';
import type { NamedActivity } from '../../trainee/activity-text.ts';
import { describeAdjustment, formatGradeStatus, formatYesNo } from '../../trainee/grade-text.ts';
import { describeChange, formatActivityTitle, listFollowUps } from '../history/history-text.ts';
import type { Table } from '../spreadsheet/table.ts';

const CALCULATION_COLUMNS = [
  'status',
  'grade',
  'weight',
  'countedWeight',
  'product',
  'calculated',
  'passed',
  'adjustment',
  'reason',
] as const;
const HISTORY_COLUMNS = ['date', 'by', 'adjustment', 'reason'] as const;

const formatHeader = (columns: readonly (typeof CALCULATION_COLUMNS | typeof HISTORY_COLUMNS)[number][]) => [
  t('courses:column.name'),
  t('courses:column.activity'),
  ...columns.map((column) => t(`grading:column.${column}`)),
];

const listGrades = (activities: readonly NamedActivity[], rows: readonly GradebookRow[]) =>
  rows.flatMap(({ name, cells, grades }) =>
    activities.flatMap((activity, index) => {
      const grade = grades[index];
      return grade === undefined ? [] : [{ name, activity, grade, cell: cells[index] ?? null }];
    }),
  );

/** Returns one row per trainee and activity. A total is the sum of its products over the sum of its counted weights. */
export function buildCalculationTable(
  activities: readonly NamedActivity[],
  rows: readonly GradebookRow[],
): Table {
  const lines = listGrades(activities, rows).map(({ name, activity, grade, cell }) => {
    const adjustment = grade.history?.at(-1);
    const weight = getCountedWeight(activity.grading, grade);
    const percent = grade.percent ?? (isCounted(grade) ? 0 : null);
    const hasCalculatedPass = cell?.percent == null ? undefined : hasPassed(cell);
    const isPassed = grade.isKept ? grade.isPassed : hasCalculatedPass;
    const pending = grade.isResultPending && t('grading:pending.value');
    const unknown = isTotalPending([grade]) ? pending : undefined;
    return [
      name,
      activity.name,
      grade.isKept && isCounted(grade)
        ? t(grade.isFromEarlierTeam ? 'teams:kept.status' : 'grading:status.kept')
        : formatGradeStatus(grade),
      pending ?? percent ?? '',
      getWeight(activity.grading),
      unknown ?? weight,
      unknown ?? Number((weight * (percent ?? 0)).toFixed(4)),
      cell?.lateWork?.isPending ? t('grading:late.waiting') : (cell?.percent ?? ''),
      isPassed === undefined || grade.isResultPending || !hasPassMark(activity, grade)
        ? ''
        : formatYesNo(isPassed),
      adjustment === undefined ? '' : describeAdjustment(adjustment),
      adjustment?.reason ?? '',
    ];
  });
  return [formatHeader(CALCULATION_COLUMNS), ...lines];
}

/** Returns one row for each adjustment, removal and change to the grading policy. */
export function buildHistoryTable(
  activities: readonly NamedActivity[],
  rows: readonly GradebookRow[],
  changes: readonly HistoryEntry[] = [],
): Table {
  const lines = listGrades(activities, rows).flatMap(({ name, activity, grade: { history = [] } }) =>
    history.map((one) => [
      name,
      activity.name,
      new Date(one.at),
      one.by,
      describeAdjustment(one),
      one.reason ?? '',
    ]),
  );
  const changeLines = changes.flatMap((entry) => {
    const { trainee, activity, reason = '' } = entry;
    const title =
      activity && (activities.find(({ id }) => id === activity.id)?.name ?? formatActivityTitle(activity));
    const subject = [trainee?.name ?? '', title ?? ''];
    return [
      [...subject, new Date(entry.at), entry.by, describeChange(entry), reason],
      ...listFollowUps(entry).map(({ at, by, text }) => [...subject, new Date(at), by, text, '']),
    ];
  });
  return [formatHeader(HISTORY_COLUMNS), ...lines, ...changeLines];
}
