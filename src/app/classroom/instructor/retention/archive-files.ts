import { unzipSync } from 'fflate';
import { ARCHIVE_LIMITS_MB, BYTES_PER_MB } from '#classroom';

/** The files at the top level of an archive. */
export const ARCHIVE_FILES = {
  workbook: 'results.xlsx',
  plan: 'plan.yaml',
  records: 'records.json',
} as const;

/** Reports the number of files that have been processed. */
export type ReportProgress = (done: number, all: number) => void;

/** Why a file cannot be loaded. */
export class ArchiveError extends Error {
  readonly code: 'tooLong' | 'archiveDamaged';

  constructor(code: ArchiveError['code'] = 'archiveDamaged') {
    super(code);
    this.code = code;
  }
}

/** Makes a name usable as a file name on any system. */
export const toFileName = (name: string): string => name.replace(/[^\p{L}\p{N}]+/gu, ' ').trim();

/** Extracts the selected files of a ZIP file, by path. Their size is checked before they are extracted. */
export function extractFiles(
  zip: Uint8Array,
  isSelected: (path: string) => boolean,
): Record<string, Uint8Array> {
  let bytes = 0;
  return unzipSync(zip, {
    filter({ name, originalSize }) {
      if (!isSelected(name)) return false;
      bytes += originalSize;
      if (bytes > ARCHIVE_LIMITS_MB.records * BYTES_PER_MB) throw new ArchiveError('tooLong');
      return true;
    },
  });
}
