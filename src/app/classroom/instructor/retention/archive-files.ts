import { unzipSync } from 'fflate';
import { ARCHIVE_LIMITS_MB, BYTES_PER_MB } from '#classroom';

/** The files at the top level of an archive. */
export const ARCHIVE_FILES = {
  workbook: 'results.xlsx',
  plan: 'plan.yaml',
  records: 'records.json',
} as const;

/** macOS stores a file's attributes in a second file, whose name starts with "._". */
const MACOS_METADATA = /(?:^|\/)\._/;

/** Reports the number of files that have been processed. */
export type ReportProgress = (done: number, all: number) => void;

/** Why a file cannot be loaded. */
export class ArchiveError extends Error {
  readonly code: 'tooLong' | 'archiveDamaged' | 'severalArchives';

  constructor(code: ArchiveError['code'] = 'archiveDamaged') {
    super(code);
    this.code = code;
  }
}

/** Makes a name usable as a file name on any system. */
export const toFileName = (name: string): string => name.replace(/[^\p{L}\p{N}]+/gu, ' ').trim();

/** Returns the selected files of an archive, by their path within it. */
export type ReadFiles = (isSelected: (path: string) => boolean) => ReadonlyMap<string, Uint8Array>;

/** Some Windows tools separate folders with backslashes, and macOS decomposes accented letters. */
const normalizePath = (path: string): string => path.replaceAll('\\', '/').normalize();

/** Finds the archive in a ZIP file. If it was unzipped and zipped again, it is usually in a folder. */
export function openArchive(zip: Uint8Array): ReadFiles {
  const paths: string[] = [];
  extractFiles(zip, (path) => {
    paths.push(normalizePath(path));
    return false;
  });
  const findFolders = (file: string) =>
    paths.filter((path) => `/${path}`.endsWith(`/${file}`)).map((path) => path.slice(0, -file.length));
  const withRecords = findFolders(ARCHIVE_FILES.records);
  const [folder, ...others] = withRecords.length > 0 ? withRecords : findFolders(ARCHIVE_FILES.workbook);
  if (folder === undefined) throw new ArchiveError();
  if (others.length > 0) throw new ArchiveError('severalArchives');
  const toRelative = (path: string) => normalizePath(path).slice(folder.length);
  const isContent = (path: string) => normalizePath(path).startsWith(folder) && !MACOS_METADATA.test(path);
  return (isSelected) => {
    const files = extractFiles(zip, (path) => isContent(path) && isSelected(toRelative(path)));
    return new Map(Object.entries(files).map(([path, content]) => [toRelative(path), content]));
  };
}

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
