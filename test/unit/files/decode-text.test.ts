import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { decodeText, findNestingError, findSizeError, jsonLimits, yamlLimits } from '#files';
import { parseYaml } from '../../../src/authoring/parse-yaml.ts';

const bytes = (...parts: (string | readonly number[])[]): Uint8Array =>
  Buffer.concat(parts.map((part) => Buffer.from(part as string, 'utf8')));
const encodeUtf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

/** Encodes German letters and typographic punctuation as Windows-1252. */
function encodeWindows1252(text: string): Uint8Array {
  const marks: Readonly<Record<string, number>> = {
    '„': 0x84,
    '“': 0x93,
    '”': 0x94,
    '’': 0x92,
    '–': 0x96,
    '…': 0x85,
  };
  return Uint8Array.from(text, (letter) => marks[letter] ?? letter.charCodeAt(0));
}

/** Encodings that common editors and spreadsheet programs produce. */
const encodings: Readonly<Record<string, (text: string) => Uint8Array>> = {
  'UTF-8': (text) => bytes(text),
  'UTF-8 with a byte-order mark': (text) => bytes('\ufeff', text),
  'UTF-16, as Notepad saves "Unicode"': (text) => encodeUtf16(`\ufeff${text}`),
  'UTF-16 big-endian': (text) => encodeUtf16(`\ufeff${text}`).swap16(),
  'UTF-16 without a BOM': (text) => encodeUtf16(text),
  'UTF-16 big-endian without a BOM': (text) => encodeUtf16(text).swap16(),
  'Windows-1252': encodeWindows1252,
};

const lineEnds: Readonly<Record<string, (text: string) => string>> = {
  Windows: (text) => text.replaceAll('\n', '\r\n'),
  'old Mac': (text) => text.replaceAll('\n', '\r'),
  'mixed line endings': (text) => text.replace('\n', '\r\n'),
  'blank lines at the end': (text) => `${text}\n \n\n`,
  none: (text) => text.trimEnd(),
};

const root = fileURLToPath(new URL('../../../', import.meta.url));
const folder = 'levels/06-somebody-elses-cluster';
const files = [
  ...readdirSync(join(root, folder)).map((name) => `${folder}/${name}`),
  'test/scenarios/found-by-chance.yaml',
];

describe('reads the same content for every supported encoding and line ending', () => {
  it.each(files)('%s', (name) => {
    const clean = readFileSync(join(root, name), 'utf8');
    const kind = name.includes('text.') ? 'prose' : 'names';
    const { value, problems } = parseYaml(clean, name, kind);
    expect(problems).toEqual([]);
    for (const [encoding, encode] of Object.entries(encodings)) {
      expect(decodeText(encode(clean)), encoding).toEqual({ ok: true, value: clean });
    }
    for (const [system, change] of Object.entries(lineEnds)) {
      expect(parseYaml(change(clean), name, kind), system).toMatchObject({ value, problems: [] });
    }
  });
});

describe('rejects an ambiguous encoding and reports the position', () => {
  it.each([
    ['Cyrillic in Windows-1251', bytes('a: 1\nb: ', [0xcf, 0xf0, 0xe8]), [2, 4, '0xCF']],
    ['a DOS umlaut', bytes('K', [0x94], 'nig'), [1, 2, '”n']],
    ['a DOS umlaut at the start of a word', bytes('b: ', [0x84], 'ndern'), [1, 4, '„n']],
    ['German in Mac OS Roman', bytes('Stra', [0xa7], 'e'), [1, 4, 'a§']],
    ['a byte that could be a French or Czech letter', bytes('tr', [0xe8], 's'), [1, 3, '0xE8']],
    ['truncated UTF-16', Uint8Array.of(0xff, 0xfe, 0x61, 0, 0x62), [1, 1, 'UTF-16']],
  ])('%s', (_name, input, [line, column, found]) => {
    expect(decodeText(input)).toEqual({
      ok: false,
      error: { line, column, code: 'file.encoding', params: { found } },
    });
  });
});

describe('limits', () => {
  it('checks the size without reading the file', () => {
    expect(findSizeError(yamlLimits.bytes, yamlLimits)).toBeNull();
    expect(findSizeError(50_000_000, yamlLimits)).toMatchObject({
      code: 'file.large',
      params: { size: '48829 kB', limit: '512 kB' },
    });
    expect(findSizeError(63_000_000, jsonLimits.save)?.code).toBe('file.large');
  });

  it('checks the nesting depth and ignores brackets in strings', () => {
    const nested = (depth: number) =>
      `{"a":"[[[\\"[[",\n"b":${'['.repeat(depth - 1)}${']'.repeat(depth - 1)}}`;
    expect(findNestingError(nested(4), 4)).toBeNull();
    expect(findNestingError(nested(5), 4)).toEqual({
      line: 2,
      column: 8,
      code: 'file.deep',
      params: { limit: 4 },
    });
  });
});
