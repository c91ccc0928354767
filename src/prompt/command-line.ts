import { parseProgramCall, stripQuotes } from './tokens.ts';

/** A redirection such as `> file`, `2>> file`, `< file` or `2>&1`. */
export interface Redirection {
  /** 0 is standard input, 1 is standard output and 2 is standard error. */
  readonly handle: number;
  readonly mode: 'read' | 'write' | 'append' | 'duplicate';
  /** A path, or a handle number for `duplicate`. */
  readonly target: string;
}

/** One program call in a pipeline. */
export interface Stage {
  readonly text: string;
  readonly redirections: readonly Redirection[];
}

/** A pipeline and the operator that precedes it. The first pipeline has `&`. */
export interface ChainLink {
  readonly operator: '&' | '&&' | '||';
  readonly stages: readonly Stage[];
}

const redirectionPattern =
  /(?:(?<=^|[\s&|])(?<handle>[012]))?(?<arrow>>>|>|<)(?:&(?<duplicate>[12])|\s*(?<path>(?:"[^"]*"?|[^\s"&|<>])*))/;
const piecePattern = new RegExp(
  `${redirectionPattern.source}|(?<operator>&&|\\|\\||[&|])|\\^(?<escaped>[&|<>])|"[^"]*"?|.`,
  'gs',
);

/** Splits a command line at its operators and extracts the redirections. Returns null for a syntax error. */
export function parseCommandLine(line: string): readonly ChainLink[] | null {
  if (/^\s*(rem(\s|$)|$)/i.test(line)) return [{ operator: '&', stages: [{ text: line, redirections: [] }] }];
  let stage = { text: '', redirections: [] as Redirection[] };
  const links = [{ operator: '&' as ChainLink['operator'], stages: [stage] }];
  for (const { 0: piece, groups = {} } of line.replace(/(?<![&^])&\s*$/, '').matchAll(piecePattern)) {
    const { operator, arrow, escaped } = groups;
    if (arrow !== undefined) stage.redirections.push(toRedirection(groups));
    else if (operator === undefined) stage.text += escaped ?? piece;
    else {
      stage = { text: '', redirections: [] };
      if (operator === '|') links.at(-1)?.stages.push(stage);
      else links.push({ operator: operator as ChainLink['operator'], stages: [stage] });
    }
  }
  const isIncomplete = ({ text, redirections }: Stage) =>
    text.trim() === '' || redirections.some(({ target }) => target === '');
  return links.some(({ stages }) => stages.some(isIncomplete)) ? null : links;
}

/** Lists the programs that a command line calls, with their unquoted arguments. */
export function listProgramCalls(line: string): readonly { name: string; words: readonly string[] }[] {
  return (parseCommandLine(line) ?? [])
    .flatMap(({ stages }) => stages.map(({ text }) => parseProgramCall(text)))
    .map(({ name, words }) => ({ name, words: words.map(stripQuotes) }));
}

function toRedirection({
  handle,
  arrow,
  duplicate,
  path = '',
}: Record<string, string | undefined>): Redirection {
  if (arrow === '<') return { handle: 0, mode: 'read', target: stripQuotes(path) };
  const mode = duplicate !== undefined ? 'duplicate' : arrow === '>>' ? 'append' : 'write';
  return { handle: Number(handle ?? 1), mode, target: duplicate ?? stripQuotes(path) };
}

/**
 * Drops the links that an exit code skips. As in cmd.exe, `&&` binds more tightly than `||`, so a success
 * before `||` skips everything up to the next `&`.
 */
export function skipLinks(links: readonly ChainLink[], exitCode: number): readonly ChainLink[] {
  if (exitCode === 0 && links[0]?.operator === '&&') return links;
  const index = links.findIndex(({ operator }) => operator === '&' || (operator === '||' && exitCode !== 0));
  return index === -1 ? [] : links.slice(index);
}

/** Returns the last program call on a line that is still being typed. */
export function lastStageText(line: string): string {
  const last = [...line.matchAll(piecePattern)].findLast(({ groups }) => groups?.operator !== undefined);
  return last === undefined ? line : line.slice(last.index + last[0].length);
}
