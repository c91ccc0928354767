import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { maskCodeSpans, splitCodeSpans } from '#kernel';
import { listProgramDescriptions } from '#prompt';
import { compileWithFile, readLevelFile } from './support.ts';

/** The programs whose names are also ordinary words. They count only after "run" or before a path or an address. */
const ORDINARY_WORDS = new Set(
  'cluster convert copy echo erase exit find help more move ping rename route services set setup shutdown start time type update'.split(
    ' ',
  ),
);

const programs = listProgramDescriptions(() => false).flatMap(({ names }) => names);
const anyOf = (names: readonly string[]) => `(?:${names.join('|').replaceAll('.', '\\.')})`;
const word = (pattern: string) => String.raw`(?<![\p{L}\d.\\-])${pattern}(?![\p{L}\d-]|\.\p{L})`;

const UNMARKED_COMMAND = new RegExp(
  [
    word(anyOf(programs.filter((name) => !ORDINARY_WORDS.has(name)))),
    word(`(?:Run|then run|and run) ${anyOf(programs)}`),
    String.raw`${word(anyOf(programs))} (?:-[a-z]|[A-Z]:\\|\\\\|\d+\.\d+\.)`,
    `, run:? ${word(anyOf(programs))}`,
    // A switch, with or without its program.
    String.raw`(?<!\S)/[a-z]+`,
    '`',
  ].join('|'),
  'u',
);

const hasUnmarkedCommand = (text: string): boolean => UNMARKED_COMMAND.test(maskCodeSpans(text));

const root = new URL('../../', import.meta.url);
const listFiles = (folder: string, pattern: RegExp): readonly string[] =>
  readdirSync(new URL(folder, root), { recursive: true, encoding: 'utf8' })
    .map((file) => `${folder}/${file.replaceAll('\\', '/')}`)
    .filter((file) => pattern.test(file));

/** Lists every string with the keys that lead to it, as in `.objectives.first.hints.2`. */
function listStrings(value: unknown, path = ''): readonly (readonly [path: string, text: string])[] {
  if (typeof value === 'string') return [[path, value]];
  if (typeof value !== 'object') return [];
  return Object.entries(value ?? {}).flatMap(([key, child]) => listStrings(child, `${path}.${key}`));
}

describe('built-in text', () => {
  it.each([
    ['levels', /text\.\w+\.yaml$/, /^\.(?:briefing|twists|causes|tempting|lessons)|\.(?:why|hints)\b/],
    ['levels/tasks', /tasks\/[^/]+\.yaml$/, /^\.text\..*\.(?:expected|solution)\b/],
    ['learning-path', /\.yaml$/, /(?:\.idea|\.today\.\w+|\.question\..*(?:text|explanation))\.(?:en|de)$/],
    ['src/i18n/locales', /\/(?:case-coach|coach|debrief|room)\.json$/, /./],
    ['src/i18n/locales', /\/glossary\.json$/, /\.definition$/],
  ])('marks every command in %s (%s)', (folder, files, prose) => {
    const texts = listFiles(folder, files).flatMap((file) =>
      listStrings(parse(readFileSync(new URL(file, root), 'utf8')))
        .filter(([path]) => prose.test(path))
        .map(([, text]) => ({ file, text })),
    );
    expect(texts.length).toBeGreaterThan(100);
    expect(texts.filter(({ text }) => hasUnmarkedCommand(text))).toEqual([]);
  });

  it.each([
    'Compare the output of ipconfig.',
    'Run cluster group to list the groups.',
    'Verschieben Sie die Datei mit move S:\\a S:\\b.',
    'Start the service with /fixquorum.',
    'Run `cluster group',
  ])('would not be accepted with "%s"', (text) => expect(hasUnmarkedCommand(text)).toBe(true));
});

describe("an author's text", () => {
  it('marks a command with a pair of backticks', () => {
    expect(splitCodeSpans('Run `cluster res "Disk S:" /priv`.')).toEqual([
      { text: 'Run ', isCode: false },
      { text: 'cluster res "Disk S:" /priv', isCode: true },
      { text: '.', isCode: false },
    ]);
  });

  it.each(['Press the ` key.', 'Don`t move it, and don`t restart it.', 'Press ` or `.', '``', '```sh```'])(
    'keeps the backticks in "%s"',
    (text) => expect(splitCodeSpans(text)).toEqual([{ text, isCode: false }]),
  );

  it('loses the marks in titles and keeps them in paragraphs', () => {
    const text = parse(readLevelFile('text en'));
    const marked = 'Run `ver`';
    const [id = ''] = Object.keys(text.objectives);
    const objectives = { ...text.objectives, [id]: { ...text.objectives[id], title: marked, why: marked } };
    const { level } = compileWithFile('text en', JSON.stringify({ ...text, title: marked, objectives }));
    expect(level?.texts['en']).toMatchObject({
      title: 'Run ver',
      objectives: { [id]: { title: 'Run ver', why: marked } },
    });
  });
});
