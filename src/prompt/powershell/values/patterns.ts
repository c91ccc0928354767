// The operations that use regular expressions and wildcards.
import { createFatalError } from '../messages.ts';
import { compileRegex, findGroup, type Regex } from '../regex/compiler.ts';
import { type Match, Matcher } from '../regex/matcher.ts';
import { checkLength, PsHash } from './values.ts';
import { compileWildcard, matchesWildcard } from './wildcards.ts';

export interface MatchOptions {
  readonly isCaseSensitive?: boolean;
  /** Counts the work against the script's limit on steps. */
  readonly spend: (steps: number) => void;
}

const MAX_PATTERN_LENGTH = 1_000;
const MAX_CACHED_PATTERNS = 16;

/** A filter uses the same patterns for all of its input, so the latest ones are kept. */
function createCache<T>(compile: (pattern: string, isCaseSensitive: boolean) => T) {
  const cache = new Map<string, T>();
  return (pattern: string, isCaseSensitive = false): T => {
    if (pattern.length > MAX_PATTERN_LENGTH) throw createFatalError('tooLarge');
    const key = `${isCaseSensitive} ${pattern}`;
    const compiled = cache.get(key) ?? compile(pattern, isCaseSensitive);
    if (cache.size >= MAX_CACHED_PATTERNS) cache.clear();
    cache.set(key, compiled);
    return compiled;
  };
}

export const escapePattern = (text: string): string =>
  text.replaceAll(/[\\.+*?()|[{^$# \t\n\f\r]/g, (character) =>
    character < ' ' ? JSON.stringify(character).slice(1, -1) : `\\${character}`,
  );

const getWildcard = createCache(compileWildcard);

/** Implements `-like`, with the wildcards `*`, `?` and `[a-z]`. Pass `options` if a script supplies the text. */
export function isLike(text: string, wildcard: string, options?: MatchOptions): boolean {
  const parts = getWildcard(wildcard, options?.isCaseSensitive);
  options?.spend(((text.length + 10) * wildcard.length) / 20);
  return matchesWildcard(text, parts);
}

const getRegex = createCache(compileRegex);

/** Every use counts the compilation, so that the cache has no effect on a script's timing. */
function prepare(text: string, pattern: string, { isCaseSensitive, spend }: MatchOptions) {
  const regex = getRegex(pattern, isCaseSensitive);
  spend((pattern.length + regex.program.length) / 10);
  return { regex, matcher: new Matcher(regex, text, spend) };
}

/** Returns the groups of the first match, as `$Matches` holds them. A named group has no numeric key. */
export function findMatch(text: string, pattern: string, options: MatchOptions): PsHash | null {
  const { regex, matcher } = prepare(text, pattern, options);
  const match = matcher.findNext();
  if (match === undefined) return null;
  const groups = new PsHash();
  for (const [index, { name, number }] of regex.groups.entries()) {
    const value = match.captures[index] ?? null;
    if (value !== null) groups.set(name === String(number) ? number : name, value);
  }
  return groups;
}

/** Lists the text between the matches, and in place of each match the result of `replace`. */
function divide(text: string, matcher: Matcher, replace: (match: Match) => readonly string[], limit = 0) {
  const pieces: string[] = [];
  let [position, length] = [0, text.length];
  for (let count = 1; count !== limit; count += 1) {
    const match = matcher.findNext();
    if (match === undefined) break;
    const inserted = replace(match);
    length = checkLength(inserted.reduce((sum, piece) => sum + piece.length + 1, length));
    pieces.push(text.slice(position, match.start), ...inserted);
    position = match.end;
  }
  return [...pieces, text.slice(position)];
}

/** Returns the text for a substitution such as `$1`. A reference to a missing group stays as it is. */
function substitute({ groups }: Regex, text: string, { start, end, captures }: Match, token: string): string {
  const name = token.replaceAll(/^\$\{?|}$/g, '');
  if (token === '$$') return '$';
  if (token === '$_') return text;
  if (token === '$`') return text.slice(0, start);
  if (token === "$'") return text.slice(end);
  const index = name === '&' ? 0 : name === '+' ? groups.length - 1 : findGroup(groups, name);
  return index < 0 ? token : (captures[index] ?? '');
}

export function replaceMatches(
  text: string,
  pattern: string,
  replacement: string,
  options: MatchOptions,
): string {
  const { regex, matcher } = prepare(text, pattern, options);
  const tokens = replacement.split(/(\$(?:[$&`'+_]|\d+|\{[\p{L}\p{Nd}_]+\}))/u);
  if (tokens.length > MAX_PATTERN_LENGTH) throw createFatalError('tooLarge');
  options.spend(replacement.length / 40);
  const replace = (match: Match) => {
    options.spend((tokens.length * regex.groups.length) / 10);
    return tokens.map((token, index) => (index % 2 === 0 ? token : substitute(regex, text, match, token)));
  };
  const result = divide(text, matcher, replace).join('');
  options.spend(result.length / 40);
  return result;
}

/** The text of the groups that took part is included between the pieces. */
export function splitAtMatches(
  text: string,
  pattern: string,
  limit: number,
  options: MatchOptions,
): string[] {
  const listGroups = ({ captures }: Match) => captures.slice(1).filter((capture) => capture !== null);
  return divide(text, prepare(text, pattern, options).matcher, listGroups, limit);
}
