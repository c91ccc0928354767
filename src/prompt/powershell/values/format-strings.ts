import { createError, notSimulated } from '../messages.ts';
import { toText } from './convert.ts';
import { formatDate } from './dates.ts';
import { checkLength, isKind, type Value } from './values.ts';

function toFixed(value: number, decimals: number, isGrouped: boolean, digits = 1): string {
  // .NET Framework rounds the 15 significant digits, so 2.675 becomes 2.68.
  const [whole = '', fraction] = (Math.abs(value) * (1 + Number.EPSILON))
    .toFixed(Math.min(decimals, 15))
    .split('.');
  const padded = whole.replace(/^0$/, '').padStart(digits, '0');
  const text = isGrouped ? padded.replaceAll(/\B(?=(?:\d{3})+$)/g, ',') : padded;
  return `${value < 0 ? '-' : ''}${text}${fraction === undefined ? '' : `.${fraction}`}`;
}

function formatNumber(value: number, format: string): string {
  const [, letter, precision] = /^([ndfxp])(\d{1,2})?$/i.exec(format) ?? [];
  const style = letter?.toUpperCase();
  if (style === 'N' || style === 'F') return toFixed(value, Number(precision ?? 2), style === 'N');
  if (style === 'P') return `${toFixed(value * 100, Number(precision ?? 2), true)}%`;
  if (style !== undefined && !Number.isInteger(value)) throw createError('badFormat');
  if (style === 'D') return toFixed(value, 0, false, Number(precision ?? 1));
  if (style === 'X') {
    const digits = (value < 0 ? value >>> 0 : value).toString(16).padStart(Number(precision ?? 1), '0');
    return letter === 'X' ? digits.toUpperCase() : digits;
  }
  const [, whole, required = '', optional = ''] =
    /^([#,0]{1,20})(?:\.(0{0,15})(#{0,15}))?$/.exec(format) ?? [];
  if (whole === undefined) throw notSimulated(format);
  const text = toFixed(
    value,
    required.length + optional.length,
    whole.includes(','),
    whole.split('0').length - 1,
  );
  return text.replace(new RegExp(`0{0,${optional.length}}$`), '').replace(/\.$/, '');
}

/** Formats a value as its `ToString` method does in US English. */
export function formatValue(value: Value, format = ''): string {
  if (isKind(value, 'date')) return formatDate(value, format || 'G');
  if ((isKind(value, 'span') || isKind(value, 'enum')) && format !== '') throw notSimulated(format);
  if (typeof value === 'number' && format !== '') return formatNumber(value, format);
  return toText(value, Array.isArray(value));
}

/** Implements the `-f` operator. */
export function formatComposite(template: string, values: readonly Value[]): string {
  let length = template.length;
  const pattern = /\{\{|}}|\{(\d+)(?:, *(-?\d+))?(?::([^{}]*))?}|[{}]/g;
  return template.replaceAll(pattern, (token, index?: string, width?: string, format?: string) => {
    if (token === '{{' || token === '}}') return token.slice(1);
    const value = values[Number(index)];
    if (value === undefined) throw createError('badFormat');
    const [text, columns] = [formatValue(value, format), Number(width ?? 0)];
    length = checkLength(length + Math.max(text.length, Math.abs(columns)));
    return columns < 0 ? text.padEnd(-columns) : text.padStart(columns);
  });
}
