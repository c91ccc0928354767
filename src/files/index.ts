export { decodeText, type TextFileError } from './decode-text.ts';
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
