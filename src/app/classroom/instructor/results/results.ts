import type { TFunction } from 'i18next';
import type { LabResults } from '#api';
import { type AttemptResult, attemptStatus, type GradedDesk, getLabActivity } from '#classroom';
import { i18n, selectTranslation } from '#i18n';
import { downloadText } from '../../../shell/download.ts';
import { formatTeammates } from '../../trainee/team/role-text.ts';
import { getDeskRecord } from '../dashboard/desk-record.ts';
import { formatDeskStatus } from '../dashboard/desk-status-text.ts';
import { formatElapsedTime } from '../dashboard/elapsed-time.ts';
import { formatCsv } from '../spreadsheet/csv.ts';
import type { CellValue, Table } from '../spreadsheet/table.ts';
import { formatDiagnosisGrade } from './diagnosis-text.ts';
import { getResultFormat, listScoreColumns, toGradeCell } from './result-formats.ts';

/** Rounds downtime as the dashboard does. */
const minutesOf = (ms: number): number => Math.round(ms / 60_000);
const toDate = (wallClockMs: number | null) => (wallClockMs === null ? null : new Date(wallClockMs));

const COLUMNS = [
  'name',
  'needs',
  'lost',
  'objective',
  'time',
  'hints',
  'helped',
  'attempts',
  'earlier',
  'diagnosis',
  'medal',
  'points',
  'level',
  'date',
  'minutes',
] as const;

function summarizeAttempts(
  attempts: readonly AttemptResult[],
  desk: GradedDesk,
  t: TFunction<'class'>,
): string {
  const summaries = attempts.map((result) => {
    const status = t(`attempts.status.${attemptStatus(result, desk)}`);
    return getResultFormat(result.row).summarize(result.score && result.row, result, status);
  });
  return summaries.join(' | ');
}

/** Returns the gradebook's grade. If the members of a team have different grades, it lists them. */
function toDeskGradeCell({ results }: GradedDesk): CellValue {
  const [first = '', ...others] = results.map(({ grade }) => toGradeCell(grade));
  if (others.every((other) => other === first)) return first;
  return results
    .map(({ name, grade }) => `${name}: ${grade.percent ?? (toGradeCell(grade) || '–')}`)
    .join(' | ');
}

/** Lists a class's results: one row per desk, which describes the graded attempt or else the current one. */
export function buildClassResultsTable(snapshot: LabResults, t: TFunction<'class'>): Table {
  const { settings } = snapshot.class;
  const { levelTitles, levelId, parent, grading } = settings;
  const { hasSimulation, isGenerated } = getLabActivity(settings);
  const added = listScoreColumns([settings]);
  const hasGradebook = parent !== undefined || grading?.version === 2;
  const rows = snapshot.desks.map((desk) => {
    const { attempts, graded, isPending } = getDeskRecord(desk);
    const shown = graded ?? attempts.at(-1);
    // An unverified run has no figures. A 0 would read as a perfect score.
    const row = shown?.doubt === null ? shown.row : null;
    const score = graded?.score;
    const run = hasSimulation ? row : null;
    const cells: Record<(typeof COLUMNS)[number], CellValue | null | undefined> = {
      name: desk.members ? `${desk.name}: ${formatTeammates(desk.members)}` : desk.name,
      needs:
        isPending && !desk.isReportDue ? t('desk.need.verifying') : formatDeskStatus(desk, snapshot.clock),
      lost: run && minutesOf(run.lostUserMs),
      objective: isGenerated ? null : row && `${row.met} / ${row.objectives}`,
      time: run && formatElapsedTime(run.now),
      hints: isPending ? null : (shown?.hints ?? 0),
      helped: isPending ? null : (row?.helped ?? 0),
      attempts: isPending ? null : attempts.length,
      earlier: summarizeAttempts(
        attempts.filter((one) => one !== shown),
        desk,
        t,
      ),
      diagnosis: shown && formatDiagnosisGrade(shown),
      medal: score && t(`appeal.medal.${score.medal}`),
      points: isPending ? i18n.t('grading:pending.value') : score?.points,
      level: selectTranslation(levelTitles, i18n.language) ?? levelId,
      date: toDate(shown?.endedAt ?? desk.heard),
      minutes: run && Math.round(run.now / 600) / 100,
    };
    const figures = row && getResultFormat(row).toCells(row);
    return [
      ...COLUMNS.map((column) => cells[column] ?? ''),
      ...added.map(({ id }) => figures?.[id] ?? ''),
      ...(hasGradebook ? [graded?.attempt ?? '', toDeskGradeCell(desk)] : []),
    ];
  });
  const headings = [
    ...COLUMNS.map((column) => t(`desk.col.${column}`)),
    ...added.map(({ heading }) => heading),
    ...(hasGradebook ? [i18n.t('grading:column.gradedAttempt'), i18n.t('grading:column.grade')] : []),
  ];
  return [headings, ...rows];
}

export function downloadClassResults(overview: LabResults, t: TFunction<'class'>): void {
  const { title, levelId, parent } = overview.class.settings;
  // All labs in a course have the course's title.
  downloadText(
    `${parent === undefined ? title : `${title} - ${levelId}`}.csv`,
    formatCsv(buildClassResultsTable(overview, t)),
  );
}
