import { zipSync } from 'fflate';
import readXlsxFile from 'read-excel-file/universal';
import { z } from 'zod/mini';
import type { UngradedReason } from '#classroom';
import { extractFiles } from './archive-files.ts';

/** A row of the workbook's second sheet. */
export interface WorkbookAttempt {
  readonly name: string;
  readonly activity: string;
  readonly levelId: string;
  readonly attempt: number;
  /** Undefined if the attempt was still in progress. */
  readonly endedAt: number | undefined;
  readonly ungraded: UngradedReason | undefined;
  readonly points: number | null;
  readonly simulatedMinutes: number | null;
  readonly hints: number;
}

/** The workbook in an archive from release 265d97c9. */
export interface LegacyWorkbook {
  /** The column headings, such as "Lab 1: Your first failover". */
  readonly activities: readonly string[];
  readonly trainees: readonly {
    readonly name: string;
    readonly total: number | null;
    readonly grades: readonly (number | null)[];
  }[];
  readonly attempts: readonly WorkbookAttempt[];
}

/** The texts that the release wrote in the "Graded" column. They must not follow changes to the interface. */
const UNGRADED_REASONS: Readonly<Record<string, UngradedReason>> = {
  'not graded: finished after closing': 'closed',
  'not graded: late': 'overdue',
  'not graded: over the attempt limit': 'attemptLimit',
  'nicht gewertet: nach der Sperrung beendet': 'closed',
  'nicht gewertet: verspätet': 'overdue',
  'nicht gewertet: zu viele Versuche': 'attemptLimit',
};

const [text, number, ignored] = [z.string(), z.nullable(z.number()), z.unknown()];
const gradeRowSchema = z.tuple([text, number], number);
const attemptRowSchema = z.tuple(
  [text, text, text, z.int(), z.nullable(z.date()), ignored, text, number],
  ignored,
);
const [TIME_COLUMN, HINTS_COLUMN] = [11, 13];

/** Reads a date whose UTC fields show a local time. The workbook does not name its time zone. */
const fromWallClock = (date: Date): number => new Date(date.toISOString().slice(0, -1)).getTime();

/** Reads the workbook, and throws if it does not have the expected layout. */
export async function readLegacyWorkbook(file: Uint8Array): Promise<LegacyWorkbook> {
  // The library would extract a large sheet in a worker, which the Content Security Policy blocks.
  const stored = zipSync(
    extractFiles(file, () => true),
    { level: 0 },
  );
  const [grades, attempts] = await readXlsxFile(new Blob([new Uint8Array(stored)]));
  const [header = [], ...rows] = grades?.data ?? [];
  return {
    activities: z.array(text).parse(header.slice(2)),
    trainees: rows.map((row) => {
      const [name, total, ...cells] = gradeRowSchema.parse(row);
      return { name, total, grades: cells };
    }),
    attempts: (attempts?.data ?? []).slice(1).map((row) => {
      const [name, activity, levelId, attempt, date, , graded, points] = attemptRowSchema.parse(row);
      return {
        name,
        activity,
        levelId,
        attempt,
        endedAt: date === null ? undefined : fromWallClock(date),
        ungraded: UNGRADED_REASONS[graded],
        points,
        simulatedMinutes: number.parse(row[TIME_COLUMN]),
        hints: number.parse(row[HINTS_COLUMN]) ?? 0,
      };
    }),
  };
}
