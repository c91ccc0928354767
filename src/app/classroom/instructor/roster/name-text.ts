import { toNameKey } from '#classroom';
import type { SourceRow } from './roster-source.ts';

/** Matches what surrounds a name in a pasted list: a number or bullet, an email address or a Teams label. */
const DECORATION =
  /^(?:\d+[.)] ?|[-*•–] )(?=\p{L})|[<(][^<>() ]+@[^<>() ]+[>)]$| \S+@\S+$|\((?:guest|external|unverified|gast|extern)\)$/giu;
const INVISIBLE = /[\0\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g;
const SUFFIX = /^(?:jr|sr|ii|iii|iv|ph\.?d|md|mba)\.?$/i;
/** Matches the errors of Excel, Google Sheets and LibreOffice in any language, such as #N/A, #NV or #¡REF!. */
const FORMULA_ERROR = /^(?:#(?:[¡¿]?\p{Lu}[\p{Lu}\d/_. ]*[!?]|\p{Lu}[\p{Lu}/_.]+)|(?:Err|Fehler):\d{3})$/u;

/** Normalizes a cell's spaces and accents, and removes the `="…"` or `'` with which exports protect text. */
export const cleanCell = (cell = ''): string =>
  cell
    .normalize()
    .replace(INVISIBLE, '')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^="(.*)"$|^'(?=[=+@-])/, '$1');

export const isFormulaError = (cell = ''): boolean => FORMULA_ERROR.test(cell.trim());

/** Whether a cell has letters other than those of a formula error. */
export const hasText = (cell = ''): boolean => /\p{L}/u.test(cell) && !isFormulaError(cell);

const removeDecoration = (cell = ''): string =>
  cleanCell(cell)
    .replace(DECORATION, '')
    .replace(/^[\s,;]+|[\s,;]+$/g, '')
    .replace(/^["'](.*)["']$/, '$1');

/** Turns "Berg, Anna" into "Anna Berg", and keeps a suffix such as "Jr." at the end. */
function putFirstNameFirst(name: string): string {
  const parts = name.split(/ ?, ?/);
  const [last, first, ...rest] = parts.filter((part) => !SUFFIX.test(part));
  if (first === undefined || rest.length > 0) return name;
  return [first, last, ...parts.filter((part) => SUFFIX.test(part))].join(' ');
}

/** Joins the cells that form a name. */
export function composeName(row: SourceRow, columns: readonly number[], reordersNames: boolean): string {
  const parts = columns.map((column) => removeDecoration(row[column])).filter(Boolean);
  const [name = ''] = parts;
  if (parts.length > 1) return parts.join(' ');
  return reordersNames ? putFirstNameFirst(name) : name;
}

/** Whether a cell could be a person's name or a part of it, unlike an ID, a date or an email address. */
export const looksLikeName = (cell: string): boolean =>
  !isFormulaError(cell) && /^[^\d@:/_]*\p{L}[^\d@:/_]*$/u.test(removeDecoration(cell).slice(0, 100));

export const hasSeveralWords = (cell: string): boolean => /[ ,]/.test(removeDecoration(cell));

/** Whether `part` is one of several words in `whole`, as a last name is in a full name. */
export function isPartOfName(part: string, whole: string): boolean {
  const toWords = (cell: string) => ` ${toNameKey(cleanCell(cell).replace(/,/g, ' '))} `;
  return toWords(whole) !== toWords(part) && toWords(whole).includes(toWords(part));
}
