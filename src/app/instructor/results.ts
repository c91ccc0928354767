import type { TFunction } from 'i18next';
import { attemptStatus, getDeskStatus } from '#classroom';
import { downloadText } from '../shell/download.ts';
import { formatDiagnosisGrade } from './diagnosis-text.ts';
import type { ClassSnapshot } from './use-class.ts';

const minutesOf = (ms: number): number => Math.floor(ms / 60_000);

/** Quotes a CSV cell, and escapes text that a spreadsheet would interpret as a formula. */
export function formatCsvCell(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value;
  return `"${text.replaceAll('"', '""')}"`;
}

/** Formats a class's results as CSV: one row per trainee, with the current attempt and earlier ones. */
export function formatClassResultsCsv(
  { desks, clock }: Pick<ClassSnapshot, 'desks' | 'clock'>,
  t: TFunction<'class'>,
): string {
  const columns = [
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
  ] as const;
  const lines = desks.map((desk) => {
    // An unverified run has no figures. A 0 would read as a perfect score.
    const row = desk.doubt === null ? desk.row : null;
    const figures =
      row === null
        ? ['', '', '']
        : [minutesOf(row.lostUserMs), `${row.met} / ${row.objectives}`, minutesOf(row.now)];
    const earlier = desk.attempts.slice(0, -1).map((result) =>
      t('attempts.summary', {
        attempt: result.attempt,
        status: t(`attempts.status.${attemptStatus(result, desk)}`),
        lost: result.score && result.row ? minutesOf(result.row.lostUserMs) : '–',
        faults: result.faults,
      }),
    );
    return [
      desk.name,
      t(`desk.need.${getDeskStatus(desk, clock)}`),
      ...figures,
      desk.hints,
      row?.helped ?? 0,
      desk.attempts.length,
      earlier.join(' | '),
      formatDiagnosisGrade(desk),
    ];
  });
  return formatCsv([columns.map((column) => t(`desk.col.${column}`)), ...lines]);
}

/** Formats rows as CSV. The byte order mark makes spreadsheets read it as UTF-8. */
export function formatCsv(lines: readonly (readonly (string | number)[])[]): string {
  // Locales with a decimal comma expect semicolons. All numbers here are integers, so one format serves every
  // locale.
  return `\ufeff${lines.map((line) => line.map(formatCsvCell).join(';')).join('\r\n')}\r\n`;
}

export function downloadClassResults(overview: ClassSnapshot, t: TFunction<'class'>): void {
  downloadText(`${overview.class.settings.title}.csv`, formatClassResultsCsv(overview, t));
}
