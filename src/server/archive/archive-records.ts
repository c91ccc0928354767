import { createHash } from 'node:crypto';
import { z } from 'zod/mini';
import { mapInSlices, yieldIfBusy } from '../event-loop.ts';
import { HttpError } from '../http/requests.ts';
import type { SqlRow } from '../store/database.ts';
import { MIGRATIONS } from '../store/migrate.ts';
import { CLASS_TABLES } from '../store/tables.ts';

/** The tables of a class that an archive contains. Credentials and derived analyses are left out. */
export const ARCHIVED_CLASS_TABLES = CLASS_TABLES.filter(
  (table) => table !== 'seat_sessions' && table !== 'seat_requests' && table !== 'attempt_analyses',
);

/** The tables that an archive contains. Accounts, server settings and LTI links are not among them. */
export const ARCHIVE_TABLES = ['classes', 'levels', ...ARCHIVED_CLASS_TABLES] as const;
export type ArchiveTable = (typeof ARCHIVE_TABLES)[number];

/** Rows by table. The first row of `classes` is the archived course, class or exam session. */
export type ArchiveRows = Partial<Record<ArchiveTable, readonly SqlRow[]>>;

const FORMAT = 'cluster-room-records';
/** The number of characters that are hashed and sent in one step. */
const CHUNK_LENGTH = 256_000;

const recordsSchema = z.object({
  format: z.literal(FORMAT),
  /** The latest migration of the server that created the archive. */
  schema: z.string(),
  /** The SHA-256 hash of `tables` as compact JSON. It detects damage, but it is not a signature. */
  checksum: z.string(),
  tables: z.record(z.string(), z.unknown()),
});

const tableSchema = z.enum(ARCHIVE_TABLES);
const rowSchema = z.record(z.string(), z.nullable(z.union([z.string(), z.number()])));

/** The contents of an archive's `records.json`. */
export type ArchiveRecords = Omit<z.infer<typeof recordsSchema>, 'tables'> & { readonly tables: ArchiveRows };

export const sha256 = (content: string | Uint8Array): string =>
  createHash('sha256').update(content).digest('hex');

export const damagedArchiveError = (): HttpError => new HttpError(400, 'archiveDamaged');

/** Rejects the archive unless the condition holds. */
export function requireValid(condition: unknown): asserts condition {
  if (!condition) throw damagedArchiveError();
}

function rejectAsDamaged(error: unknown): never {
  throw error instanceof HttpError ? error : damagedArchiveError();
}

/** Runs a function that only reads archive data, and treats any unexpected error as damage to that data. */
export const readOrReject = <T>(read: () => T | Promise<T>): Promise<T> =>
  Promise.resolve().then(read).catch(rejectAsDamaged);

/** Yields the text of `JSON.stringify(tables)` in chunks. */
async function* serializeTables(tables: ArchiveRows): AsyncGenerator<string> {
  let chunk = '{';
  for (const [position, [table, rows]] of Object.entries(tables).entries()) {
    chunk += `${position > 0 ? ',' : ''}"${table}":[`;
    for (const [index, row] of rows.entries()) {
      chunk += `${index > 0 ? ',' : ''}${JSON.stringify(row)}`;
      if (chunk.length < CHUNK_LENGTH) continue;
      yield chunk;
      chunk = '';
      await yieldIfBusy();
    }
    chunk += ']';
  }
  yield `${chunk}}`;
}

/** Yields the text of `records.json` in chunks. */
export async function* serializeArchiveRecords(tables: ArchiveRows): AsyncGenerator<string> {
  const hash = createHash('sha256');
  yield `{"format":"${FORMAT}","schema":"${Object.keys(MIGRATIONS).at(-1)}","tables":`;
  for await (const chunk of serializeTables(tables)) {
    hash.update(chunk);
    yield chunk;
  }
  yield `,"checksum":"${hash.digest('hex')}"}`;
}

/** Returns the rows of an archive, or rejects it. */
export async function parseArchiveRecords(value: unknown): Promise<ArchiveRows> {
  const { schema } = z.pick(recordsSchema, { format: true, schema: true }).parse(value);
  if (!Object.hasOwn(MIGRATIONS, schema)) throw new HttpError(400, 'archiveTooNew');
  const records = recordsSchema.parse(value);
  const tables: ArchiveRows = {};
  for (const [table, rows] of Object.entries(records.tables)) {
    requireValid(Array.isArray(rows));
    tables[tableSchema.parse(table)] = await mapInSlices(rows, (row) => rowSchema.parse(row));
  }
  const hash = createHash('sha256');
  for await (const chunk of serializeTables(tables)) hash.update(chunk);
  requireValid(hash.digest('hex') === records.checksum);
  return tables;
}
