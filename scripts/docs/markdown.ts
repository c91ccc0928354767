/** The line limit of the manual. Only the rows of generated tables can exceed it. */
export const MAX_LINE_LENGTH = 110;

/** Breaks a line at spaces. Each continuation line starts with `indent`. */
export function wrapLine(line: string, indent = ''): string {
  const width = MAX_LINE_LENGTH - indent.length - 1;
  return (line.match(new RegExp(String.raw`\S.{0,${width}}(?= |$)|\S+`, 'g')) ?? []).join(`\n${indent}`);
}

export const code = (text: string): string => `\`${text}\``;

export const codeList = (items: readonly string[]): string => items.map(code).join(', ');

export const codeBlock = (text: string): string => `\`\`\`text\n${text}\n\`\`\``;

/** Separates headings, paragraphs and tables with blank lines, and omits the empty ones. */
export const joinBlocks = (...blocks: readonly string[]): string => blocks.filter(Boolean).join('\n\n');

export function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const formatRow = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
  return [formatRow(header), `|${'---|'.repeat(header.length)}`, ...rows.map(formatRow)].join('\n');
}

/** Returns the anchor that GitHub generates for a heading. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\- _]/gu, '')
    .replaceAll(' ', '-');

/** A page of the manual that is derived from the product. */
export interface GeneratedPage {
  readonly title: string;
  /** The sources to edit instead of the page. */
  readonly source: string;
  readonly introduction: string;
  readonly renderBody: () => string;
}
