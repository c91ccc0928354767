import { randomBytes } from 'node:crypto';
import { rmSync, statfsSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { DiskFullError } from './storage-error.ts';

const PROBE_BYTES = 256 * 1024;

/**
 * Whether a database file has no room to grow. Writing a temporary file beside it also detects an exhausted
 * quota, which the volume's free space would not show.
 */
export function isDiskFull(file: string): boolean {
  const probe = `${file}-probe`;
  try {
    try {
      writeFileSync(probe, randomBytes(PROBE_BYTES));
    } finally {
      rmSync(probe, { force: true });
    }
    return false;
  } catch (error) {
    const { code, errno } = error as NodeJS.ErrnoException;
    // Node.js has no name for EDQUOT on every platform, so its number is compared.
    return code === 'ENOSPC' || errno === -constants.errno.EDQUOT;
  }
}

export function requireSpace(file: string, bytes: number): void {
  const { blocks, bavail, bsize } = statfsSync(file);
  // Some network drives report no size.
  if (blocks > 0 && bavail * bsize < bytes) throw new DiskFullError(file);
}

/** Returns a `DiskFullError` if a lack of space caused a SQLite or file error, and otherwise the error itself. */
export function explainDiskError(error: Error, file: string): Error {
  const isFull =
    /disk is full|ENOSPC/.test(error.message) || (/disk I\/O error/.test(error.message) && isDiskFull(file));
  return isFull ? new DiskFullError(file) : error;
}
