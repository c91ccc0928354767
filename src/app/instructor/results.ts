import type { TFunction } from 'i18next';
import { attemptStatus, needOf } from '#classroom';
import { downloadText } from '../shell/download.ts';
import type { ClassNow } from './use-class.ts';

const minutesOf = (ms: number): number => Math.floor(ms / 60_000);

/** A cell that a spreadsheet shows as it is: what begins like a formula stays text. */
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

/** A table as a file for spreadsheets. The mark at its beginning tells them that it is UTF-8. */
export function tableText(lines: readonly (readonly (string | number)[])[]): string {
  // Spreadsheets take semicolons where a comma stands in numbers; numbers here are whole, so one form serves all.
  return `\ufeff${lines.map((line) => line.map(cellOf).join(';')).join('\r\n')}\r\n`;
}

/** Hands the results to the trainer as a file. */
export function downloadResults(now: ClassNow, t: TFunction<'class'>): void {
  downloadText(`${now.class.settings.title}.csv`, resultsOf(now, t));
}
