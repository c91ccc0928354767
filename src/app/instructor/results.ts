import type { TFunction } from 'i18next';
import { attemptStatus, type DeskOverview, getDeskStatus } from '#classroom';
import { i18n, selectTranslation } from '#i18n';
import { downloadText } from '../shell/download.ts';
import { formatDiagnosisGrade } from './diagnosis-text.ts';
import { formatElapsedTime } from './elapsed-time.ts';
import { formatCsv } from './spreadsheet/csv.ts';
import type { CellValue, Table } from './spreadsheet/table.ts';
import type { ClassSnapshot } from './use-class.ts';

const minutesOf = (ms: number): number => Math.floor(ms / 60_000);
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
  const summaries = desk.attempts.slice(0, -1).map((result) =>
    t('attempts.summary', {
      attempt: result.attempt,
      status: t(`attempts.status.${attemptStatus(result, desk)}`),
      lost: result.score && result.row ? minutesOf(result.row.lostUserMs) : '–',
      faults: result.faults,
    }),
  );
  return summaries.join(' | ');
}

/** Lists a class's results: one row per trainee, with the current attempt and earlier ones. */
export function buildClassResultsTable(snapshot: ClassSnapshot, t: TFunction<'class'>): Table {
  const { levelTitles, levelId } = snapshot.class.settings;
  const rows = snapshot.desks.map((desk) => {
    // An unverified run has no figures. A 0 would read as a perfect score.
    const row = desk.doubt === null ? desk.row : null;
    const score = row === null || row.outcome === 'running' ? null : desk.attempts.at(-1)?.score;
    const cells: Record<(typeof COLUMNS)[number], CellValue | null | undefined> = {
      name: desk.name,
      needs: t(`desk.need.${getDeskStatus(desk, snapshot.clock)}`),
      lost: row && minutesOf(row.lostUserMs),
      objective: row && `${row.met} / ${row.objectives}`,
      time: row && formatElapsedTime(row.now),
      hints: desk.hints,
      helped: row?.helped ?? 0,
      attempts: desk.attempts.length,
      earlier: summarizeEarlierAttempts(desk, t),
      diagnosis: formatDiagnosisGrade(desk),
      medal: score && t(`appeal.medal.${score.medal}`),
      points: score?.points,
      level: selectTranslation(levelTitles, i18n.language) ?? levelId,
      date: toDate(desk.attempts.at(-1)?.endedAt ?? desk.heard),
      minutes: row && Math.round(row.now / 600) / 100,
    };
    return COLUMNS.map((column) => cells[column] ?? '');
  });
  return [COLUMNS.map((column) => t(`desk.col.${column}`)), ...rows];
}

export function downloadClassResults(overview: ClassSnapshot, t: TFunction<'class'>): void {
  const { title, levelId, parent } = overview.class.settings;
  // All labs in a course have the course's title.
  downloadText(
    `${parent === undefined ? title : `${title} - ${levelId}`}.csv`,
    formatCsv(buildClassResultsTable(overview, t)),
  );
}
