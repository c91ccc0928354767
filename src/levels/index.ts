export type { ChapterId } from './chapters.ts';
export { checkShape } from './check-shape.ts';
export { compileLevel } from './compile-level.ts';
export { compileSteps } from './compile-script.ts';
export type * from './compiled-level.ts';
export { type ConsoleId, consoleIds } from './console-ids.ts';
export type { CourseFacts, Skill } from './course-facts.ts';
export {
  type CardModelName,
  cardModels,
  type DeviceModel,
  type DeviceModelName,
  deviceModel,
  deviceModels,
} from './device-models.ts';
export { examObjectives } from './exam-objectives.ts';
export {
  type FormField,
  type Forms,
  faultKinds,
  objectiveForms,
  stepForms,
  targetForms,
  targetsOf,
} from './forms.ts';
export { type FieldText, fieldsOf, levelJsonSchema } from './json-schema.ts';
export {
  type LevelError,
  type LevelErrorCode,
  LevelErrors,
  type LevelPath,
  type Locate,
  levelErrorCodes,
  type Place,
} from './level-error.ts';
export { levelHashOf } from './level-hash.ts';
export type { WrittenLevel } from './level-schema.ts';
export { scriptSchema, type WrittenStep } from './script-schema.ts';
export type { LevelText } from './text-schema.ts';
export { durationMs, durationPattern, sizeMb, sizePattern, timeOfDayMs, timeOfDayPattern } from './units.ts';
