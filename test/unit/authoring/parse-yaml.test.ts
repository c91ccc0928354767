import { describe, expect, it } from 'vitest';
import { describeLevelError } from '#content';
import { translateEnglish } from '#courseware/translate';
import { parseYaml } from '../../../src/authoring/parse-yaml.ts';

const nbsp = '\u00a0';

/** Pairs of YAML text and its expected value. */
const validInputs: readonly (readonly [string, unknown])[] = [
  ['a: 010', { a: 10 }],
  ['a: 0.125', { a: 0.125 }],
  ['a: 1.2500', { a: 1.25 }],
  ['a: 09:00', { a: '09:00' }],
  ['%YAML 1.1\n---\na: no\nb: 13:00', { a: 'no', b: '13:00' }],
  ['a: [1,2]', { a: [1, 2] }],
  ['01: x\n1: y', { '01': 'x', 1: 'y' }],
  ['__proto__: 1', Object.fromEntries([['__proto__', 1]])],
  ['a: &one [x]\nb: *one', { a: ['x'], b: ['x'] }],
  ['a: x # why\nb: y  #why', { a: 'x', b: 'y' }],
  ['a: |\n  x #1\n', { a: 'x #1\n' }],
  [`a:${nbsp}x${nbsp}y\n${nbsp}${nbsp}`, { a: 'x y' }],
  ['a: Bu\u0308ro', { a: 'Büro' }],
  ['a:\tx', { a: 'x' }],
];

/** Invalid or misleading YAML: the error's position and code, the input, and part of the message. */
const invalidInputs: readonly (readonly [string, string, string])[] = [
  ['2:4 yaml.thousands', 'b: 1\na: 1.000', '1000'],
  ['1:4 yaml.thousands', 'a: 1.250', '1.2500'],
  ['1:13 yaml.comma', 'a: { users: 1,000 }', '1,000'],
  ['1:5 yaml.comma', 'a: [1,5GB, 2GB]', '1,5GB'],
  ['1:9 yaml.comment', 'a: Team #1', '#1'],
  ['1:4 yaml.comment', 'a: #1', '#1'],
  ['1:4 yaml.anchor', 'a: &Co KG', '&Co'],
  ['1:4 yaml.alias', 'a: *word', '*'],
  ['1:8 yaml.alias', 'a: &a [*a]', '*'],
  ['3:1 yaml.duplicate', 'a: 1\nb: 2\na: 3', '"a"'],
  ['2:1 yaml.duplicate', '1: x\n"1": y', '"1"'],
  ['1:4 yaml.quotes', 'a: “NODE1”', '“NODE1”'],
  ['2:1 yaml.tab', 'a:\n\tb: 1', 'tab'],
  ['1:4 yaml.colon', 'a: x: y', 'colon'],
  ['1:4 yaml.start', 'a: @x', 'begin'],
  ['1:1 yaml.fence', '```yaml\na: 1\n```', '```'],
  ['2:1 yaml.documents', 'a: 1\n---\na: 2', 'second'],
  ['2:5 file.damaged', 'a: x\nb: M\ufffdller', 'lost'],
  ['1:5 file.character', 'a: x\0', 'U+0000'],
  ['1:1 file.empty', '# nothing\n', 'empty'],
  ['1:54 file.deep', `a: ${'['.repeat(60)}`, '50'],
  ['51:51 file.deep', Array.from({ length: 60 }, (_, depth) => `${' '.repeat(depth)}a:`).join('\n'), '50'],
  ['1:1 file.large', 'a: x\n'.repeat(200_000), '512 kB'],
];

function firstErrorIn(text: string, kind: 'names' | 'prose'): readonly [string, string] {
  const [problem] = parseYaml(text, 'file.yaml', kind).problems;
  if (problem === undefined) return ['', ''];
  const { message, remedy } = describeLevelError(problem, translateEnglish);
  return [`${problem.line}:${problem.column} ${problem.code}`, `${message} ${remedy}`];
}

describe('parseYaml', () => {
  it.each(validInputs)('parses %j as the author intended', (text, value) => {
    expect(parseYaml(text, 'file.yaml')).toMatchObject({ problems: [] });
    expect(parseYaml(text, 'file.yaml').value).toEqual(value);
  });

  it.each(invalidInputs)('reports the position and cause of an error: %s', (place, text, fragment) => {
    const [where, message] = firstErrorIn(text, 'names');
    expect(where).toBe(place);
    expect(message).toContain(fragment);
  });

  it('rejects a title that a # character would truncate', () => {
    expect(firstErrorIn('title: Power # and more', 'prose')[0]).toBe('1:14 yaml.comment');
    expect(firstErrorIn('title: Power  #2', 'prose')[0]).toBe('1:15 yaml.comment');
    expect(parseYaml('title: Power  # checked', '', 'prose').value).toEqual({ title: 'Power' });
  });

  it('preserves typographic characters in prose', () => {
    const text = `title: “Power”${nbsp}– 10${nbsp}GB\nsummary:${nbsp}x`;
    expect(parseYaml(text, '', 'prose').value).toEqual({
      title: `“Power”${nbsp}– 10${nbsp}GB`,
      summary: 'x',
    });
  });

  it('limits alias expansion', () => {
    const folds = Array.from(
      { length: 30 },
      (_, at) => `a${at + 1}: &a${at + 1} [*a${at}, *a${at}, *a${at}]`,
    );
    expect(firstErrorIn(['a0: &a0 [x]', ...folds].join('\n'), 'names')[0]).toMatch(/ yaml\.repeated$/);
  });
});
