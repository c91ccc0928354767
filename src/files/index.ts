export { decodeText, type TextFileError } from './decode-text.ts';
export { DISK_COPY_HEADER, DISK_COPY_PATH, type DiskCopy, type DiskCopyList } from './disk-copy.ts';
export { findFileName, isYamlName, normalizeFileName } from './file-names.ts';
export {
  collectionLimits,
  findNestingError,
  findSizeError,
  jsonLimits,
  yamlLimits,
  zipLimits,
} from './limits.ts';
export type { ProblemReport, ReportedRun, RunOmission } from './problem-report.ts';
