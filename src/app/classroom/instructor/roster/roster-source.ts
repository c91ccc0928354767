import { MAX_ROSTER_SIZE } from '#classroom';

export type SourceRow = readonly string[];

export interface Sheet {
  readonly name: string;
  readonly isHidden: boolean;
  readonly rows: readonly SourceRow[];
}

/** A roster before any setting is applied: pasted text, a text file or a workbook. */
export type RosterSource =
  | { readonly kind: 'text'; readonly text: string }
  /** `text` is the file in its detected encoding. */
  | { readonly kind: 'bytes'; readonly bytes: Uint8Array; readonly text: string }
  | { readonly kind: 'workbook'; readonly sheets: readonly Sheet[] };

/** Why a roster cannot be read. */
export interface RosterError {
  readonly code:
    | 'tooLarge'
    | 'workbookTooLarge'
    | 'tooManyRows'
    | 'quotes'
    | 'format'
    | 'legacyWorkbook'
    | 'damagedWorkbook'
    | 'unreadable';
  /** The row number, counted from 1 as in a spreadsheet. */
  readonly row?: number;
  readonly file?: string;
}

export const BYTES_PER_MB = 1_000_000;

export const rosterLimits = {
  fileMb: 2,
  unpackedMb: 20,
  /** Leaves room for titles, blank rows and repeated names. */
  rows: 5 * MAX_ROSTER_SIZE,
} as const;

export const isBlank = (row: SourceRow): boolean => row.every((cell) => cell.trim() === '');

export const countFilledCells = (row: SourceRow): number => row.filter((cell) => cell.trim() !== '').length;

/** Whether more than half of the items pass a test. */
export const isMostly = <T>(items: readonly T[], test: (item: T) => boolean): boolean =>
  items.filter(test).length * 2 > items.length;

/** Returns the items that share the highest score, in their original order. */
export function keepBest<T>(items: readonly T[], score: (item: T) => number): readonly T[] {
  const scores = items.map(score);
  const best = Math.max(...scores);
  return items.filter((_, index) => scores[index] === best);
}
