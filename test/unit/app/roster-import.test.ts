import { readFileSync } from 'node:fs';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import writeXlsxFile from 'write-excel-file/universal';
import { findSimilarNames } from '#classroom';
import {
  changeChoices,
  interpretRoster,
  type RosterChoices,
} from '../../../src/app/classroom/instructor/roster/interpret-roster.ts';
import { readRosterFile } from '../../../src/app/classroom/instructor/roster/read-roster-file.ts';
import {
  listNames,
  type RowEdits,
  selectRows,
} from '../../../src/app/classroom/instructor/roster/roster-rows.ts';
import { ANNA_AND_TOM, samples } from './roster-samples.ts';

type Content = string | Uint8Array | Blob;

const fixture = (name: string) => readFileSync(new URL(`rosters/${name}`, import.meta.url));

/** Imports a file as the dialog does. */
async function read(content: Content, choices: RosterChoices = {}, known: string[] = [], edits?: RowEdits) {
  const part = content instanceof Uint8Array ? Uint8Array.from(content) : content;
  const source = await readRosterFile(new File([part], 'roster'));
  if (!source.ok) return { error: source.error };
  const { rows, questions } = interpretRoster(source.value, choices);
  if (!rows.ok) return { error: rows.error };
  const selected = selectRows(rows.value, known, edits);
  return {
    names: listNames(selected),
    skipped: selected
      .flatMap(({ skipped }) => skipped ?? [])
      .filter((one) => !['header', 'blank'].includes(one)),
    question: questions.find(({ isAnswered }) => !isAnswered),
  };
}

async function expectOneQuestion(content: Content, setting: string, names: readonly string[]): Promise<void> {
  const { question } = await read(content);
  expect(question?.setting).toBe(setting);
  const answer = question?.options.find((option) => String(option.names) === String(names));
  expect(await read(content, answer?.choice)).toMatchObject({ names, question: undefined });
}

const SIX_NAMES = ['Anna Berg', 'Jörg Strauß', 'Łukasz Nowak', 'Chloé Lefèvre', 'Li Wei', "Sean O'Brien"];

it.each([
  ['chartsheet.xlsx', SIX_NAMES, []],
  ['no-cell-refs.xlsx', SIX_NAMES, []],
  ['hidden-old-sheet.xlsx', SIX_NAMES, []],
  [
    'formula-errors.xlsx',
    ['Anna Berg', 'Łukasz Nowak', 'Li Wei', "Sean O'Brien"],
    ['formulaError', 'formulaError'],
  ],
  ['canvas.csv', ['Anna Berg'], ['note', 'testStudent']],
  ['french-1252.csv', ['Chloé Lefèvre', 'Benoît Garçon'], []],
  ['last-comma-first.csv', ANNA_AND_TOM, []],
  ['name-surname.csv', ANNA_AND_TOM, []],
  ['student-no.csv', ANNA_AND_TOM, []],
  ['student01.csv', ['Student01', 'Student02', 'Student03'], []],
  ['workbook.xlsx', ['Anna Müller'], []],
])('reads %s with the proposed settings', async (file, names, skipped) => {
  expect(await read(fixture(file))).toEqual({ names, skipped });
});

it.each([
  ['any row', /(?<=<row) r="\d+"/g],
  ['any cell', /(?<=<c) r="\w+"/g],
  ['the second column', / r="B\d+"/g],
  ['the first column', / r="A\d+"/g],
  ['some rows and their cells', / r="[A-Z]?[235]"/g],
])('reads a workbook without references for %s', async (_, references) => {
  expect(await read(editWorkbook(references, '', 'chartsheet.xlsx'))).toEqual({
    names: SIX_NAMES,
    skipped: [],
  });
});

it('places a cell without a reference after an empty cell or one that has a reference', async () => {
  const text = (value: string, reference = '') => `<c${reference} t="inlineStr"><is><t>${value}</t></is></c>`;
  const rows = [
    `<row r="3">${text('First name', ' r="C3"')}${text('Last name')}</row><row/>`,
    `<row><c/><c s="0"/>${text('Anna')}${text('Berg')}</row>`,
    `<row>${text('Tom', ' r="C6"')}${text('Miller')}</row>`,
  ];
  const workbook = editWorkbook(
    /<dimension.*<\/sheetData>/,
    `<sheetData>${rows.join('')}</sheetData>`,
    'no-cell-refs.xlsx',
  );
  expect(await read(workbook)).toEqual({ names: ANNA_AND_TOM, skipped: [] });
});

it.each(Object.entries(samples))(
  'reads %s',
  async (_, { content, names = ANNA_AND_TOM, skipped = [], asks, encoding }) => {
    if (asks === undefined) expect(await read(content, encoding && { encoding })).toEqual({ names, skipped });
    else await expectOneQuestion(content, asks, names);
  },
);

it('reads a table with any separator, quoting and line ending', async () => {
  const rows = [
    ['ID', 'Last name', 'FIRST_NAME'],
    ['1', 'Berg', 'Anna'],
    ['2', 'Miller', ' Tom '],
  ];
  for (const separator of [',', ', ', ';', '\t', '|'])
    for (const quote of ['', '"'])
      for (const newline of ['\n', '\r\n', '\r']) {
        const text = rows
          .map((row) => row.map((cell) => quote + cell + quote).join(separator) + newline)
          .join('');
        expect(await read(text), text).toEqual({ names: ANNA_AND_TOM, skipped: [] });
      }
});

describe('corrections by the instructor', () => {
  it('replace the proposed settings', async () => {
    const text = 'Name;Buddy\nBerg, Anna;Tom Miller';
    expect((await read(text, { columns: [1] })).names).toEqual(['Tom Miller']);
    expect((await read(text, { reordersNames: false })).names).toEqual(['Berg, Anna']);
    expect((await read(text, { headerRow: 0, columns: [1] })).names).toEqual(['Buddy', 'Tom Miller']);
    expect((await read(fixture('french-1252.csv'), { encoding: 'windows-1250' })).names).toContain(
      'Chloé Lefčvre',
    );
    expect(changeChoices({ encoding: 'gbk', headerRow: 2, columns: [1] }, { separator: 'tab' })).toEqual({
      encoding: 'gbk',
      separator: 'tab',
    });
  });

  it('include, rename and exclude rows, but cannot add a name twice', async () => {
    const text = 'Anna Berg\nAnna Berg\nTom Miller\nChloé Lefèvre\nKim Lee';
    const known = ['tom miller', 'Chloe Lefevre'];
    expect((await read(text, {}, known)).skipped).toEqual(['duplicate', 'known', 'similar']);
    const edits = new Map([
      [2, 'Anna K. Berg'],
      [3, 'Tom Miller'],
      [4, 'Chloé Lefèvre'],
      [5, null],
    ]);
    expect(await read(text, {}, known, edits)).toEqual({
      names: ['Anna Berg', 'Anna K. Berg', 'Chloé Lefèvre'],
      skipped: ['known', 'excluded'],
    });
  });
});

describe('a workbook', () => {
  const write = (sheets: Record<string, readonly string[]>) =>
    writeXlsxFile(
      Object.entries(sheets).map(([sheet, cells]) => ({ sheet, data: cells.map((cell) => [cell]) })),
    ).toBlob();

  it('is read from the sheet with names, or after asking which one', async () => {
    const roster = ['Name', ...ANNA_AND_TOM];
    expect(await read(await write({ Notes: ['Bring a laptop'], Spring: roster }))).toEqual({
      names: ANNA_AND_TOM,
      skipped: [],
    });
    await expectOneQuestion(
      await write({ Fall: ['Name', 'Kim Lee'], Spring: roster }),
      'sheet',
      ANNA_AND_TOM,
    );
    await expectOneQuestion(
      await write({ Fall: ['Name', 'Kim Lee'], Spring: ANNA_AND_TOM }),
      'sheet',
      ANNA_AND_TOM,
    );
  });

  it('is read from a hidden sheet if the instructor selects it', async () => {
    expect((await read(fixture('hidden-old-sheet.xlsx'), { sheet: 1 })).names).toEqual([
      'Tom Hart',
      'Eva Lind',
      'Old Timer',
    ]);
  });

  it.each([
    ['<c r="B3"><f>Z1</f><v></v></c>', 'formulaError'],
    ['<c r="B3" t="str"><f>Z1</f></c>', 'formulaError'],
    ['<c r="B3" t="str"><f>Z1</f><v>Strauß</v></c>', null],
  ])('with the last name %s skips the row as %s', async (cell, reason) => {
    const { skipped } = await read(editWorkbook(/<c r="B3".*?<\/c>/, cell, 'chartsheet.xlsx'));
    expect(skipped).toEqual(reason === null ? [] : [reason]);
  });
});

it.each<[string, (row: number) => string]>([
  ['zeros', () => ',,0'],
  ['row numbers', (row) => `,,${row}`],
  ['a constant text', () => ',,Fail'],
  ['account names', (row) => `,,user${row}`],
  ['errors in the name columns', () => '#N/A,#N/A,#DIV/0!'],
])('ignores a formula that is filled down with %s', async (_, fill) => {
  const filler = Array.from({ length: 10_000 }, (_, row) => fill(row));
  const text = ['First name,Last name,Result', 'Anna,Berg,1', 'Tom,Miller,2', ...filler].join('\n');
  expect(await read(text)).toEqual({ names: ANNA_AND_TOM, skipped: [] });
});

it('does not mistake numbered accounts for a formula that is filled down', async () => {
  const accounts = Array.from({ length: 30 }, (_, index) => `Student${index + 1}`);
  const text = ['Name,Note', 'Anna Berg,Paid', ...accounts.map((name) => `${name},`)].join('\n');
  expect((await read(text)).names).toEqual(['Anna Berg', ...accounts]);
});

function editWorkbook(from: string | RegExp, to: string, file = 'workbook.xlsx'): Uint8Array {
  const parts = unzipSync(fixture(file));
  const path = 'xl/worksheets/sheet1.xml';
  return zipSync(
    { ...parts, [path]: strToU8(strFromU8(parts[path] ?? new Uint8Array()).replace(from, to)) },
    { level: 1 },
  );
}

it.each<[string, () => Content, object]>([
  ['a large file', () => 'x'.repeat(2_000_001), { code: 'tooLarge' }],
  ['too many rows', () => 'x\n'.repeat(5001), { code: 'tooManyRows' }],
  ['an open quotation', () => 'Name;Room\n"Anna;7\nBert;8', { code: 'quotes', row: 2 }],
  [
    'a workbook that unpacks to over 20 MB',
    () => editWorkbook('Anna', ' '.repeat(20_000_000)),
    { code: 'workbookTooLarge' },
  ],
  [
    'a workbook with a distant cell',
    () => editWorkbook('r="B2"', 'r="XFD1048576"'),
    { code: 'workbookTooLarge' },
  ],
  ['a truncated workbook', () => fixture('workbook.xlsx').subarray(0, 2000), { code: 'damagedWorkbook' }],
  ['an .xls file', () => Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0xa1), { code: 'legacyWorkbook' }],
  ['an .ods file', () => zipSync({ 'content.xml': strToU8('<a/>') }), { code: 'format' }],
  ['a .numbers file', () => zipSync({ 'Index/Document.iwa': strToU8('a') }), { code: 'format' }],
  ['a web page', () => '<html><table><tr><td>Name', { code: 'format' }],
  ['a PDF file', () => '%PDF-1.7\nName', { code: 'format' }],
])('rejects %s', async (_, create, error) => {
  expect((await read(create())).error).toMatchObject(error);
});

it.each([
  ['Chloe Lefevre', 'Chloé Lefèvre', true],
  ['Lefevre, Chloe', 'Chloé Lefèvre', true],
  ['Joerg Strauss', 'Jörg Strauß', true],
  ['Jorg Muller', 'Joerg Mueller', true],
  ['Lukasz Walesa', 'Łukasz Wałęsa', true],
  ['Soeren Aagaard', 'Søren Ågård', true],
  ['Anne Marie OBrien', 'Anne-Marie O’Brien', true],
  ['Annemarie Berg', 'Anne-Marie Berg', true],
  ['Chloe', 'Chloé Lefèvre', false],
  ['Anna Berg', 'Anne Berg', false],
  ['Student 12', 'Student 21', false],
  ['?', '!', false],
])('treats %s as a spelling of %s: %s', (entered, name, isSimilar) => {
  expect(findSimilarNames([{ name }], entered).length > 0).toBe(isSimilar);
});
