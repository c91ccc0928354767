import { describe, expect, it, test } from 'vitest';
import {
  hasUnquotedSeparator,
  isOption,
  matchesAbbreviation,
  splitList,
  splitOnce,
  stripQuotes,
  tokenize,
} from '../../../src/prompt/tokens.ts';

describe('command-line tokens', () => {
  it.each([
    ['', []],
    ['   ', []],
    ['cluster node', ['cluster', 'node']],
    ['a  "b c"\td', ['a', '"b c"', 'd']],
    ['/type:"IP Address" x', ['/type:"IP Address"', 'x']],
    ['never "closed one', ['never', '"closed one']],
  ])('%j', (line, tokens) => {
    expect(tokenize(line)).toEqual(tokens);
  });

  test('are split at the first separator outside quotes', () => {
    expect(splitOnce('Drive="S:"', '=')).toEqual(['Drive', '"S:"']);
    expect(splitOnce('/moveto:NODE2', ':=')).toEqual(['/moveto', 'NODE2']);
    expect(splitOnce('/x="a:b"', ':=')).toEqual(['/x', '"a:b"']);
    expect(splitOnce('"a:b"', ':')).toEqual(['"a:b"', null]);
    expect(splitOnce('a:', ':')).toEqual(['a', '']);
  });

  test('are split into lists', () => {
    expect(splitList('NODE1,"NODE 2", x')).toEqual(['NODE1', 'NODE 2', 'x']);
    expect(splitList('"a,b"')).toEqual(['a,b']);
    expect(splitList('')).toEqual(['']);
  });

  test('can contain quoted separators', () => {
    expect(hasUnquotedSeparator('a "b|c"', '|')).toBe(false);
    expect(hasUnquotedSeparator('a | b', '|')).toBe(true);
    expect(stripQuotes('"a" b')).toBe('a b');
  });

  test('are options when they begin with a slash or hyphen and a letter', () => {
    expect(['/pause', '-s', '/?'].every(isOption)).toBe(true);
    expect(['pause', '/', '-1', '\\\\A'].some(isOption)).toBe(false);
  });

  test('match any abbreviation that includes the required prefix', () => {
    expect(
      ['force', 'forcec', 'FORCECLEANUP'].every((word) => matchesAbbreviation('force[cleanup]', word)),
    ).toBe(true);
    expect(['forc', 'forcex', ''].some((word) => matchesAbbreviation('force[cleanup]', word))).toBe(false);
    expect(matchesAbbreviation('pause', 'pause')).toBe(true);
    expect(matchesAbbreviation('pause', 'pau')).toBe(false);
  });
});
