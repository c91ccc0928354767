import Papa from 'papaparse';
import { createTextLineSchema, MAX_DISPLAY_NAME_LENGTH, MAX_ROSTER_SIZE, toNameKey } from '#classroom';
import { err, ok, type Result } from '#kernel';

/** The size limit for a roster, in bytes for a file and in characters for pasted text. */
export const MAX_ROSTER_LENGTH = 512_000;

/** Why a roster cannot be imported. `row` counts from 1, as in a spreadsheet. */
export interface RosterError {
  readonly code:
    | 'empty'
    | 'tooLarge'
    | 'tooMany'
    | 'noHeader'
    | 'quotes'
    | 'badName'
    | 'duplicate'
    | 'encoding';
  readonly row?: number;
  readonly name?: string;
}

type Row = readonly string[];

interface Table {
  readonly rows: readonly Row[];
  /** The index of the first row with a name. */
  readonly start: number;
  /** The columns that form a name, in order. */
  readonly columns: readonly number[];
  readonly brokenRow: number | undefined;
}

const DELIMITERS = ['\t', ';', ','];
/** Spreadsheets often have a title and blank rows above the header. */
const MAX_ROWS_BEFORE_HEADER = 20;

/** English and German column headers, without spaces or punctuation. */
const FULL_NAME =
  /^(?:(?:full|display|trainee|student|participant)?name|trainee|student|participant|teilnehmer(?:in)?)$/;
const FIRST_NAME = /^(?:firstname|givenname|vorname)$/;
const LAST_NAME = /^(?:lastname|surname|familyname|nachname|familienname)$/;

/** The label of a summary row below the names. */
const TOTAL = /^(?:total|sum|summe|gesamt):?$/i;

const nameSchema = createTextLineSchema(MAX_DISPLAY_NAME_LENGTH);

function findNameColumns(header: Row): readonly number[] {
  const keys = header.map((cell) => cell.toLowerCase().replace(/[^a-z]/g, ''));
  const [full = -1, first = -1, last = -1] = [FULL_NAME, FIRST_NAME, LAST_NAME].map((pattern) =>
    keys.findIndex((key) => pattern.test(key)),
  );
  // Next to "Vorname", a column called "Name" holds the last name.
  if (first >= 0) return [first, last >= 0 ? last : full].filter((column) => column >= 0);
  return [full >= 0 ? full : last].filter((column) => column >= 0);
}

function readTable(text: string, delimiter: string): Table {
  const { data: rows, errors } = Papa.parse<string[]>(text, { delimiter, newline: '\n' });
  const header = rows.slice(0, MAX_ROWS_BEFORE_HEADER).findIndex((row) => findNameColumns(row).length > 0);
  return { rows, start: header + 1, columns: findNameColumns(rows[header] ?? []), brokenRow: errors[0]?.row };
}

/** Finds the delimiter that yields the widest header. Text without a header must have only one column. */
function findTable(text: string): Table | null {
  const tables = DELIMITERS.map((delimiter) => readTable(text, delimiter));
  const headerWidth = ({ rows, start }: Table) => rows[start - 1]?.length ?? 0;
  const [withHeader] = tables
    .filter(({ start }) => start > 0)
    .sort((a, b) => headerWidth(b) - headerWidth(a));
  if (withHeader !== undefined) return withHeader;
  const hasOneColumn = tables.every(({ rows }) => rows.every(({ length }) => length === 1));
  return hasOneColumn && tables[0] !== undefined ? { ...tables[0], columns: [0] } : null;
}

/** Reads the names from pasted spreadsheet cells, a CSV file or a plain list. Skips blank and total rows. */
export function parseRoster(text: string): Result<readonly string[], RosterError> {
  if (text.length > MAX_ROSTER_LENGTH) return err({ code: 'tooLarge' });
  const table = findTable(text.normalize().replace(/\r\n?/g, '\n'));
  if (table === null) return err({ code: 'noHeader' });
  if (table.brokenRow !== undefined) return err({ code: 'quotes', row: table.brokenRow + 1 });
  const names = new Map<string, string>();
  for (const [index, cells] of table.rows.entries()) {
    if (index < table.start || cells.every((cell) => cell.trim() === '')) continue;
    const name = table.columns
      .map((column) => cells[column] ?? '')
      .join(' ')
      .replace(/\s+/g, ' ')
      .trim();
    if (TOTAL.test(name)) continue;
    if (!nameSchema.safeParse(name).success || !/[\p{L}\p{N}]/u.test(name))
      return err({ code: 'badName', row: index + 1 });
    if (names.has(toNameKey(name))) return err({ code: 'duplicate', row: index + 1, name });
    names.set(toNameKey(name), name);
    if (names.size > MAX_ROSTER_SIZE) return err({ code: 'tooMany' });
  }
  return names.size === 0 ? err({ code: 'empty' }) : ok([...names.values()]);
}
