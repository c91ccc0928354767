import type { TFunction } from 'i18next';
import { attemptStatus, needOf } from '#classroom';
import { downloadText } from '../shell/download.ts';
import type { ClassNow } from './use-class.ts';

const minutesOf = (ms: number): number => Math.floor(ms / 60_000);

/** Quotes a CSV cell, and escapes text that a spreadsheet would interpret as a formula. */
export function cellOf(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value;
  return `"${text.replaceAll('"', '""')}"`;
}

/** One row per trainee with the current attempt, followed by a summary of the earlier ones. */
export function resultsOf({ desks, clock }: ClassNow, t: TFunction<'class'>): string {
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
      t(`desk.need.${needOf(desk, clock)}`),
      ...figures,
      desk.hints,
      row?.helped ?? 0,
      desk.attempts.length,
      earlier.join(' | '),
    ];
  });
  return tableText([columns.map((column) => t(`desk.col.${column}`)), ...lines]);
}

/** Formats rows as CSV. The byte order mark makes spreadsheets read it as UTF-8. */
export function tableText(lines: readonly (readonly (string | number)[])[]): string {
  // Locales with a decimal comma expect semicolons. All numbers here are integers, so one format serves every
  // locale.
  return `\ufeff${lines.map((line) => line.map(cellOf).join(';')).join('\r\n')}\r\n`;
}

export function downloadResults(now: ClassNow, t: TFunction<'class'>): void {
  downloadText(`${now.class.settings.title}.csv`, resultsOf(now, t));
}
