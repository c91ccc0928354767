import { writeFileSync } from 'node:fs';
import { type Output, reportUsageError } from './output.ts';

const REMEDIES: Readonly<Record<string, string>> = {
  ENOENT: 'Create the folder first, or specify a file in an existing folder.',
  EISDIR: 'The path is a folder. Add a file name to it.',
  ENOSPC: 'Free some disk space, or specify a file on a different drive.',
};
const GENERAL_REMEDY = 'Check the path and its permissions, and close any program that has the file open.';

/** Writes a file that the user named. If that fails, reports the error and returns false. */
export function writeOutputFile(path: string, data: string | Uint8Array, output: Output): boolean {
  try {
    writeFileSync(path, data);
    return true;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    reportUsageError(output, {
      message: `The file "${path}" cannot be written (${code}).`,
      remedy: REMEDIES[code] ?? GENERAL_REMEDY,
    });
    return false;
  }
}
