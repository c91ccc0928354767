import { i18n } from '#i18n';
import { type CellValue, type Table, toWallClock } from './table.ts';

/** Text that a spreadsheet would convert to a number, date or time, such as `007` or `3 / 5`. */
const NUMBER_LIKE = /^\d[\d\s.,:/%eE+-]*$/;

function formatCell(value: CellValue, decimalSeparator: string): string {
  if (typeof value === 'number') return String(value).replace('.', decimalSeparator);
  if (value instanceof Date) return toWallClock(value).toISOString().slice(0, 16).replace('T', ' ');
  const text = NUMBER_LIKE.test(value) ? `="${value}"` : value.replace(/^[=+\-@\t\r]/, "'$&");
  return `"${text.replaceAll('"', '""')}"`;
}

/**
 * Formats a table as the CSV that Excel expects in a language: with semicolons where the decimal separator is
 * a comma, and with a byte order mark for UTF-8. Text is never read as a formula or a number.
 */
export function formatCsv(table: Table, language = i18n.language): string {
  const hasDecimalComma = (0.5).toLocaleString(language).includes(',');
  const [separator, decimalSeparator] = hasDecimalComma ? [';', ','] : [',', '.'];
  const lines = table.map((row) => row.map((value) => formatCell(value, decimalSeparator)).join(separator));
  return `\ufeff${lines.join('\r\n')}\r\n`;
}
