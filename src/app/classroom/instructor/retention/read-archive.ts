import { gzipSync, strToU8 } from 'fflate';
import { ARCHIVE_LIMITS_MB, BYTES_PER_MB } from '#classroom';
import { err, ok, type Result } from '#kernel';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { ARCHIVE_FILES, ArchiveError, openArchive, type ReportProgress } from './archive-files.ts';

/** Extracts the part of an archive that the server loads, and returns it as a request body. */
export async function readArchive(file: File, onProgress: ReportProgress): Promise<Result<Blob, ApiError>> {
  try {
    if (file.size > ARCHIVE_LIMITS_MB.file * BYTES_PER_MB) throw new ArchiveError('tooLong');
    const body = gzipSync(await readRecords(file, onProgress));
    if (body.length > ARCHIVE_LIMITS_MB.upload * BYTES_PER_MB) throw new ArchiveError('tooLong');
    return ok(new Blob([new Uint8Array(body)], { type: 'application/gzip' }));
  } catch (error) {
    return err({ code: error instanceof ArchiveError ? error.code : 'archiveDamaged', detail: '' });
  }
}

/** Accepts the ZIP file or only its `records.json`. */
async function readRecords(file: File, onProgress: ReportProgress): Promise<Uint8Array> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  // Decoding removes the byte order mark that an editor may have added.
  if (/^\s*\{/.test(new TextDecoder().decode(bytes.subarray(0, 100)))) {
    if (bytes.length > ARCHIVE_LIMITS_MB.records * BYTES_PER_MB) throw new ArchiveError('tooLong');
    return bytes.subarray(bytes.indexOf('{'.charCodeAt(0)));
  }
  const readFiles = openArchive(bytes);
  const [records] = readFiles((path) => path === ARCHIVE_FILES.records).values();
  if (records !== undefined) return records;
  const { readLegacyArchive } = await import('./legacy-archive.ts');
  return strToU8(JSON.stringify(await readLegacyArchive(readFiles, file.name, onProgress)));
}
