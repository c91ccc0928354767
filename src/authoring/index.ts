export { isClueVisible } from './clue-visibility.ts';
export { compileLevelFiles, compileParsedLevel, compileWithoutSimulation } from './compile-level-files.ts';
export { type DeadEnd, findDeadEnds } from './dead-ends.ts';
export { editYaml } from './edit-yaml.ts';
export { compileForEditorPlayMode, type EditorPlayMode, editorPlayModes } from './editor-play-mode.ts';
export { findSilverAndBronzeRuns, recordFaultyRun } from './faulty-runs.ts';
export { listSeedsForAllSetupSteps } from './find-located-setup-errors.ts';
export { computeHardwareEdits, type LevelEdit } from './hardware-edits.ts';
export { activityLaws, checkLaws, listPlayableLevels } from './laws/activity-laws.ts';
export { listValueChanges } from './laws/changed-values.ts';
export { checkHandoverLaws } from './laws/check-handover.ts';
export { checkFaultyRuns, type LawCheck, listSeedsCoveringVariants } from './laws/check-laws.ts';
export { checkEquivalentDesigns } from './laws/equivalent-designs.ts';
export { planWeaknessChange } from './laws/weakness-changes.ts';
export { createLevelFileReader, findLevelFolders, type ParsedLevel, parseLevelFiles } from './level-files.ts';
export { listMistakenStates, type MistakenState } from './mistaken-states.ts';
export { createBlankLevelFiles } from './new-level.ts';
export { createUnreadableYamlFile, parseYaml, type YamlFile } from './parse-yaml.ts';
export { MIN_LAB_DEADLINE_MS, recordRepair } from './record-repair.ts';
export { withRecordedTools } from './recorded-tools.ts';
export { recordSetupSteps, recordSolutionSteps } from './recording.ts';
export { listSetupFaults, type SetupFault } from './setup-faults.ts';
export { setupToLevelFile, stepToLevelFile } from './setup-to-level-file.ts';
export {
  computeStartingStateEdits,
  listStartingStateIds,
  type StartingStateId,
  startingStates,
} from './starting-states.ts';
export { derivePlannedSettings } from './stated-values.ts';
export { validateLevel, validateLevelIncrementally } from './validate-level.ts';
export {
  defaultValidationOptions,
  type LevelValidationResult,
  type ValidationCode,
  type ValidationFinding,
  type ValidationProgress,
  validationCodes,
} from './validation.ts';
export type { YamlContentKind } from './yaml-error.ts';
export {
  createTooManyFilesError,
  isYamlFilePath,
  MAX_FILES_PER_IMPORT,
  readLevelZip,
  writeLevelZip,
} from './zip.ts';
