import Papa from 'papaparse';
import { err, ok, type Result } from '#kernel';
import { scoreHeader } from './propose-layout.ts';
import { isBlank, isMostly, keepBest, type RosterError, type SourceRow } from './roster-source.ts';

/** In order of preference. A comma is last because names and notes contain commas. */
const DELIMITERS = { tab: '\t', semicolon: ';', bar: '|', comma: ',', none: '\x1f' } as const;

export type Separator = keyof typeof DELIMITERS;
export const separators = Object.keys(DELIMITERS) as readonly Separator[];

const SAMPLE_ROWS = 100;
/** Matches the recipients that Outlook copies, as in `Berg, Anna <anna@example.com>; Tom <tom@example.com>`. */
const RECIPIENT_END = /(?<=<[^<>\s]{1,64}@[^<>\s]{1,255}>)[;,]?\s*/;

function parse(text: string, separator: Separator, preview = 0) {
  const delimiter = DELIMITERS[separator];
  const normalized = text
    .replace(/\r\n?/g, '\n')
    // Papa Parse does not recognize a quoted cell that starts with a space.
    .replace(new RegExp(`(?<=^|[${delimiter}]) +"`, 'gm'), '"');
  return Papa.parse<string[]>(normalized, { delimiter, newline: '\n', preview });
}

/** Returns the entries of a recipient list, or null if the text is something else. */
function listRecipients(text: string): readonly string[] | null {
  const entries = text.trim().split(RECIPIENT_END).filter(Boolean);
  return entries.length > 0 && entries.every((entry) => /^[^\t\r\n;]+>$/.test(entry)) ? entries : null;
}

/** Returns the separator that reveals the best header or, without a header, the first that splits most rows. */
export function proposeSeparator(text: string): Separator {
  if (listRecipients(text) !== null) return 'none';
  const tables = separators.map((separator) => {
    const rows = parse(text, separator, SAMPLE_ROWS).data.filter((row) => !isBlank(row));
    const [header = []] = keepBest(rows, scoreHeader);
    const splitsRows = isMostly(rows, ({ length }) => length > 1);
    const score = scoreHeader(header);
    // A header such as "Name" fits every separator, but only one that splits it is in use.
    const isUsed = separator === 'none' || (score > 0 ? header.length > 1 : splitsRows);
    return { separator, score: isUsed ? score : -1 };
  });
  return keepBest(tables, ({ score }) => score)[0]?.separator ?? 'none';
}

export function splitRows(text: string, separator: Separator): Result<readonly SourceRow[], RosterError> {
  const recipients = separator === 'none' ? listRecipients(text) : null;
  if (recipients !== null) return ok(recipients.map((entry) => [entry]));
  const { data, errors } = parse(text, separator);
  const [error] = errors;
  return error === undefined ? ok(data) : err({ code: 'quotes', row: (error.row ?? 0) + 1 });
}
