import { createReadStream, createWriteStream, existsSync, renameSync, rmSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { z } from 'zod/mini';
import { OWNER_ONLY_MODES } from '../store/data-folder.ts';
import { StorageError } from '../store/storage-error.ts';

/** The files and folders in the data folder that a backup includes. */
export const BACKED_UP_PATH_PATTERN = /^(?:lti\.json|levels|exams|items)(?:\/|$)/i;

/** Each chunk is compressed in another thread, during which the server handles requests. */
const CHUNK_LENGTH = 64 * 1024;

const isContentPath = (path: string) =>
  BACKED_UP_PATH_PATTERN.test(path) && !path.split(/[/\\]/).includes('..');

const recordSchema = z.union([
  z.object({ table: z.string(), row: z.record(z.string(), z.nullable(z.union([z.string(), z.number()]))) }),
  z.object({ path: z.string().check(z.refine(isContentPath)), base64: z.string() }),
  z.object({ format: z.literal('cluster-room-backup'), version: z.literal(1), schema: z.string() }),
]);

/** One line of a backup, which is gzip-compressed JSON Lines. The header comes first. */
export type BackupRecord = z.infer<typeof recordSchema>;

/**
 * Writes the records to a new backup file. It uses a temporary name until it is done, so that an interrupted
 * backup is never mistaken for a complete one.
 */
export async function writeBackupFile(file: string, records: AsyncIterable<BackupRecord>): Promise<void> {
  if (existsSync(file)) throw new StorageError(`${file} already exists. Choose a different file name.`);
  const partial = `${file}.${process.pid}.partial`;
  async function* lines() {
    let chunk = '';
    for await (const record of records) {
      chunk += `${JSON.stringify(record)}\n`;
      if (chunk.length < CHUNK_LENGTH) continue;
      yield chunk;
      chunk = '';
    }
    yield chunk;
  }
  try {
    await pipeline(
      lines,
      createGzip(),
      createWriteStream(partial, { mode: OWNER_ONLY_MODES.file, flags: 'wx', flush: true }),
    );
    renameSync(partial, file);
  } catch (error) {
    if (existsSync(partial)) rmSync(partial);
    if (error instanceof StorageError) throw error;
    const { code, message } = error as NodeJS.ErrnoException;
    throw new StorageError(
      `${file} cannot be written (${code ?? message}). Check that the folder exists, is writable and has enough free space.`,
    );
  }
}

export async function* readBackupFile(file: string): AsyncGenerator<BackupRecord> {
  const input = createGunzip();
  // A read error destroys `input`, and so surfaces in the loop below.
  pipeline(createReadStream(file), input).catch(() => {});
  try {
    for await (const line of createInterface({ input })) yield recordSchema.parse(JSON.parse(line));
  } catch (error) {
    const { syscall, code } = error as NodeJS.ErrnoException;
    throw syscall === undefined
      ? invalidBackupError(file)
      : new StorageError(`${file} cannot be read (${code}). Check its path and permissions.`);
  } finally {
    // Ignore further errors, which readline would re-emit even after the loop has ended.
    input
      .removeAllListeners('error')
      .on('error', () => {})
      .destroy();
  }
}

export const invalidBackupError = (file: string): StorageError =>
  new StorageError(
    `${file} is damaged or is not a backup. Use a file created by "cluster-room class backup".`,
  );
