import { createHash } from 'node:crypto';
import { z } from 'zod/mini';
import { HttpError } from '../requests.ts';
import type { SqlRow } from '../store/database.ts';
import { MIGRATIONS } from '../store/migrate.ts';
import { CLASS_TABLES } from '../store/tables.ts';

/** The tables that an archive contains. Accounts, server settings and LTI links are not among them. */
export const ARCHIVE_TABLES = ['classes', 'levels', ...CLASS_TABLES] as const;
export type ArchiveTable = (typeof ARCHIVE_TABLES)[number];

/** Rows by table. The first row of `classes` is the archived course, class or exam session. */
export type ArchiveRows = Partial<Record<ArchiveTable, readonly SqlRow[]>>;

const FORMAT = 'cluster-room-records';

const headerSchema = z.object({
  format: z.literal(FORMAT),
  /** The latest migration of the server that created the archive. */
  schema: z.string(),
  checksum: z.string(),
  tables: z.unknown(),
});

const rowsSchema = z.partialRecord(
  z.enum(ARCHIVE_TABLES),
  z.array(z.record(z.string(), z.nullable(z.union([z.string(), z.number()])))),
);

/** The contents of an archive's `records.json`. */
export type ArchiveRecords = z.infer<typeof headerSchema> & { readonly tables: ArchiveRows };

export const sha256 = (content: string | Uint8Array): string =>
  createHash('sha256').update(content).digest('hex');

export const damagedArchiveError = (): HttpError => new HttpError(400, 'archiveDamaged');

/** Rejects the archive unless the condition holds. */
export function requireValid(condition: unknown): asserts condition {
  if (!condition) throw damagedArchiveError();
}

/** Runs a function that only reads archive data, and treats any unexpected error as damage to that data. */
export function readOrReject<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof HttpError ? error : damagedArchiveError();
  }
}

export const toArchiveRecords = (tables: ArchiveRows): ArchiveRecords => ({
  format: FORMAT,
  schema: Object.keys(MIGRATIONS).at(-1) ?? '',
  checksum: sha256(JSON.stringify(tables)),
  tables,
});

/** Returns the rows of an archive, or rejects it. The checksum detects damage, but it is not a signature. */
export function parseArchiveRecords(value: unknown): ArchiveRows {
  const { schema, checksum, tables } = headerSchema.parse(value);
  if (!Object.hasOwn(MIGRATIONS, schema)) throw new HttpError(400, 'archiveTooNew');
  requireValid(sha256(JSON.stringify(tables)) === checksum);
  return rowsSchema.parse(tables);
}
