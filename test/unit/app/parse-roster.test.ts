import { expect, it } from 'vitest';
import { MAX_ROSTER_SIZE } from '#classroom';
import { MAX_ROSTER_LENGTH, parseRoster } from '../../../src/app/instructor/course/parse-roster.ts';

const NAMES = ['Jörg Müller', "Ann O'Neil"];
const tables = {
  'one name column': [
    ['Name', 'Email'],
    ['Jörg Müller', 'j@example.com'],
    ["Ann O'Neil", ''],
  ],
  'separate name columns': [
    ['ID', 'Last name', 'FIRST_NAME'],
    ['1', 'Müller', 'Jörg'],
    ['2', "O'Neil", ' Ann '],
  ],
  'German headers below a title': [
    ['Kurs 12', ''],
    ['', ''],
    ['Name', 'Vorname'],
    ['Müller', 'Jörg'],
    ['', ''],
    ["O'Neil", 'Ann'],
  ],
};

it.each(Object.entries(tables))('reads %s with any delimiter, quoting and line ending', (_, rows) => {
  for (const delimiter of [',', ';', '\t'])
    for (const quote of ['', '"'])
      for (const newline of ['\n', '\r\n', '\r']) {
        const lines = rows.map((row) => row.map((cell) => quote + cell + quote).join(delimiter) + newline);
        expect(parseRoster(lines.join('')), lines.join('')).toEqual({ ok: true, value: NAMES });
      }
});

it.each([
  ['a plain list', "\nJo\u0308rg\u00a0Müller\n\nAnn O'Neil", NAMES],
  ['a single column with commas', 'Name\nMüller, Jörg', ['Müller, Jörg']],
  ['trailing delimiters and a total', 'Name;\nAnna;\nTotal;1', ['Anna']],
  ['a separator line', 'sep=;\nName;Room\n=1+1;7', ['=1+1']],
])('reads %s', (_, text, value) => {
  expect(parseRoster(text)).toEqual({ ok: true, value });
});

it.each([
  ['Name\n\n', { code: 'empty' }],
  ['Anna,Berg\nBert,Cole', { code: 'noHeader' }],
  ['Name;Room\n"Anna;7\nBert;8', { code: 'quotes', row: 2 }],
  ['Name;Room\nAnna;7\n;8', { code: 'badName', row: 3 }],
  [`Anna\n${'x'.repeat(41)}`, { code: 'badName', row: 2 }],
  ['Anna\n---', { code: 'badName', row: 2 }],
  ['Anna\n\nANNA', { code: 'duplicate', row: 3, name: 'ANNA' }],
  [Array.from({ length: MAX_ROSTER_SIZE + 1 }, (_, index) => `T${index}`).join('\n'), { code: 'tooMany' }],
  ['\n'.repeat(MAX_ROSTER_LENGTH + 1), { code: 'tooLarge' }],
])('rejects unusable roster %#', (text, error) => {
  expect(parseRoster(text)).toEqual({ ok: false, error });
});
