import type { TFunction } from 'i18next';
import { attemptStatus, type DeskOverview } from '#classroom';
import { i18n, selectTranslation } from '#i18n';
import { formatDesignScores } from '../../shell/design-scores-text.ts';
import { downloadText } from '../../shell/download.ts';
import { formatTeammates } from '../trainee/team/role-text.ts';
import { DESIGN_COLUMNS, toDesignCells } from './class-designs.ts';
import { formatDeskStatus } from './desk-status-text.ts';
import { formatDiagnosisGrade } from './diagnosis-text.ts';
import { formatElapsedTime } from './elapsed-time.ts';
import { formatCsv } from './spreadsheet/csv.ts';
import type { CellValue, Table } from './spreadsheet/table.ts';
import type { ClassSnapshot } from './use-class.ts';
import { describeYear, toYearCells, YEAR_COLUMNS } from './year-results.ts';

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

function summarizeEarlierAttempts(desk: DeskOverview, t: TFunction<'class'>): string {
  const summaries = desk.attempts.slice(0, -1).map((result) => {
    const { attempt, score, row, faults } = result;
    const status = t(`attempts.status.${attemptStatus(result, desk)}`);
    if (score && row?.year) return t('years.summary', { attempt, status, year: describeYear(row) });
    return row?.design === undefined
      ? t('attempts.summary', {
          attempt,
          status,
          lost: score && row ? minutesOf(row.lostUserMs) : '–',
          faults,
        })
      : t('designs.summary', {
          attempt,
          status,
          design: score && row.design ? formatDesignScores(row.design) : '–',
        });
  });
  return summaries.join(' | ');
}

/** Lists a class's results: one row per trainee, with the current attempt and earlier ones. */
export function buildClassResultsTable(snapshot: ClassSnapshot, t: TFunction<'class'>): Table {
  const { levelTitles, levelId, isChallenge, year } = snapshot.class.settings;
  const added = isChallenge ? DESIGN_COLUMNS : [];
  const yearColumns = year ? YEAR_COLUMNS : [];
  const rows = snapshot.desks.map((desk) => {
    // An unverified run has no figures. A 0 would read as a perfect score.
    const row = desk.doubt === null ? desk.row : null;
    const score = row === null || row.outcome === 'running' ? null : desk.attempts.at(-1)?.score;
    // A challenge has no outages and no simulated time.
    const run = isChallenge ? null : row;
    const cells: Record<(typeof COLUMNS)[number], CellValue | null | undefined> = {
      name: desk.members ? `${desk.name}: ${formatTeammates(desk.members)}` : desk.name,
      needs: formatDeskStatus(desk, snapshot.clock),
      lost: run && minutesOf(run.lostUserMs),
      objective: year ? null : row && `${row.met} / ${row.objectives}`,
      time: run && formatElapsedTime(run.now),
      hints: desk.hints,
      helped: row?.helped ?? 0,
      attempts: desk.attempts.length,
      earlier: summarizeEarlierAttempts(desk, t),
      diagnosis: formatDiagnosisGrade(desk),
      medal: score && t(`appeal.medal.${score.medal}`),
      points: score?.points,
      level: selectTranslation(levelTitles, i18n.language) ?? levelId,
      date: toDate(desk.attempts.at(-1)?.endedAt ?? desk.heard),
      minutes: run && Math.round(run.now / 600) / 100,
    };
    return [
      ...COLUMNS.map((column) => cells[column] ?? ''),
      ...added.map((column) => toDesignCells(row)[column]),
      ...yearColumns.map((column) => toYearCells(row)[column] ?? ''),
    ];
  });
  const headings = [
    ...COLUMNS.map((column) => t(`desk.col.${column}`)),
    ...added.map((column) => t(`designs.column.${column}`)),
    ...yearColumns.map((column) => t(`years.column.${column}`)),
  ];
  return [headings, ...rows];
}

export function downloadClassResults(overview: ClassSnapshot, t: TFunction<'class'>): void {
  const { title, levelId, parent } = overview.class.settings;
  // All labs in a course have the course's title.
  downloadText(
    `${parent === undefined ? title : `${title} - ${levelId}`}.csv`,
    formatCsv(buildClassResultsTable(overview, t)),
  );
}
