// A script's patterns run on RE2, whose time is linear, because a backtracking match could not be interrupted.
import { type Matcher, RE2JS, RE2JSException } from 're2js';
import { createFatalError } from '../messages.ts';
import { checkLength, PsHash } from './values.ts';

const MAX_PATTERN_LENGTH = 1_000;
let latest: { readonly key: string; readonly expression: RE2JS } | undefined;

/** A filter uses one pattern for all of its input, so the latest one is kept. */
function compile(pattern: string, isCaseSensitive: boolean): RE2JS {
  const key = `${isCaseSensitive} ${pattern}`;
  if (pattern.length > MAX_PATTERN_LENGTH) throw createFatalError('tooLarge');
  try {
    if (latest?.key !== key)
      latest = { key, expression: RE2JS.compile(pattern, isCaseSensitive ? 0 : RE2JS.CASE_INSENSITIVE) };
    return latest.expression;
  } catch (error) {
    throw error instanceof RE2JSException
      ? createFatalError('pattern', { text: pattern.slice(0, 80) })
      : error;
  }
}

export const escapePattern = (text: string): string => text.replaceAll(/[\\.+*?()|[{^$# ]/g, '\\$&');

/** Implements `-like`, with the wildcards `*`, `?` and `[a-z]`. */
export function isLike(text: string, wildcard: string, isCaseSensitive = false): boolean {
  if (wildcard.length > MAX_PATTERN_LENGTH) throw createFatalError('tooLarge');
  const pattern = wildcard.replaceAll(/`[*?[\]]|\[[\w-]+]|[\s\S]/g, (token) => {
    if (token === '*' || token === '?') return token === '*' ? '.*' : '.';
    return token.length > 2 ? token : escapePattern(token.slice(-1));
  });
  return compile(`(?s)${pattern}`, isCaseSensitive).matches(text);
}

/** Returns the groups of the first match, as `$Matches` holds them. */
export function findMatch(text: string, pattern: string, isCaseSensitive = false): PsHash | null {
  const expression = compile(pattern, isCaseSensitive);
  const matcher = expression.matcher(text);
  if (!matcher.find()) return null;
  const groups = new PsHash();
  const names = new Map(Object.entries(expression.namedGroups()).map(([name, index]) => [index, name]));
  // .NET does not give a named group one of the first numbers.
  let number = 0;
  for (let index = 0; index <= matcher.groupCount(); index += 1) {
    const [key, value] = [names.get(index) ?? number++, matcher.group(index)];
    if (value !== null) groups.set(key, value);
  }
  return groups;
}

/** Lists the text between the matches, and in place of each match the result of `replace`. */
function divide(
  text: string,
  expression: RE2JS,
  replace: (matcher: Matcher) => readonly string[],
  limit = 0,
) {
  const matcher = expression.matcher(text);
  const pieces: string[] = [];
  let [position, length] = [0, text.length];
  for (let count = 1; count !== limit && matcher.find(); count += 1) {
    const inserted = replace(matcher);
    length = checkLength(inserted.reduce((sum, piece) => sum + piece.length + 1, length));
    pieces.push(text.slice(position, matcher.start()), ...inserted);
    position = matcher.end();
  }
  return [...pieces, text.slice(position)];
}

export function replaceMatches(
  text: string,
  pattern: string,
  replacement: string,
  isCaseSensitive: boolean,
): string {
  const expression = compile(pattern, isCaseSensitive);
  const names = new Map(Object.entries(expression.namedGroups()));
  const tokens = replacement.split(/(\$(?:[$&]|\d+|\{\w+}))/);
  const expand = (matcher: Matcher, token: string) => {
    const name = token.replaceAll(/^\$\{?|}$/g, '');
    const index = name === '&' ? 0 : (names.get(name) ?? Number(name));
    return index <= matcher.groupCount() ? (matcher.group(index) ?? '') : name === '$' ? name : token;
  };
  const replace = (matcher: Matcher) =>
    tokens.map((token, index) => (index % 2 === 0 ? token : expand(matcher, token)));
  if (tokens.length > MAX_PATTERN_LENGTH) throw createFatalError('tooLarge');
  return divide(text, expression, replace).join('');
}

export function splitAtMatches(
  text: string,
  pattern: string,
  limit: number,
  isCaseSensitive: boolean,
): string[] {
  const listGroups = (matcher: Matcher) =>
    Array.from({ length: matcher.groupCount() }, (_, index) => matcher.group(index + 1) ?? []).flat();
  return divide(text, compile(pattern, isCaseSensitive), listGroups, limit);
}
