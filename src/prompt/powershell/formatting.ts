import type { ProgramContext, PromptOutputItem } from '../prompt-types.ts';
import { renderOutput } from '../render.ts';
import { blankLine, preformatted, rawLine } from '../responses.ts';
import { toText } from './values/convert.ts';
import { formatDate } from './values/dates.ts';
import { formatValue } from './values/format-strings.ts';
import { getProperties, listEntries } from './values/members.ts';
import { CUSTOM_OBJECT, checkLength, isKind, PsObject, type Value } from './values/values.ts';

/** By default, PowerShell shows an object with more properties as a list. */
const MAX_TABLE_COLUMNS = 4;
/** The elements of an array that a cell shows. */
const MAX_CELL_ITEMS = 4;

export type Layout = 'table' | 'headless' | 'list';

const getWidth = (texts: readonly string[]): number =>
  texts.reduce((most, { length }) => Math.max(most, length), 0);

function formatCell(value: Value = null): string {
  const items = isKind(value, 'hash') ? value.enumerate().map(([key]) => key) : value;
  if (!Array.isArray(items)) return formatValue(items);
  const shown = items.slice(0, MAX_CELL_ITEMS).map((item) => formatValue(item));
  return `{${shown.join(', ')}${items.length > MAX_CELL_ITEMS ? '...' : ''}}`;
}

/** A resource's `State` property is still Online during maintenance. Only its display differs. */
function getDisplayedValue(object: PsObject, name: string): Value | undefined {
  const isMarked =
    object.type === 'ClusterResource' && name === 'State' && object.get('MaintenanceMode') === true;
  return isMarked ? `${formatCell(object.get(name))}(Maintenance)` : object.get(name);
}

interface Column {
  readonly width: number;
  readonly isNumeric: boolean;
}

/** The columns of a table whose heading has been printed. */
export interface OpenTable {
  shape?: string | undefined;
  columns?: readonly Column[];
}

/** The window and the files store line breaks without carriage returns. */
export const toLineFeeds = (text: string): string => text.replaceAll('\r\n', '\n');

/** Where PowerShell would truncate a later row of an open table, its column becomes wider. */
function layOutTable(objects: readonly PsObject[], names: readonly string[], earlier?: readonly Column[]) {
  let size = 0;
  const columns = names.map((name, index) => {
    const values = objects.map((object) => getDisplayedValue(object, name));
    const cells = [
      name,
      '-'.repeat(name.length),
      ...values.map((value) => formatCell(value).split(/\r?\n/)[0] ?? ''),
    ];
    const width = Math.max(
      getWidth(cells),
      earlier?.[index]?.width ?? objects[0]?.traits.widths?.[index] ?? 0,
    );
    size = checkLength(size + width * cells.length);
    const isNumeric =
      earlier?.[index]?.isNumeric ??
      (['number', 'boolean'].includes(typeof values[0]) && objects[0]?.type !== 'DictionaryEntry');
    return {
      width,
      isNumeric,
      cells: cells.map((cell) => (isNumeric ? cell.padStart(width) : cell.padEnd(width))),
    };
  });
  const lines = (columns[0]?.cells ?? []).map((_, row) =>
    columns
      .map(({ cells }) => cells[row])
      .join(' ')
      .trimEnd(),
  );
  return { lines, columns };
}

function formatList(objects: readonly PsObject[], columns: readonly string[]): readonly PromptOutputItem[] {
  const width = getWidth(columns);
  checkLength(width * columns.length * objects.length);
  return objects.flatMap((object) => [
    blankLine,
    ...columns.map((name) =>
      rawLine(`${name.padEnd(width)} : ${toLineFeeds(formatCell(object.get(name)))}`.trimEnd()),
    ),
  ]);
}

const listColumns = (object: PsObject): readonly string[] =>
  typeof object.traits.view === 'object' ? object.traits.view : object.list().map(([key]) => key);

/** A table that is wider than the window becomes a list, so that no column is lost. */
function formatObjects(
  objects: readonly PsObject[],
  names: readonly string[],
  layout: Layout,
  open: OpenTable,
  width = Infinity,
) {
  const earlier = open.shape === names.join() ? open.columns : undefined;
  const table = layout === 'list' ? null : layOutTable(objects, names, earlier);
  open.shape = undefined;
  if (table === null || getWidth(table.lines) > width) return formatList(objects, names);
  Object.assign(open, { shape: names.join(), columns: table.columns });
  if (earlier !== undefined) return [preformatted(table.lines.slice(2))];
  return [blankLine, preformatted(table.lines.slice(layout === 'headless' ? 2 : 0))];
}

function formatScalar(value: Value): readonly PromptOutputItem[] {
  if (isKind(value, 'text')) return value.output;
  return isKind(value, 'date')
    ? [blankLine, rawLine(formatDate(value, 'F'))]
    : [rawLine(toLineFeeds(toText(value)))];
}

/** Formats the output of a pipeline. Objects with the same columns share a table, even across other text. */
export function formatValues(
  { world, at }: ProgramContext,
  values: readonly Value[],
  layout?: Layout,
  open: OpenTable = {},
): readonly PromptOutputItem[] {
  const expand = (value: Value): Value | Value[] =>
    isKind(value, 'span')
      ? new PsObject('TimeSpan', getProperties(world, value).list())
      : isKind(value, 'hash')
        ? listEntries(value)
        : value;
  checkLength(values.reduce<number>((sum, value) => sum + (Array.isArray(value) ? value.length : 1), 0));
  const runs: { readonly shape: string | null; readonly values: Value[] }[] = [];
  for (const value of values.flat().flatMap(expand)) {
    const isTabular = isKind(value, 'object') && value.traits.view !== 'text';
    const shape = isTabular ? listColumns(value.refresh(world)).join() : null;
    if (value !== null && runs.at(-1)?.shape !== shape) runs.push({ shape, values: [] });
    if (value !== null) runs.at(-1)?.values.push(value);
  }
  return runs.flatMap(({ shape, values: run }, index) => {
    const objects = run.filter((value) => value instanceof PsObject);
    const [first] = objects;
    if (run.some((value) => isKind(value, 'text'))) open.shape = undefined;
    if (shape === null || first === undefined) return run.flatMap(formatScalar);
    const columns = listColumns(first);
    const isWide =
      columns.length > MAX_TABLE_COLUMNS && (first.type === CUSTOM_OBJECT || !first.traits.widths);
    const output = formatObjects(objects, columns, layout ?? (isWide ? 'list' : 'table'), open, at.columns);
    return runs[index + 1]?.shape === null ? [...output, blankLine] : output;
  });
}

/** Formats values as the lines that a file or program receives. The window's width does not apply. */
export const toLines = (context: ProgramContext, values: readonly Value[]): readonly string[] =>
  renderOutput(
    formatValues({ ...context, at: { ...context.at, columns: undefined } }, values),
    context.reader,
  );
