export { type CompactRun, expandToRecordedRun, expandToSaveFile, toCompactRun } from './compact-run.ts';
export { listExamInteractions, type ScormInteraction } from './interactions.ts';
export type { LmsPackageConfig } from './lms-package.ts';
export { computePackageResult, type LmsLevelResult } from './package-result.ts';
export { packValue, unpackValue } from './packed-text.ts';
export type { ScormResult, ScormVersion } from './scorm-api.ts';
export { ScormConnection, type ScormPageEnvironment } from './scorm-connection.ts';
export { parseSuspendData, serializeSuspendData } from './suspend-data.ts';
