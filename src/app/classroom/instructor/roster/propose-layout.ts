import { type ColumnRole, getColumnRole, isNameRole, isStaffRole } from './column-roles.ts';
import { cleanCell, hasSeveralWords, isFormulaError, isPartOfName, looksLikeName } from './name-text.ts';
import { countFilledCells, isBlank, isMostly, keepBest, type SourceRow } from './roster-source.ts';

/** Reports can have a title and a summary above the header. */
export const MAX_HEADER_ROW = 50;
const MAX_COLUMN_PROPOSALS = 6;
/** A column with one value in more rows than this is not a last name. */
const MAX_RELATIVES = 3;
const TITLE_WORD = /\b(?:class|course|kurs|roster|training|seminar|workshop|attendance)|liste?\b/i;

/** Matches a template's instruction below a header. */
const HINT = /^(?:\(.*\)|\[.*\]|required|mandatory|optional|pflichtfeld|erforderlich)$/i;
const ACCOUNT_NAME = /^\p{L}[^@]*\d/u;

type Columns = readonly number[];

/** Counts the known headers in a row. The score is 0 unless one of them stands for a name. */
export function scoreHeader(row: SourceRow): number {
  const roles = row.map(getColumnRole).filter((role) => role !== null);
  return roles.some(isNameRole) && !row.some((cell) => /\w@\w/.test(cell)) ? roles.length : 0;
}

export const getTableWidth = (rows: readonly SourceRow[]): number =>
  rows.reduce((width, row) => Math.max(width, row.findLastIndex((cell) => cell.trim() !== '') + 1), 0);

const listValues = (rows: readonly SourceRow[], column: number): readonly string[] =>
  rows.map((row) => cleanCell(row[column])).filter((cell) => cell !== '' && !isFormulaError(cell));

/** Whether a row's only known header is really data: the last name Student, or the role in "Anna Berg, Student". */
function isDataRow(rows: readonly SourceRow[], index: number): boolean {
  const [above = [], row = []] = [rows[index - 1], rows[index]];
  const column = row.findIndex((cell) => getColumnRole(cell) === 'person');
  if (column < 0 || scoreHeader(row) > 1) return false;
  const continuesList =
    countFilledCells(above) === countFilledCells(row) &&
    above.every((cell) => looksLikeName(cell) && !TITLE_WORD.test(cell));
  const below = listValues(rows.slice(index + 1), column);
  const hasRoles =
    below.length === 0 || below.some((cell) => getColumnRole(cell) === 'person' || isStaffRole(cell));
  return continuesList || (countFilledCells(row) > 1 && hasRoles);
}

/** Whether a row continues the header above it, with a translation, subheadings or instructions. */
function continuesHeader(header: SourceRow, row: SourceRow = []): boolean {
  const labels = row
    .filter((_, column) => isNameRole(getColumnRole(header[column] ?? '')))
    .map(cleanCell)
    .filter(Boolean);
  const isLabel = (cell: string) => getColumnRole(cell) !== null || HINT.test(cell);
  return labels.length > 0 && labels.every(isLabel) && !row.some((cell) => /\w@\w|^\s*\d+\s*$/.test(cell));
}

/** Returns the role of each column. In a header of two rows, the more specific label counts. */
export function getHeaderRoles(
  rows: readonly SourceRow[],
  headerRow: number,
): readonly (ColumnRole | null)[] {
  const [above = [], header = []] = [rows[headerRow - 2], rows[headerRow - 1]];
  if (!continuesHeader(above, header)) return header.map(getColumnRole);
  return Array.from({ length: Math.max(above.length, header.length) }, (_, column) => {
    const roles = [header, above].flatMap((row) => getColumnRole(row[column] ?? '') ?? []);
    return roles.find((role) => role !== 'name' && role !== 'person') ?? roles[0] ?? null;
  });
}

/** Returns the last row of the known headers, counted from 1, or 0 if there are none. */
export function findKnownHeaderRow(rows: readonly SourceRow[]): number {
  const candidates = rows
    .slice(0, MAX_HEADER_ROW)
    .filter((row, index) => scoreHeader(row) > 0 && !isDataRow(rows, index));
  const [header] = keepBest(keepBest(candidates, scoreHeader), countFilledCells);
  if (header === undefined) return 0;
  const row = rows.indexOf(header) + 1;
  return continuesHeader(header, rows[row]) ? row + 1 : row;
}

/** Returns the possible header rows, counted from 1. A header of 0 means that the first row has a name. */
export function proposeHeaderRows(rows: readonly SourceRow[]): readonly number[] {
  const known = findKnownHeaderRow(rows);
  if (known > 0) return [known];
  const filled = rows.filter((row) => !isBlank(row));
  const isTable = isMostly(filled, (row) => countFilledCells(row) > 1);
  const start = filled.findIndex((row) => !isTable || countFilledCells(row) > 1);
  const [first, ...body] = filled.slice(start);
  if (first === undefined || body.length === 0) return [0];
  const row = rows.indexOf(first) + 1;
  const withoutHeader = start === 0 ? 0 : row - 1;
  const labels = first.map(cleanCell);
  // A word above numbers or email addresses is a header, even in an unknown language.
  const labelsData = labels.some(
    (label, column) =>
      getColumnRole(label) === 'other' ||
      (isTable && looksLikeName(label) && isMostly(listValues(body, column), (cell) => !looksLikeName(cell))),
  );
  if (labelsData) return [row];
  const isSetApart = isBlank(rows[row] ?? []) && !isBlank(rows[row + 2] ?? []);
  const isOnlySingleWord =
    body.length > 1 && !labels.some(hasSeveralWords) && body.every((cells) => cells.some(hasSeveralWords));
  const mayBeTitle = isSetApart || isOnlySingleWord || TITLE_WORD.test(labels.join(' '));
  return mayBeTitle ? [row, withoutHeader] : [withoutHeader];
}

/** Returns the possible sets of name columns, each in the order in which its cells are joined. */
export function proposeColumns(rows: readonly SourceRow[], headerRow: number): readonly Columns[] {
  const body = rows.slice(headerRow).filter((row) => !isBlank(row));
  const roles = getHeaderRoles(rows, headerRow);
  const all = Array.from({ length: getTableWidth(rows) }, (_, column) => column);
  const unlabeled = all.filter((column) => (roles[column] ?? null) === null && holdsNames(body, column));
  const labeled = proposeLabeledColumns(body, roles, unlabeled);
  if (labeled !== null) return labeled;
  const proposals = proposeUnlabeledColumns(body, unlabeled).slice(0, MAX_COLUMN_PROPOSALS);
  // Account names such as "Student01" can be the names, unless the table has something better.
  const hasFullNames =
    unlabeled.length > 1 || isMostly(listValues(body, unlabeled[0] ?? -1), hasSeveralWords);
  const accounts = all.find(
    (column) => !roles[column] && isMostly(listValues(body, column), (cell) => ACCOUNT_NAME.test(cell)),
  );
  return hasFullNames || accounts === undefined ? proposals : [...proposals, [accounts]];
}

/** Excludes IDs, initials, and columns such as a group or a role, whose values repeat. */
function holdsNames(body: readonly SourceRow[], column: number): boolean {
  const values = listValues(body, column);
  const isVaried = new Set(values).size > 1 || body.length <= MAX_RELATIVES;
  const isName = (cell: string) => looksLikeName(cell) && !/^[a-z]$/i.test(cell) && !getColumnRole(cell);
  const errors = body.filter((row) => isFormulaError(row[column])).length;
  return isVaried && values.filter(isName).length * 2 >= Math.max(1, body.length - errors);
}

function proposeLabeledColumns(
  body: readonly SourceRow[],
  roles: readonly (ColumnRole | null)[],
  unlabeled: Columns,
): readonly Columns[] | null {
  const hasLetters = (column: number) => !isMostly(listValues(body, column), (cell) => !/\p{L}/u.test(cell));
  const find = (role: ColumnRole) => roles.flatMap((one, at) => (one === role && hasLetters(at) ? [at] : []));
  const [[first], [last], [full], names] = [find('first'), find('last'), find('full'), find('name')];
  const people = find('person').filter((column) => holdsNames(body, column) || unlabeled.length === 0);
  const [name] = names.length > 0 ? names : people;
  const join = (given: number, family: number) => [[given, ...find('prefix'), family, ...find('secondLast')]];
  if (first !== undefined && last !== undefined) return join(first, last);
  if (full !== undefined) return [[full]];
  const part = first ?? last;
  if (name !== undefined && part !== undefined) {
    if (isMostly(body, (row) => isPartOfName(row[part] ?? '', row[name] ?? ''))) return [[name]];
    return first === undefined ? join(name, part) : join(part, name);
  }
  const only = name ?? part;
  if (only === undefined) return null;
  if (names.length > 1) return proposeUnlabeledColumns(body, names);
  // A column of single words may be completed by one whose header is not recognized.
  const isComplete = part === undefined && listValues(body, only).some(hasSeveralWords);
  const others = isComplete ? [] : [...unlabeled, ...people.filter((column) => column !== only)];
  const pairs = others.slice(0, 2).flatMap((other) => [
    [only, other],
    [other, only],
  ]);
  return [...pairs, [only]];
}

function proposeUnlabeledColumns(body: readonly SourceRow[], columns: Columns): readonly Columns[] {
  const [left, right] = columns;
  if (left === undefined || right === undefined) return columns.map((column) => [column]);
  const hasFullNames = isMostly(listValues(body, left), hasSeveralWords);
  // A typed list of "Berg, Anna" has a space after the comma, and a table does not.
  const isLastCommaFirst = isMostly(
    body,
    (row) => countFilledCells(row) === 2 && /^\s/.test(row[right] ?? ''),
  );
  if (isLastCommaFirst && !hasFullNames) return [[right, left]];
  const pairs = columns.slice(1, 3).flatMap((column, at) => {
    const previous = columns[at] ?? left;
    return [
      [previous, column],
      [column, previous],
    ];
  });
  const singles = columns.map((column) => [column]);
  if (isLastCommaFirst) return [[right, left], ...singles, ...pairs];
  return hasFullNames ? [...singles.slice(0, 3), ...pairs] : [...pairs, ...singles];
}
