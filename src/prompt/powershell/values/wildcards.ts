import { createFatalError } from '../messages.ts';
import { type CharacterTest, ignoreCase, toLower } from '../regex/characters.ts';

/** An asterisk, or the test for one UTF-16 code unit. */
type WildcardPart = '*' | CharacterTest;

/** Matches a set in brackets, or one character. A backtick escapes the next character. */
const TOKEN = /\[((?:`.|.)(?:`.|[^\]`])*)\]|`?./gs;
const RANGE = /(`?.)(?:-(`?.))?/gs;

const toCode = (literal: string): number => literal.charCodeAt(literal.length - 1);

export function compileWildcard(wildcard: string, isCaseSensitive: boolean): readonly WildcardPart[] {
  const invalid = () => createFatalError('wildcard', { text: wildcard.slice(0, 80) });
  return Array.from(wildcard.matchAll(TOKEN), ([token, members]): WildcardPart => {
    if (token === '[' || token === '`') throw invalid();
    if (token === '*') return token;
    if (token === '?') return () => true;
    if (members === undefined) {
      const fold = isCaseSensitive ? (code: number) => code : toLower;
      const wanted = fold(toCode(token));
      return (code) => fold(code) === wanted;
    }
    const ranges = Array.from(members.matchAll(RANGE), ([, from = '', to = from]) => ({
      from: toCode(from),
      to: toCode(to),
    }));
    if (ranges.some(({ from, to }) => from > to)) throw invalid();
    const isMember: CharacterTest = (code) => ranges.some(({ from, to }) => from <= code && code <= to);
    return isCaseSensitive ? isMember : ignoreCase(isMember);
  });
}

/** A mismatch returns only to the latest asterisk, so each part is tested at most once for each character. */
export function matchesWildcard(text: string, parts: readonly WildcardPart[]): boolean {
  let next = 0;
  let position = 0;
  let afterAsterisk = -1;
  let asteriskEnd = 0;
  while (position < text.length) {
    const part = parts[next++];
    if (part === '*') {
      afterAsterisk = next;
      asteriskEnd = position;
    } else if (part?.(text.charCodeAt(position))) position += 1;
    else if (afterAsterisk < 0) return false;
    else {
      next = afterAsterisk;
      position = ++asteriskEnd;
    }
  }
  return parts.slice(next).every((part) => part === '*');
}
