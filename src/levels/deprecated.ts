// Names that earlier releases exported. In new code, use the name before `as`.

export { /** @deprecated */ faultKinds } from '#domain';
export { /** @deprecated */ findDeviceModel as deviceModel } from './device-models.ts';
export { /** @deprecated */ examObjectiveIds as examObjectives } from './exam-objectives.ts';
export {
  /** @deprecated */
  getChecklistStepFormFields as stepForms,
  /** @deprecated */
  getFaultTargetFormFields as targetForms,
  /** @deprecated */
  getFaultTargetKinds as targetsOf,
  /** @deprecated */
  getObjectiveFormFields as objectiveForms,
} from './forms.ts';
export { /** @deprecated */ listSchemaFields as fieldsOf } from './json-schema.ts';
export { /** @deprecated */ LevelErrorCollector as LevelErrors } from './level-error.ts';
export { /** @deprecated */ parseWithSchema as checkShape } from './parse-with-schema.ts';
export {
  /** @deprecated */
  sizeToMb as sizeMb,
  /** @deprecated */
  timeOfDayToMs as timeOfDayMs,
} from './units.ts';

// Released names that no other folder uses. To use one, move it to `index.ts`.

export type { LevelSetupSteps, ObjectiveStep } from './compiled-level.ts';
export type { SchemaFieldSummary } from './json-schema.ts';
export { sizePattern, sizeToMb } from './units.ts';
