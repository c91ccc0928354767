import { strFromU8, unzipSync, zipSync } from 'fflate';
import readXlsxFile from 'read-excel-file/universal';
import { err, ok, type Result } from '#kernel';
import { BYTES_PER_MB, rosterLimits, type Sheet } from './roster-source.ts';

/** The library fills the rectangle up to the last cell, so one distant cell could exhaust the memory. */
const MAX_CELLS = 4_000_000;
const FILLED_CELL = /<(?:\w+:)?c\s(?:[^<>]*\s)?r=["']([A-Z]+)(\d+)["'][^<>]*(?<!\/)>/g;

/** Reads every sheet of an .xlsx file as text. Throws if the file is damaged. */
export async function readWorkbook(
  bytes: Uint8Array,
): Promise<Result<readonly Sheet[], 'format' | 'workbookTooLarge'>> {
  let unpackedBytes = 0;
  const isWithinLimit = () => unpackedBytes <= rosterLimits.unpackedMb * BYTES_PER_MB;
  const parts = unzipSync(bytes, {
    filter: ({ name, originalSize }) => {
      if (!/\.(?:xml|rels)$/.test(name)) return false;
      unpackedBytes += originalSize;
      return isWithinLimit();
    },
  });
  if (!isWithinLimit()) return err('workbookTooLarge');
  if (parts['xl/workbook.xml'] === undefined) return err('format');
  const cellCount = Object.values(parts).reduce((sum, part) => sum + countCells(strFromU8(part)), 0);
  if (cellCount > MAX_CELLS) return err('workbookTooLarge');
  // The library would unpack a large sheet in a `blob:` worker, which the Content Security Policy blocks.
  const uncompressed = new Blob([zipSync(parts, { level: 0 }) as Uint8Array<ArrayBuffer>]);
  const sheets = await readXlsxFile(uncompressed, { parseNumber: (digits) => digits });
  return ok(sheets.map(({ sheet, data }) => ({ name: sheet, rows: data.map((row) => row.map(toText)) })));
}

function countCells(xml: string): number {
  let [width, height] = [0, 0];
  for (const [, letters = '', row] of xml.matchAll(FILLED_CELL)) {
    const column = [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
    [width, height] = [Math.max(width, column), Math.max(height, Number(row))];
  }
  return width * height;
}

const toText = (cell: unknown): string =>
  cell instanceof Date ? (cell.toJSON()?.slice(0, 10) ?? '') : String(cell ?? '');
