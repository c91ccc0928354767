import { gzipSync, strToU8 } from 'fflate';
import { ARCHIVE_LIMITS_MB, BYTES_PER_MB } from '#classroom';
import { err, ok, type Result } from '#kernel';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { ARCHIVE_FILES, ArchiveError, extractFiles, type ReportProgress } from './archive-files.ts';

/** Extracts the part of an archive that the server loads, and returns it as a request body. */
export async function readArchive(file: File, onProgress: ReportProgress): Promise<Result<Blob, ApiError>> {
  try {
    if (file.size > ARCHIVE_LIMITS_MB.file * BYTES_PER_MB) throw new ArchiveError('tooLong');
    const zip = new Uint8Array(await file.arrayBuffer());
    const [records] = Object.values(extractFiles(zip, (path) => path === ARCHIVE_FILES.records));
    const body = gzipSync(records ?? (await readWithoutRecords(zip, file.name, onProgress)));
    if (body.length > ARCHIVE_LIMITS_MB.upload * BYTES_PER_MB) throw new ArchiveError('tooLong');
    return ok(new Blob([new Uint8Array(body)], { type: 'application/gzip' }));
  } catch (error) {
    return err({ code: error instanceof ArchiveError ? error.code : 'archiveDamaged', detail: '' });
  }
}

async function readWithoutRecords(zip: Uint8Array, fileName: string, onProgress: ReportProgress) {
  const { readLegacyArchive } = await import('./legacy-archive.ts');
  return strToU8(JSON.stringify(await readLegacyArchive(zip, fileName, onProgress)));
}
