import { strFromU8, unzipSync } from 'fflate';
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { CREATED_WITH } from '#version';
import { formatCsv } from '../../../src/app/classroom/instructor/spreadsheet/csv.ts';
import { createWorkbook } from '../../../src/app/classroom/instructor/spreadsheet/xlsx.ts';

const DATE = new Date(2026, 2, 1, 14, 5);

it.each([
  ['en', ',', '87.5'],
  ['de', ';', '87,5'],
])('writes the separators that Excel expects in %s', (language, delimiter, number) => {
  const text = formatCsv([['Müller, "J"; B', 87.5, DATE, '']], language);
  expect(text.startsWith('\ufeff')).toBe(true);
  expect(Papa.parse(text, { delimiter, skipEmptyLines: true }).data).toEqual([
    ['Müller, "J"; B', number, '2026-03-01 14:05', ''],
  ]);
});

it.each([
  ['=1+1', "'=1+1"],
  ['-Anna', "'-Anna"],
  ['@home', "'@home"],
  ['007', '="007"'],
  ['3 / 5', '="3 / 5"'],
  ['1"&A1&"', '1"&A1&"'],
])('keeps the name %s as text in CSV', (name, cell) => {
  expect(Papa.parse(formatCsv([[name]], 'en'), { delimiter: ',' }).data[0]).toEqual([cell]);
});

it('writes text, numbers and local dates to a workbook, and no formulas', async () => {
  const blob = await createWorkbook({
    Noten: [
      ['Name', 'Punkte', 'Datum'],
      ['=A1 <b>', 87.5, DATE],
      ['007', '', ''],
    ],
  });
  const files = unzipSync(new Uint8Array(await blob.arrayBuffer()));
  const read = (name: string) => strFromU8(files[`xl/${name}.xml`] ?? new Uint8Array());
  const sheet = read('worksheets/sheet1');
  expect(read('sharedStrings')).toMatch(/>=A1 &lt;b&gt;<.*>007</s);
  expect(strFromU8(files['docProps/core.xml'] ?? expect.fail())).toContain(`>${CREATED_WITH}<`);
  expect(sheet).not.toContain('<f>');
  expect(sheet).toMatch(/r="A3"[^>]* t="s"/);
  expect(sheet).toMatch(/r="B2"[^>]*><v>87.5</);
  // Day 46,082 of the spreadsheet calendar is March 1, 2026.
  expect(Number(/r="C2"[^>]*><v>([\d.]+)/.exec(sheet)?.[1])).toBeCloseTo(46_082 + (14 * 60 + 5) / 1440, 5);
});
