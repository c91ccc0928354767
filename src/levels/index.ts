export { applyCausesToTexts, type CauseText, getCauseText, withoutPendingFixes } from './cause-text.ts';
export type { ChapterId } from './chapters.ts';
export {
  completeDescription,
  type DescribedCluster,
  type DescribedNode,
  type DescribedService,
  getDefaultServiceName,
  type NamedHost,
} from './cluster/complete-description.ts';
export {
  type ClusterDescription,
  descriptionLimits,
  quorumsByGeneration,
} from './cluster/description-schema.ts';
export { parseClusterDescription } from './cluster/parse-description.ts';
export { type ColleagueMistakeRef, findMistakeText, withMistakeHints } from './colleague-text.ts';
export { compileLevel } from './compile-level.ts';
export { compileSteps } from './compile-script.ts';
export type {
  CompiledLevel,
  CompiledScriptStep,
  FaultyRun,
  LevelVariant,
  LevelWithFaultyRuns,
  ObjectiveDisplayData,
  ScriptedMistake,
  ScriptVariation,
  UncheckedLevelData,
  VariantPool,
} from './compiled-level.ts';
export { type ConsoleId, consoleIds } from './console-ids.ts';
export { parseWithCorrections } from './correct-values.ts';
export type { CourseMetadata, Skill } from './course-metadata.ts';
export {
  type CardModelName,
  cardModels,
  createDeviceSetup,
  type DeviceModel,
  type DeviceModelName,
  deviceModels,
  findDeviceModel,
  getRatingField,
  MAX_BAYS,
} from './device-models.ts';
export { examObjectiveIds } from './exam-objectives.ts';
export {
  type FormField,
  type FormFieldsByKind,
  getChecklistStepFormFields,
  getConstraintFormFields,
  getFaultTargetFormFields,
  getFaultTargetKinds,
  getObjectiveFormFields,
  timingKeys,
} from './forms.ts';
export {
  driveSizeSchema,
  driveSizeToGb,
  raidFields,
  ratingSchema,
  toRaidSetup,
} from './hardware-schema.ts';
export { levelJsonSchema, listSchemaFields } from './json-schema.ts';
export {
  type LevelError,
  type LevelErrorCode,
  LevelErrorCollector,
  type LevelValuePath,
  levelErrorCodes,
  type SourceLocation,
  type SourceLocator,
} from './level-error.ts';
export { levelHashOf } from './level-hash.ts';
export { levelLanguages, selectWrittenTexts, withFallbackTexts } from './level-languages.ts';
export { type LevelFileInput, levelSchema } from './level-schema.ts';
export { parseWithSchema } from './parse-with-schema.ts';
export { type ScriptStepInput, scriptSchema, solutionSchema } from './script-schema.ts';
export { levelSizeLimits } from './size-limits.ts';
export { type CompiledTask, compileTask } from './tasks/compile-task.ts';
export type { TaskFile } from './tasks/task-schema.ts';
export type { PropertyMatcher, PropertyValue, TaskCondition, TaskSubject } from './tasks/task-types.ts';
export type { LevelText } from './text-schema.ts';
export { translationsSchema } from './translations-schema.ts';
export {
  durationPattern,
  durationToMs,
  msToDuration,
  timeOfDayPattern,
  timeOfDayToMs,
  weekdays,
} from './units.ts';
