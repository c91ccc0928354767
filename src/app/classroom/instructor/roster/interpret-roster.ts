import { err, ok, type Result } from '#kernel';
import { hasSeveralWords, hasText, looksLikeName } from './name-text.ts';
import { findKnownHeaderRow, proposeColumns, proposeHeaderRows, scoreHeader } from './propose-layout.ts';
import type { DetailColumns } from './roster-details.ts';
import { decodeRoster, type Encoding } from './roster-encoding.ts';
import { type Layout, listNames, type RosterRow, readRows } from './roster-rows.ts';
import {
  BYTES_PER_MB,
  isBlank,
  isMostly,
  type RosterError,
  type RosterSource,
  rosterLimits,
  type Sheet,
  type SourceRow,
} from './roster-source.ts';
import { proposeSeparator, type Separator, splitRows } from './split-rows.ts';

/** How a roster is read. Each kind of source uses only some of the first three settings. */
export interface RosterSettings extends Layout {
  /** Counted from 0. */
  readonly sheet: number;
  readonly encoding: Encoding;
  readonly separator: Separator;
}

/** The settings that the instructor has chosen. The others are proposed. */
export type RosterChoices = Partial<RosterSettings> & { readonly detailColumns?: DetailColumns };

/** This many uniform rows after the last name come from a formula that was filled down. */
const MIN_FILLER_ROWS = 20;

const ambiguousSettings = ['sheet', 'headerRow', 'columns'] as const;
type AmbiguousSetting = (typeof ambiguousSettings)[number];

/** Asks for a setting whose plausible values give different names. */
export interface RosterQuestion {
  readonly setting: AmbiguousSetting;
  readonly isAnswered: boolean;
  readonly options: readonly {
    readonly choice: RosterChoices;
    readonly isChosen: boolean;
    readonly names: readonly string[];
  }[];
}

export interface RosterReading {
  readonly settings: RosterSettings;
  readonly rows: Result<readonly RosterRow[], RosterError>;
  /** The answered questions, followed by the next one if there is one. */
  readonly questions: readonly RosterQuestion[];
}

/** Reads a roster with the instructor's choices, proposes the other settings, and asks where it cannot tell. */
export function interpretRoster(source: RosterSource, choices: RosterChoices = {}): RosterReading {
  const sheets = source.kind === 'workbook' ? proposeSheets(source.sheets) : [];
  const { settings, rows, proposals } = applyChoices(source, choices, sheets);
  const questions: RosterQuestion[] = [];
  for (const setting of ambiguousSettings) {
    if (proposals[setting].length < 2) continue;
    const all = proposals[setting].map((value) => {
      const choice = { [setting]: value };
      const read = applyChoices(source, changeChoices(choices, choice), sheets).rows;
      const isChosen = String(value) === String(choices[setting]);
      return { choice, isChosen, names: read.ok ? listNames(read.value) : [] };
    });
    const results = all.map(({ names }) => names.join('\n'));
    const options = all.filter(
      ({ names }, at) => names.length > 0 && results.indexOf(names.join('\n')) === at,
    );
    if (options.length < 2) continue;
    questions.push({ setting, options, isAnswered: setting in choices });
    if (!(setting in choices)) break;
  }
  return { settings, rows, questions };
}

/** Applies a change, and discards the earlier choices that depend on it. */
export function changeChoices(choices: RosterChoices, change: RosterChoices): RosterChoices {
  const { columns: _, detailColumns: _details, ...withoutColumns } = choices;
  const { headerRow: __, ...withoutLayout } = withoutColumns;
  if ('sheet' in change || 'separator' in change) return { ...withoutLayout, ...change };
  return { ...('headerRow' in change ? withoutColumns : choices), ...change };
}

function applyChoices(source: RosterSource, choices: RosterChoices, sheets: readonly number[]) {
  const { sheet = sheets[0] ?? 0, encoding = 'detected', reordersNames = true } = choices;
  const text = getText(source, encoding);
  const { separator = proposeSeparator(text) } = choices;
  const table = toTable(
    source.kind === 'workbook' ? ok(source.sheets[sheet]?.rows ?? []) : readText(text, separator),
  );
  const cells = table.ok ? withoutFiller(table.value) : [];
  const headerRows = proposeHeaderRows(cells);
  const { headerRow = headerRows[0] ?? 0 } = choices;
  const columnSets = proposeColumns(cells, headerRow);
  const { columns = columnSets[0] ?? [0] } = choices;
  const settings = { sheet, encoding, separator, headerRow, columns, reordersNames };
  return {
    settings,
    rows: table.ok ? readTable(table.value, cells.length, settings) : table,
    proposals: { sheet: sheets, headerRow: headerRows, columns: columnSets },
  };
}

function getText(source: RosterSource, encoding: Encoding): string {
  if (source.kind === 'workbook') return '';
  return source.kind === 'text' || encoding === 'detected'
    ? source.text
    : decodeRoster(source.bytes, encoding);
}

const readText = (text: string, separator: Separator): Result<readonly SourceRow[], RosterError> =>
  text.length > rosterLimits.fileMb * BYTES_PER_MB ? err({ code: 'tooLarge' }) : splitRows(text, separator);

/** Drops the blank rows at the end, and turns a single line of full names into a column. */
function toTable(read: Result<readonly SourceRow[], RosterError>): Result<readonly SourceRow[], RosterError> {
  if (!read.ok) return read;
  const rows = read.value.slice(0, read.value.findLastIndex((row) => !isBlank(row)) + 1);
  if (withoutFiller(rows).length > rosterLimits.rows) return err({ code: 'tooManyRows' });
  const [line = [], ...others] = rows.filter((row) => !isBlank(row));
  const cells = line.filter((cell) => cell.trim() !== '');
  const isList =
    others.length === 0 &&
    scoreHeader(cells) === 0 &&
    cells.length > 2 &&
    isMostly(cells, (cell) => looksLikeName(cell) && (cells.length > 3 || hasSeveralWords(cell)));
  return ok(isList ? cells.map((cell) => [cell]) : rows);
}

/** Drops a long series of rows at the end that differ only in numbers and have less text than the list. */
function withoutFiller(rows: readonly SourceRow[]): readonly SourceRow[] {
  const listTexts = (row: SourceRow = []) => row.filter(hasText).map((cell) => cell.replace(/\d+/g, ''));
  const filler = listTexts(rows.at(-1));
  const end = rows.findLastIndex((row) => String(listTexts(row)) !== String(filler)) + 1;
  const hasFiller =
    end > 1 && rows.length - end >= MIN_FILLER_ROWS && listTexts(rows[end - 1]).length > filler.length;
  return hasFiller ? rows.slice(0, end) : rows;
}

/** Reads the first `length` rows, and any further rows up to the last one that has text in a name column. */
function readTable(table: readonly SourceRow[], length: number, layout: Layout): RosterReading['rows'] {
  const named = table.findLastIndex((row) => layout.columns.some((column) => hasText(row[column]))) + 1;
  const rows = table.slice(0, Math.max(length, named));
  return rows.length > rosterLimits.rows ? err({ code: 'tooManyRows' }) : ok(readRows(rows, layout));
}

/**
 * Returns the sheets that could be the roster, starting with those that have a known header. A hidden sheet is
 * included only if no visible one seems to list names.
 */
function proposeSheets(sheets: readonly Sheet[]): readonly number[] {
  const filled = [...sheets.entries()]
    .filter(([, { rows }]) => !rows.every(isBlank))
    .map(([index, sheet]) => ({ index, isHidden: sheet.isHidden, score: scoreSheet(sheet) }))
    .sort((a, b) => Number(a.isHidden) - Number(b.isHidden) || b.score - a.score);
  const rosters = filled.filter(({ isHidden, score }) => !isHidden && score > 0);
  return (rosters.length > 0 ? rosters : filled).map(({ index }) => index);
}

/** Returns 2 for names below a known header, 1 for other text that could be a list of names, and otherwise 0. */
function scoreSheet(sheet: Sheet): number {
  const { rows } = applyChoices({ kind: 'workbook', sheets: [sheet] }, {}, []);
  const hasHeader = findKnownHeaderRow(sheet.rows) > 0;
  if (!rows.ok) return hasHeader ? 2 : 1;
  const names = listNames(rows.value);
  if (hasHeader && names.length > 0) return 2;
  // A single line that ends in a lowercase word is a note.
  if (names.length === 1 && / \p{Ll}+\P{L}*$/u.test(names[0] ?? '')) return 0;
  return isMostly(names, (name) => looksLikeName(name) || !hasSeveralWords(name)) ? 1 : 0;
}
