export { BUILD_PARTS_FILE, type BuildPart, type BuildParts } from './build-parts.ts';
export { listCondensedRuns } from './compact-challenge.ts';
export { type CompactRun, expandToRecordedRun, expandToSaveFile, toCompactRun } from './compact-run.ts';
export {
  combineResults,
  computePackageResult,
  type GradeRecord,
  getLabGrade,
  getLabResult,
  getLabWeight,
  getRemainingRuns,
  hasFinalPass,
  type LabGrade,
  type LabResult,
  mergeLabGrades,
} from './grade-record.ts';
export { listExamInteractions, type ScormInteraction } from './interactions.ts';
export type { LmsPackageConfig, PackageLabSettings, PackageOutline } from './lms-package.ts';
export { isCoursePackage, isRouteInPackage, listPackageSections } from './package-routes.ts';
export { packValue, unpackValue } from './packed-text.ts';
export type { ScormResult, ScormVersion } from './scorm-api.ts';
export { ScormConnection, type ScormMode, type ScormPageEnvironment } from './scorm-connection.ts';
export { parseSuspendData, serializeSuspendData } from './suspend-data.ts';
