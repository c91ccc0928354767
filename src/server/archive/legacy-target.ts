import type { Course } from '../classes/class-kinds.ts';
import type { SqlRow } from '../store/database.ts';
import type { ArchiveTable } from './archive-records.ts';

/** Receives the rows that are rebuilt for one activity of a legacy archive. */
export interface LegacyTarget {
  readonly classId: string;
  readonly course: Pick<Course, 'title' | 'keptUntil'>;
  add(table: ArchiveTable, row: SqlRow): void;
  /** Seats a trainee in the activity, and returns the seat's ID. */
  seatOf(trainee: number, seed: number): string;
}
