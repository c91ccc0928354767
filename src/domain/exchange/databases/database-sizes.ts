import type { SimTime } from '#kernel';
import type { DatabaseFile } from './world.ts';

/** The size of a database without mail. */
export const EMPTY_DATABASE_MB = 8;

/** The streaming file holds a fifth of a database (D-1) [SIM]. */
const toStreamMb = (sizeMb: number): number => Math.round(sizeMb / 5);

/** A database that is in use has 15% unused space [SIM]. */
const toWorkingSpaceMb = (sizeMb: number): number => Math.trunc((sizeMb * 15) / 100);

/** Returns the path of the streaming file that accompanies a database file, even a renamed one. */
export const toStreamingPath = (path: string): string =>
  /\.edb[^\\]*$/i.test(path) ? path.replace(/\.edb(?=[^\\]*$)/i, '.stm') : `${path}.stm`;

/** Returns a healthy database in the Clean Shutdown state. */
export const createDatabaseFile = (now: SimTime, sizeMb = EMPTY_DATABASE_MB): DatabaseFile => ({
  signature: 0,
  guid: 0,
  sizeMb,
  streamMb: toStreamMb(sizeMb),
  unusedMb: sizeMb > EMPTY_DATABASE_MB ? toWorkingSpaceMb(sizeMb) : 0,
  currentAt: now,
  mailGaps: [],
});

/** Gives both files of a database their shares of a new total size. */
export const withFileSize = (file: DatabaseFile, sizeMb: number): DatabaseFile => ({
  ...file,
  sizeMb,
  streamMb: file.streamMb === null ? null : toStreamMb(sizeMb),
  unusedMb: Math.min(file.unusedMb, sizeMb),
});

/** Adds mail to a database. The files grow only when the space that removed mail left has been used up. */
export function withMailAdded(file: DatabaseFile, mb: number): DatabaseFile {
  const reusedMb = Math.min(mb, Math.max(0, file.unusedMb - toWorkingSpaceMb(file.sizeMb)));
  const grownMb = mb - reusedMb;
  const unusedMb = file.unusedMb - reusedMb + toWorkingSpaceMb(grownMb);
  return withFileSize({ ...file, unusedMb }, file.sizeMb + grownMb);
}

/** Removes one of `mailboxes` equal mailboxes. The files keep their size (D-100). */
export function withMailboxRemoved(file: DatabaseFile, mailboxes: number): DatabaseFile {
  const mailMb = Math.max(0, file.sizeMb - EMPTY_DATABASE_MB - file.unusedMb);
  return { ...file, unusedMb: file.unusedMb + Math.ceil(mailMb / mailboxes) };
}

/** Returns the size that a database has after an offline defragmentation (D-78). */
export const defragmentedMb = ({ sizeMb, unusedMb }: DatabaseFile): number => sizeMb - unusedMb;
