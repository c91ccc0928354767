import {
  createTextLineSchema,
  MAX_DISPLAY_NAME_LENGTH,
  type TraineeDetails,
  toNameKey,
  toSimilarityKeys,
} from '#classroom';
import { getColumnRole, isNameRole, isStaffRole } from './column-roles.ts';
import { cleanCell, composeName, isFormulaError, looksLikeName } from './name-text.ts';
import { getHeaderRoles } from './propose-layout.ts';
import { countFilledCells, isBlank, isMostly, type SourceRow } from './roster-source.ts';

export type SkipReason =
  | 'aboveHeader'
  | 'header'
  | 'blank'
  | 'noName'
  | 'notAName'
  | 'note'
  | 'testStudent'
  | 'staff'
  | 'extraCells'
  | 'formulaError'
  | 'garbled'
  | 'tooLong'
  | 'invalid'
  | 'duplicate'
  | 'known'
  | 'similar'
  | 'sameId'
  | 'excluded';

export interface Layout {
  /** Counted from 1, or 0 if there is no header. The rows above it are skipped. */
  readonly headerRow: number;
  /** The columns that form a name, in order and counted from 0. */
  readonly columns: readonly number[];
  /** Whether "Berg, Anna" in a single cell becomes "Anna Berg". */
  readonly reordersNames: boolean;
}

export interface RosterRow {
  /** Counted from 1, as in a spreadsheet. */
  readonly number: number;
  readonly cells: SourceRow;
  readonly name: string;
  readonly details?: TraineeDetails;
  /** Present if the name was numbered to tell it from a namesake's. */
  readonly isNumbered?: true;
  /** Null if the name will be added. */
  readonly skipped: SkipReason | null;
}

/** The instructor's corrections by row number: the name under which to include a row, or null to exclude it. */
export type RowEdits = ReadonlyMap<number, string | null>;

const SUMMARY =
  /^(?:(?:grand |sub)?totals?(?: \w+)?|sum|summe|gesamt|insgesamt|anzahl|count|(?:overall |group )?average|durchschnitt|mittelwert|points possible|mögliche punkte)(?:$| ?[:(]| \d)/i;
/** Matches a comment, Excel's separator line, or the code fence around text from a chat. */
const COMMENT = /^(?:#|sep=|```)/;
/** Canvas's test student and Blackboard's preview user. */
const TEST_STUDENT = /^(?:test student|student,? test|test ?teilnehmer|testkursteilnehmer)$|_PreviewUser\b/i;
/** Matches markup, lost letters ("?ukasz") and UTF-8 that was once read as Windows-1252 ("MÃ¼ller"). */
const GARBLED = /[<>]|\*\*|[\ufffd\u0080-\u009f]|\?\p{L}|\p{L}\?|[ÃÅÄ][\u00a1-\u00bf‚„…†‡‰‹“”•–—™›ŸŒœ]/u;
/** Matches a label with a value, a year, a date, a page or group number, a count or a sentence. */
const NOTE = /:|\d{4}|\d[./-]\d|^\d+ |^(?:page|seite|group|gruppe) \w{1,2}\b|^(?:\S+ ){7}/i;

const nameSchema = createTextLineSchema(MAX_DISPLAY_NAME_LENGTH);

/** Reads the name in each row of a table, and marks the rows that are not trainees. */
export function readRows(table: readonly SourceRow[], layout: Layout): readonly RosterRow[] {
  const { headerRow, columns, reordersNames } = layout;
  const header = table[headerRow - 1] ?? [];
  const rows = table.map((cells, index) => ({
    number: index + 1,
    cells,
    name: composeName(cells, columns, reordersNames),
  }));
  const body = rows.slice(headerRow).filter(({ name }) => name !== '');
  const roles = getHeaderRoles(table, headerRow);
  const roleColumn = roles.indexOf('role');
  const hasPlainNames = !isMostly(body, ({ name }) => !looksLikeName(name));
  const hasSeveralCells = isMostly(body, ({ cells }) => countFilledCells(cells) > 1);
  const isHeaderCell = (cells: SourceRow, column: number) =>
    isNameRole(getColumnRole(cells[column] ?? '')) && cleanCell(cells[column]) === cleanCell(header[column]);
  const findReason = ({ number, cells, name }: Omit<RosterRow, 'skipped'>): SkipReason | null => {
    if (isBlank(cells)) return 'blank';
    if (number < headerRow) return 'aboveHeader';
    if (number === headerRow || columns.every((column) => isHeaderCell(cells, column))) return 'header';
    if (columns.some((column) => isFormulaError(cells[column]))) return 'formulaError';
    const label = cleanCell(cells.find((cell) => cell.trim() !== ''));
    const isAlone = hasSeveralCells && countFilledCells(cells) === 1 && isBlank(table[number - 2] ?? ['']);
    const isSummary = SUMMARY.test(looksLikeName(name) ? name : label);
    const isComment = countFilledCells(cells) === 1 && COMMENT.test(label);
    if (isAlone || isSummary || isComment) return 'note';
    if (name === '') return 'noName';
    if (!/\p{L}/u.test(name) || /\S@\S|^n\/a$/i.test(name)) return 'notAName';
    if (hasPlainNames && NOTE.test(name)) return 'note';
    if (TEST_STUDENT.test(name)) return 'testStudent';
    if (isStaffRole(cells[roleColumn] ?? '')) return 'staff';
    // An unquoted separator has shifted the cells.
    if (roles.length > 1 && !isBlank(cells.slice(roles.length))) return 'extraCells';
    return GARBLED.test(name) ? 'garbled' : null;
  };
  return rows.map((row) => ({ ...row, skipped: findReason(row) }));
}

/** Applies the instructor's corrections, and then skips the names that the course cannot accept or already has. */
export function selectRows(
  rows: readonly RosterRow[],
  knownNames: readonly string[] = [],
  edits: RowEdits = new Map(),
): readonly RosterRow[] {
  const known = new Set(knownNames.map(toNameKey));
  const similar = new Set(knownNames.flatMap(toSimilarityKeys));
  const added = new Set<string>();
  const findReason = (name: string, isConfirmed: boolean): SkipReason | null => {
    if (name.length > MAX_DISPLAY_NAME_LENGTH) return 'tooLong';
    if (!nameSchema.safeParse(name).success) return name === '' ? 'noName' : 'invalid';
    if (known.has(toNameKey(name))) return 'known';
    if (added.has(toNameKey(name))) return 'duplicate';
    return !isConfirmed && toSimilarityKeys(name).some((key) => similar.has(key)) ? 'similar' : null;
  };
  return rows.map((row) => {
    const edit = edits.get(row.number);
    if (edit === null) return { ...row, skipped: row.skipped ?? 'excluded' };
    if (edit === undefined && row.skipped !== null) return row;
    const name = edit === undefined ? row.name : cleanCell(edit);
    const skipped = findReason(name, edit !== undefined);
    if (skipped === null) added.add(toNameKey(name));
    return { ...row, name, skipped };
  });
}

export const listNames = (rows: readonly RosterRow[]): readonly string[] =>
  rows.filter(({ skipped }) => skipped === null).map(({ name }) => name);

const DOUBTFUL_REASONS: readonly SkipReason[] = [
  'extraCells',
  'formulaError',
  'garbled',
  'tooLong',
  'invalid',
  'duplicate',
  'similar',
  'sameId',
];

/** Whether a skipped row might be a trainee who would be missing from the course. */
export const isDoubtful = ({ skipped }: RosterRow): boolean =>
  skipped !== null && DOUBTFUL_REASONS.includes(skipped);
