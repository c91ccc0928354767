import type { TFunction } from 'i18next';
import { attemptStatus, type DeskOverview, getLabActivity } from '#classroom';
import { i18n, selectTranslation } from '#i18n';
import { downloadText } from '../../shell/download.ts';
import { formatTeammates } from '../trainee/team/role-text.ts';
import { formatDeskStatus } from './desk-status-text.ts';
import { formatDiagnosisGrade } from './diagnosis-text.ts';
import { formatElapsedTime } from './elapsed-time.ts';
import { getResultFormat, listScoreColumns } from './result-formats.ts';
import { formatCsv } from './spreadsheet/csv.ts';
import type { CellValue, Table } from './spreadsheet/table.ts';
import type { ClassSnapshot } from './use-class.ts';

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
    const status = t(`attempts.status.${attemptStatus(result, desk)}`);
    return getResultFormat(result.row).summarize(result.score && result.row, result, status);
  });
  return summaries.join(' | ');
}

/** Lists a class's results: one row per trainee, with the current attempt and earlier ones. */
export function buildClassResultsTable(snapshot: ClassSnapshot, t: TFunction<'class'>): Table {
  const { settings } = snapshot.class;
  const { levelTitles, levelId } = settings;
  const { hasSimulation, isGenerated } = getLabActivity(settings);
  const added = listScoreColumns([settings]);
  const rows = snapshot.desks.map((desk) => {
    // An unverified run has no figures. A 0 would read as a perfect score.
    const row = desk.doubt === null ? desk.row : null;
    const score = row === null || row.outcome === 'running' ? null : desk.attempts.at(-1)?.score;
    const run = hasSimulation ? row : null;
    const cells: Record<(typeof COLUMNS)[number], CellValue | null | undefined> = {
      name: desk.members ? `${desk.name}: ${formatTeammates(desk.members)}` : desk.name,
      needs: formatDeskStatus(desk, snapshot.clock),
      lost: run && minutesOf(run.lostUserMs),
      objective: isGenerated ? null : row && `${row.met} / ${row.objectives}`,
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
    const figures = row && getResultFormat(row).toCells(row);
    return [...COLUMNS.map((column) => cells[column] ?? ''), ...added.map(({ id }) => figures?.[id] ?? '')];
  });
  const headings = [
    ...COLUMNS.map((column) => t(`desk.col.${column}`)),
    ...added.map(({ heading }) => heading),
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
